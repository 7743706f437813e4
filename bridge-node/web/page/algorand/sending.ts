// Sends from Algorand. An account keeps its nonce until the page has shown the transfer that used it, so that all
// attempts until then, also after a reload or in another tab, send at most one transfer.
import type {
  AlgorandBridge,
  AlgorandTransferRequest,
  AlgorandWallet,
} from '../../../clients/typescript/algorand/index.js';
import type { Chain, CheckOptions, SentMessage } from '../../../clients/typescript/index.js';
import { bridge } from '../bridge.js';
import { readStored, store } from '../storage.js';
import { type Connection, notLoaded } from './wallets.js';

const nonces = new Map<string, bigint>();

function loadClient() {
  return import('../../../clients/typescript/algorand/index.js').catch(notLoaded);
}

/** Loads algosdk, and connects to the chain's public algod. */
export async function openAlgorand(chain: Chain): Promise<AlgorandBridge> {
  return (await loadClient()).connectAlgorand(bridge.value, chain.id);
}

/** @param onStage hears when the wallet opens, and when it has signed */
export function signerOf(
  { wallet }: Connection,
  chain: Chain,
  onStage: (stage: 'signing' | 'submitting') => void,
): AlgorandWallet {
  return {
    async signTxns(transactions) {
      onStage('signing');
      const signed = await wallet.sign(chain, transactions);
      onStage('submitting');
      return signed;
    },
  };
}

/** Returns the transfer of an earlier attempt whose outcome the page has not shown. */
export async function findEarlier(chain: Chain, account: string): Promise<SentMessage | undefined> {
  const nonce = pendingNonce(keyOf(chain, account));
  return nonce === undefined ? undefined : (await openAlgorand(chain)).findTransfer(account, nonce);
}

/** Shows a sent transfer, and only then lets the account's next one have a new nonce. */
export function showSent(chain: Chain, account: string, { id }: SentMessage, isEarlier: boolean): void {
  location.hash = `#/message/${id}${isEarlier ? '?earlier=1' : ''}`;
  const key = keyOf(chain, account);
  // Another tab may have stored the nonce of a later transfer.
  if (readStored(key) === `${nonces.get(key)}`) store(key, undefined);
  nonces.delete(key);
}

export async function sendFromAlgorand(
  chain: Chain,
  request: Omit<AlgorandTransferRequest, 'nonce'>,
  wallet: AlgorandWallet,
  options: CheckOptions,
): Promise<void> {
  const { newNonce } = await loadClient();
  const earlier = await findEarlier(chain, request.sender);
  if (earlier) return showSent(chain, request.sender, earlier, true);
  const algorand = await openAlgorand(chain);
  const key = keyOf(chain, request.sender);
  const nonce = pendingNonce(key) ?? newNonce();
  nonces.set(key, nonce);
  store(key, `${nonce}`);
  showSent(chain, request.sender, await algorand.transfer({ ...request, nonce }, wallet, options), false);
}

function keyOf({ genesisHash, outbox }: Chain, account: string): string {
  return `mallard-nonce ${genesisHash} ${outbox} ${account}`;
}

function pendingNonce(key: string): bigint | undefined {
  const stored = readStored(key) ?? '';
  if (!nonces.has(key) && /^\d+$/.test(stored)) nonces.set(key, BigInt.asUintN(64, BigInt(stored)));
  return nonces.get(key);
}
