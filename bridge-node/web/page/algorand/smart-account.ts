import type { Hex } from 'viem';
import { isContractCode } from '../../../clients/typescript/pending.js';
import { useAnswer } from '../bridge.js';
import type { Finding } from '../findings.js';
import type { Connected } from '../wallets.js';

const POLL_MILLIS = 15_000;

/**
 * Refuses a transfer from Algorand to the EVM wallet's own account if that is a contract on the wallet's chain. The node
 * cannot know this, because that chain may be outside the bridge. Returns undefined until the wallet has responded.
 *
 * @param own the wallet, if its account is the recipient and is not known to have code on the destination
 */
export function useSmartAccountCheck(own: Connected | undefined, there: string): Finding[] | undefined {
  const ask = async () => {
    const code = await own?.wallet.provider.request({ method: 'eth_getCode', params: [own.account, 'latest'] });
    return { own, isContract: !!own && isContractCode(code as Hex) };
  };
  const { value, error } = useAnswer(ask, [own], POLL_MILLIS);
  if (!own) return [];
  const known = value?.own === own ? value : undefined;
  if (!known && !error) return undefined;
  if (known && !known.isContract) return [];
  const text = known
    ? `Your smart account may not exist on ${there}.`
    : `Your wallet does not say whether its account is a smart account, which would not exist on ${there}.`;
  const remedy = 'Tokens sent to it could be lost. Deploy it there first, or name another recipient.';
  return [{ code: 'smart-account-missing', text, remedy, isFatal: true, isAcceptable: true }];
}
