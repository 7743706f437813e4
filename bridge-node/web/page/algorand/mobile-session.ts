// The WalletConnect session with Pera or Defly. The page loads this module when a user chooses one of them.
import { type BaseWallet, WalletId, WalletManager } from '@txnlab/use-wallet';
import { base64ToBytes } from 'algosdk';
import type { WalletTransaction } from '../../../clients/typescript/algorand/index.js';
import { type Chain, MallardError } from '../../../clients/typescript/index.js';
import { readStored, store } from '../storage.js';

/** Where both vendors' libraries keep the session, until either side ends it. */
const SESSION_KEY = 'walletconnect';
/** Pera Web uses no relay, and leaves only this record. */
const PERA_KEY = 'PeraWallet.Wallet';
/** The wallet and relay setting with which the session began. The policy may block the relay of another setting. */
const SETTING_KEY = 'mallard-mobile-wallet';
const WALLET_IDS = { pera: WalletId.PERA, defly: WalletId.DEFLY } as const;
/** WalletConnect's chain IDs (ARC-25), with which a wallet notices that it is on another network. */
const CHAIN_IDS = new Map<string | undefined, 416001 | 416002>([
  ['mainnet-v1.0', 416001],
  ['testnet-v1.0', 416002],
]);
const ANY_NETWORK = 4160;

export type MobileWalletId = keyof typeof WALLET_IDS;

/** A wallet's entry in the node's `wallets.json`. */
export interface MobileWalletSettings {
  relay?: string;
}

let current: BaseWallet | undefined;

/** Shows the vendor's QR code, and returns the shared accounts. */
export async function pair(id: MobileWalletId, settings: MobileWalletSettings, chain: Chain): Promise<string[]> {
  // The libraries refuse to pair while a session is stored.
  store(SESSION_KEY, undefined);
  store(SETTING_KEY, settingOf(id, settings));
  if (!readStored(SETTING_KEY))
    throw new MallardError('no-wallet', 'This wallet needs local storage.', 'Allow this site to store data.');
  const wallet = open(id, settings, chain);
  const dialogId = `${id}-wallet-connect-modal-wrapper`;
  const pairing = new AbortController();
  try {
    const failures = [blockedRelay(pairing.signal), closedDialog(dialogId, pairing.signal)];
    const accounts = await Promise.race([wallet.connect(), ...failures]);
    current = wallet;
    return accounts.map(({ address }) => address);
  } finally {
    pairing.abort();
    document.getElementById(dialogId)?.remove();
  }
}

/** Returns the paired wallet, also after a reload, unless its session has ended. */
export async function resume(id: MobileWalletId, settings: MobileWalletSettings): Promise<BaseWallet | undefined> {
  const isStored = readStored(SESSION_KEY) ?? (id === 'pera' && readStored(PERA_KEY)?.includes('"pera-wallet-web"'));
  if (!isStored || readStored(SETTING_KEY) !== settingOf(id, settings)) return undefined;
  if (current?.id !== WALLET_IDS[id]) {
    current = open(id);
    // A failure leaves the wallet disconnected.
    await current.resumeSession().catch(() => undefined);
  }
  return current.isConnected ? current : undefined;
}

export async function end(id: MobileWalletId, settings: MobileWalletSettings): Promise<void> {
  const wallet = await resume(id, settings);
  current = undefined;
  await wallet?.disconnect();
}

/** Requests signatures, which the client checks. use-wallet passes no `authAddr`: the wallet must know the signer. */
export async function sign(wallet: BaseWallet, transactions: WalletTransaction[]): Promise<(Uint8Array | null)[]> {
  try {
    return await wallet.signTransactions(transactions.map(({ txn }) => base64ToBytes(txn)));
  } catch (cause) {
    // Pera's apps do not use ARC-1's code for a rejection, so only the text gives the reason.
    const text = `${wallet.metadata.name} did not sign: ${(cause as Error).message}`;
    throw new MallardError('rejected', text, 'Check the wallet’s account and network, and try again.', { cause });
  }
}

/** Closes the link to the app, which the libraries show on a phone until the wallet responds. */
export function closeAppLink(id: MobileWalletId): void {
  document.getElementById(`${id}-wallet-redirect-modal-wrapper`)?.remove();
}

function settingOf(id: MobileWalletId, { relay = '' }: MobileWalletSettings): string {
  return `${id}=${relay}`;
}

/** Each session needs its own instance: the libraries clear their connection some time after `disconnect` returns. */
function open(id: MobileWalletId, { relay }: MobileWalletSettings = {}, chain?: Chain): BaseWallet {
  const chainId = CHAIN_IDS.get(chain?.genesisId) ?? ANY_NETWORK;
  const options = { chainId, shouldShowSignTxnToast: false, ...(relay && { bridge: relay }) } as const;
  return new WalletManager({ wallets: [{ id: WALLET_IDS[id], options }] }).wallets[0] as BaseWallet;
}

/** Rejects once the vendor's dialog has closed. The libraries give no other sign that the wallet has declined. */
function closedDialog(dialogId: string, signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const observer = new MutationObserver((changes) => {
      const removed = changes.flatMap(({ removedNodes }) => [...removedNodes]);
      // An approval also closes the dialog, but settles the pairing before the timer runs.
      if (removed.some((node) => node instanceof Element && node.id === dialogId))
        setTimeout(() => reject(new Error('the request was declined or cancelled')));
    });
    observer.observe(document.body, { childList: true });
    signal.addEventListener('abort', () => observer.disconnect());
  });
}

/** Rejects if the content security policy blocks the relay. The libraries would show a QR code that cannot work. */
function blockedRelay(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const onViolation = ({ blockedURI }: SecurityPolicyViolationEvent) => {
      if (!/^wss?:/.test(blockedURI)) return;
      const text = `This node does not allow the wallet’s relay, ${new URL(blockedURI).host}.`;
      const remedy = 'Try again later, or ask the node’s operator to name a relay in `api.algorand-wallets`.';
      reject(new MallardError('no-wallet', text, remedy));
    };
    document.addEventListener('securitypolicyviolation', onViolation, { signal });
  });
}
