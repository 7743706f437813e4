// The Algorand wallets that the page offers, and the connected account.
import { parseAlgorandAddress } from '../../../clients/typescript/algorand-address.js';
import type { AlgorandWallet, WalletTransaction } from '../../../clients/typescript/algorand/index.js';
import { type Chain, MallardError } from '../../../clients/typescript/index.js';
import { Cell } from '../cell.js';
import type { MobileWalletId, MobileWalletSettings } from './mobile-session.js';
import { readStored, store } from '../storage.js';

const STORAGE_KEY = 'mallard-algorand-wallet';
/** Lute's code for a window that the user has closed. */
const LUTE_CLOSED = 4100;

export interface WalletAdapter {
  id: string;
  name: string;
  /** Whether `accounts` shows a dialog of the wallet's library in this page. */
  hasOwnDialog?: boolean;
  accounts(chain: Chain): Promise<string[]>;
  sign(chain: Chain, transactions: WalletTransaction[]): ReturnType<AlgorandWallet['signTxns']>;
  /** Ends the wallet's session, if it keeps one. */
  disconnect?(): Promise<void>;
}

export interface Connection {
  wallet: WalletAdapter;
  account: string;
}

/** A wallet with ARC-6's `enable` and ARC-1's `signTxns`. */
interface InjectedWallet extends AlgorandWallet {
  enable(network: object): Promise<{ genesisHash?: string; accounts: string[] }>;
}

const injections = globalThis as { algorand?: InjectedWallet; lute?: unknown };

/**
 * Set while Lute is asked to sign. Its window needs a click to `open`, or browsers block it. Only `cancel` ends the wait
 * for a window that never loads, because lute-connect does not notice that.
 */
export const popupRequest = new Cell<{ open?(): void; cancel(): void } | undefined>(undefined);

/** Set while a mobile wallet is asked to sign. It may never respond. */
export const mobileRequest = new Cell<{ name: string; cancel(): void } | undefined>(undefined);

const injected: WalletAdapter = {
  id: 'injected',
  name: 'Browser wallet',
  accounts: async (chain) => (await enable(chain)).accounts,
  sign: async (chain, transactions) => (await enable(chain)).wallet.signTxns(transactions),
};

const lute: WalletAdapter = {
  id: 'lute',
  name: 'Lute',
  accounts: async ({ genesisId = '' }) => (await loadLute()).connect(genesisId),
  async sign(_, transactions) {
    const client = await loadLute();
    const rejected = cancelled();
    return new Promise<(Uint8Array | null)[]>((resolve, reject) => {
      const cancel = () => reject(rejected);
      const open = () => {
        popupRequest.value = { cancel };
        client.signTxns(transactions).then(resolve, (error) => reject(error?.code === LUTE_CLOSED ? rejected : error));
      };
      if (injections.lute) open();
      else popupRequest.value = { open, cancel };
    }).finally(() => (popupRequest.value = undefined));
  },
};

const mobile = [mobileWallet('pera', 'Pera'), mobileWallet('defly', 'Defly')];

export const algorandConnection = new Cell(restore());

/** Lute is always available: without its extension, it opens as a web wallet. */
export function availableWallets(): WalletAdapter[] {
  return injections.algorand ? [injected, lute] : [lute];
}

/** Returns the mobile wallets whose hosts the node's operator allows. */
export async function allowedMobileWallets(): Promise<WalletAdapter[]> {
  const settings = await readMobileSettings();
  return mobile.filter(({ id }) => settings[id]);
}

export function setConnection(connection: Connection | undefined): void {
  const previous = algorandConnection.value?.wallet;
  // If this fails, the next pairing discards the session.
  if (previous !== connection?.wallet) previous?.disconnect?.().catch(() => undefined);
  remember(connection);
}

function remember(connection: Connection | undefined): void {
  store(STORAGE_KEY, connection && `${connection.wallet.id} ${connection.account}`);
  algorandConnection.value = connection;
}

function restore(): Connection | undefined {
  const [id, account = ''] = readStored(STORAGE_KEY)?.split(' ') ?? [];
  const wallet = [injected, lute, ...mobile].find((one) => one.id === id);
  return wallet && parseAlgorandAddress(account).account && { wallet, account };
}

function mobileWallet(id: MobileWalletId, name: string): WalletAdapter {
  const load = async () => {
    const settings = (await readMobileSettings())[id];
    if (!settings) throw new MallardError('no-wallet', `This node no longer offers ${name}.`, 'Choose another wallet.');
    return { settings, session: await import('./mobile-session.js').catch(notLoaded) };
  };
  return {
    id,
    name,
    hasOwnDialog: true,
    async accounts(chain) {
      const { settings, session } = await load();
      // Both wallets store their session under the same key, so pairing ends the current one.
      const previous = algorandConnection.value?.wallet;
      if (previous?.disconnect) {
        remember(undefined);
        await previous.disconnect().catch(() => undefined);
      }
      return session.pair(id, settings, chain);
    },
    async sign(_, transactions) {
      const { settings, session } = await load();
      const wallet = await session.resume(id, settings);
      if (!wallet) {
        remember(undefined);
        throw new MallardError('no-wallet', `The session with ${name} has ended.`, 'Connect the wallet again.');
      }
      return new Promise<(Uint8Array | null)[]>((resolve, reject) => {
        mobileRequest.value = { name, cancel: () => reject(cancelled()) };
        session.sign(wallet, transactions).then(resolve, reject);
      }).finally(() => {
        mobileRequest.value = undefined;
        session.closeAppLink(id);
      });
    },
    disconnect: () => load().then(({ settings, session }) => session.end(id, settings)),
  };
}

async function readMobileSettings(): Promise<Record<string, MobileWalletSettings>> {
  const response = await fetch('wallets.json').catch(notLoaded);
  return response.ok ? response.json() : notLoaded(response.status);
}

function cancelled(): MallardError {
  return new MallardError('rejected', 'The request was cancelled.', 'Try again when you are ready.');
}

async function enable({ name, genesisId, genesisHash }: Chain) {
  const wallet = injections.algorand;
  if (!wallet) throw new MallardError('no-wallet', 'The Algorand wallet is missing.', 'Enable it, or choose another.');
  const enabled = await wallet.enable({ genesisID: genesisId, genesisHash }).catch((cause) => {
    throw notConnected(cause);
  });
  if ((enabled.genesisHash ?? genesisHash) !== genesisHash)
    throw new MallardError('wrong-chain', `The wallet is on another network than ${name}.`, 'Switch its network.');
  return { wallet, accounts: enabled.accounts };
}

export function notConnected(cause: unknown): MallardError {
  if (cause instanceof MallardError) return cause;
  const text = `The wallet did not connect: ${(cause as Error | undefined)?.message ?? 'no reason'}`;
  return new MallardError('no-wallet', text, 'Check that it knows this network, and try again.', { cause });
}

/** Handles a failed `import()`. An upgrade of the node renames the page's files. */
export function notLoaded(cause: unknown): never {
  throw new MallardError('node-refused', 'A part of this page could not be loaded.', 'Reload the page.', { cause });
}

async function loadLute() {
  const { default: LuteConnect } = await import('lute-connect').catch(notLoaded);
  return new LuteConnect('Mallard');
}
