import type { JSX } from 'preact';
import { useAnswer } from '../bridge.js';
import { Notice } from '../parts.js';
import type { Connected } from '../wallets.js';

const POLL_MILLIS = 15_000;
/** No code, or an EIP-7702 delegation: the account's key controls it on every chain. */
const KEY_ACCOUNT_CODE = /^0x($|ef0100)/;

/**
 * For a recipient that is the EVM wallet's account, and has no code on the destination: warns if it is a contract on the
 * wallet's chain. A quote from Algorand cannot know that.
 */
export function SmartAccountWarning({ own, there }: { own: Connected; there: string }): JSX.Element | null {
  const ask = () => own.wallet.provider.request({ method: 'eth_getCode', params: [own.account, 'latest'] });
  const { value: code } = useAnswer(ask, [own], POLL_MILLIS);
  if (typeof code !== 'string' || KEY_ACCOUNT_CODE.test(code)) return null;
  return (
    <Notice mood="bad" title={`Your smart account may not exist on ${there}.`}>
      Tokens sent to it could be lost. Deploy it there first, or name another recipient.
    </Notice>
  );
}
