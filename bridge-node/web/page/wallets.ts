import type { Address } from 'viem';
import type { Wallet } from '../../clients/typescript/index.js';
import { Cell } from './cell.js';

/** EIP-6963: how wallets introduce themselves to a page. */
export interface FoundWallet {
  info: { uuid: string; name: string; icon: string; rdns: string };
  provider: Wallet & { on?(event: string, listener: (value: never) => void): void };
}

export interface Connected {
  wallet: FoundWallet;
  account: Address;
}

const LAST_KEY = 'mallard-wallet';

export const found = new Cell<FoundWallet[]>([]);
export const connected = new Cell<Connected | undefined>(undefined);

/** Finds the browser's wallets; one that was connected before is so again, without a question. */
export function findWallets(): void {
  addEventListener('eip6963:announceProvider', (event) => {
    const wallet = (event as CustomEvent<FoundWallet>).detail;
    if (found.value.some(({ info }) => info.uuid === wallet.info.uuid)) return;
    found.value = [...found.value, wallet];
    if (!connected.value && wallet.info.rdns === localStorage.getItem(LAST_KEY)) void take(wallet, 'eth_accounts');
  });
  dispatchEvent(new Event('eip6963:requestProvider'));
  const old = (globalThis as { ethereum?: FoundWallet['provider'] }).ethereum;
  if (old && found.value.length === 0) {
    found.value = [
      { info: { uuid: 'window', name: 'Browser wallet', icon: '', rdns: 'window.ethereum' }, provider: old },
    ];
  }
}

/** Asks for an account; throws what the wallet says. */
export function connectWallet(wallet: FoundWallet): Promise<void> {
  return take(wallet, 'eth_requestAccounts');
}

export function forgetWallet(): void {
  localStorage.removeItem(LAST_KEY);
  connected.value = undefined;
}

async function take(wallet: FoundWallet, method: string): Promise<void> {
  const [account] = (await wallet.provider.request({ method })) as Address[];
  if (!account) return;
  localStorage.setItem(LAST_KEY, wallet.info.rdns);
  connected.value = { wallet, account };
  wallet.provider.on?.('accountsChanged', ([next]: Address[]) => {
    if (connected.value?.wallet === wallet) connected.value = next && { wallet, account: next };
  });
}
