import { sha512_256 } from '@noble/hashes/sha2.js';
import { type Address, bytesToHex, type Hex, hexToBytes, keccak256, numberToHex, slice } from 'viem';

export const ALGORAND_ADDRESS_LENGTH = 58;

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

export interface AlgorandAccount {
  /** In Algorand's notation. */
  address: string;
  publicKey: Hex;
  /** The 20 bytes that stand for the account in a message. */
  short: Address;
}

/** Decodes an Algorand address and verifies its checksum, without algosdk. */
export function parseAlgorandAddress(address: string): { account?: AlgorandAccount; problem?: string } {
  if (/[^A-Z2-7]/.test(address)) return { problem: 'An Algorand address has only the characters A to Z and 2 to 7.' };
  if (address.length !== ALGORAND_ADDRESS_LENGTH)
    return { problem: `It has ${address.length} characters, not ${ALGORAND_ADDRESS_LENGTH}.` };
  // 256 bits of key, 32 of checksum, and two zero bits.
  const bits = [...address].reduce((sum, character) => (sum << 5n) | BigInt(BASE32.indexOf(character)), 0n);
  const publicKey = numberToHex(bits >> 34n, { size: 32 });
  const checksum = BigInt(bytesToHex(sha512_256(hexToBytes(publicKey)).slice(-4)));
  if (BigInt.asUintN(34, bits) !== checksum << 2n) return { problem: 'Its checksum is wrong, so it was mistyped.' };
  return { account: { address, publicKey, short: slice(keccak256(publicKey), 12) } };
}
