// The names and layout of the boxes of Algorand's TokenBridge.
import { encodeAddress } from 'algosdk';
import { bytesToBigInt, bytesToHex, concat, type Hex, hexToBytes, numberToHex, slice, stringToHex } from 'viem';
import type { AlgorandAccount } from '../algorand-address.js';
import { MallardError } from '../errors.js';
import type { Token } from '../types.js';

const RECORD_BYTES = 176;
/** The stream's box belongs to the Outbox. */
const PREFIXES = { peer: 'p', token: 'a', route: 'r', transfer: 't', payout: 'd', stream: 's' };

/** A sent transfer, or a payout that waits. */
export interface TransferRecord {
  /** The other chain. */
  chain: number;
  index: bigint;
  /** The recipient of an arrival, or the owner of a refund. */
  owner: string;
  asset: bigint;
  /** When a rate limit allows the payout, in seconds. */
  readyAt: number;
  payloadHash: Hex;
}

export function uint64(value: number | bigint): Hex {
  return numberToHex(value, { size: 8 });
}

export function boxName(kind: keyof typeof PREFIXES, ...key: Hex[]): Uint8Array {
  return hexToBytes(concat([stringToHex(PREFIXES[kind]), ...key]));
}

export function originOf({ home }: Token): Hex {
  return concat([uint64(home.chain), home.address]);
}

/** Returns the name of a transfer's record. The TokenBridge accepts each ticket once. */
export function ticketOf(sender: AlgorandAccount, nonce: bigint): Hex {
  return concat([slice(sender.short, 0, 12), uint64(nonce)]);
}

export function decodeRecord(box: Uint8Array): TransferRecord {
  if (box.length !== RECORD_BYTES)
    throw new MallardError('refused', 'The TokenBridge’s record has an unknown layout.', 'Update this client.');
  const numberAt = (offset: number) => bytesToBigInt(box.slice(offset, offset + 8));
  return {
    chain: Number(numberAt(8)),
    index: numberAt(16),
    owner: encodeAddress(box.slice(24, 56)),
    asset: numberAt(56),
    readyAt: Number(numberAt(72)),
    payloadHash: bytesToHex(box.slice(-32)),
  };
}
