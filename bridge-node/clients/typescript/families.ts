import { type Address, numberToHex } from 'viem';
import { MallardError } from './errors.js';
import { readAddress, trim } from './input.js';
import type { Chain } from './types.js';

const APPLICATION_ID_MAX = 2n ** 63n - 1n;

/** Whether a chain takes EVM wallets. The field `family` is optional, and its default is EVM. */
export function isEvm(chain: Chain | undefined): boolean {
  return (chain?.family ?? 'evm') === 'evm';
}

/** Classifies a text in Algorand's notation, by its form alone: the node verifies checksums. */
export function algorandKindOf(text: string): 'address' | 'tx' | 'application' | undefined {
  if (/^[A-Z2-7]{58}$/.test(text)) return 'address';
  if (/^[A-Z2-7]{52}$/.test(text)) return 'tx';
  return /^[1-9]\d{0,18}$/.test(text) && BigInt(text) <= APPLICATION_ID_MAX ? 'application' : undefined;
}

/** Returns the address under which messages reach an Algorand application. */
export function applicationAddress(id: number | bigint | string): Address {
  const isExact = typeof id !== 'number' || Number.isSafeInteger(id);
  if (isExact && algorandKindOf(String(id)) === 'application') return numberToHex(BigInt(id), { size: 20 });
  throw new MallardError('refused', 'This is not an application id.', 'Write a positive integer, as in 1004n.');
}

/** Reads a sender or recipient: a hex address, an Algorand address or an application id. */
export function readParty(name: string, value: unknown): string {
  const text = typeof value === 'string' ? trim(value) : '';
  const kind = algorandKindOf(text);
  return kind === 'address' || kind === 'application' ? text : readAddress(name, value);
}
