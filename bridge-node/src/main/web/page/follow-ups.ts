// Remembers the gas purchases and refund requests that this browser has sent for a transfer. No chain links them to it.
import { useMemo } from 'preact/hooks';
import { type Hex, isHash, isHex } from 'viem';
import type { Message, SentMessage } from '../client/index.js';
import { Cell, useCell } from './cell.js';
import { useMessage } from './follow.js';
import { readStored, store } from './storage.js';
import { outcomeOf } from './words.js';

const STORAGE_KEY = 'mallard-follow-ups';
const ENTRIES_MAX = 200;

type Kind = 'purchase' | 'rejection';
/** The ID is empty until the transaction is known to be in a block. */
type Entry = [key: string, id: string, transaction: Hex];

/** A transfer's ID alone could belong to another transfer after a reorg, or on another network. */
export type TransferName = Pick<Message, 'id' | 'sourceTransaction'>;

export interface FollowUp {
  id: string | undefined;
  /** Undefined until the node has it. */
  message: Message | undefined;
  /** Whether it has been sent, and is not known to have failed. */
  isAlive: boolean;
  /** The wallet's ID for a transaction that was sent, and is not known to be in a block. */
  unconfirmed: Hex | undefined;
}

const entries = new Cell(readEntries());

function readEntries(): Entry[] {
  try {
    const stored: Entry[] = JSON.parse(readStored(STORAGE_KEY) ?? '[]');
    return stored.filter(([, id, transaction]) =>
      id === '' ? isHex(transaction) : /^\d+-\d+-\d+$/.test(id) && isHash(transaction),
    );
  } catch {
    return []; // Damaged entries only cost the links.
  }
}

function keyOf(kind: Kind, { id, sourceTransaction }: TransferName): string {
  return `${kind} ${id} ${sourceTransaction}`;
}

export function noteFollowUp(kind: Kind, transfer: TransferName, { id, transaction }: Pick<SentMessage, 'id' | 'transaction'>): void {
  // Another tab may have stored entries since, and storage may be blocked.
  const all: Entry[] = [...readEntries(), ...entries.value, [keyOf(kind, transfer), id, transaction as Hex]];
  entries.value = [...new Map(all.map((entry) => [entry[0], entry])).values()].slice(-ENTRIES_MAX);
  store(STORAGE_KEY, JSON.stringify(entries.value));
}

/** Forgets a transaction that will not send a message. */
export function forgetUnconfirmed(kind: Kind, transfer: TransferName): void {
  const isOther = ([key, id]: Entry) => id !== '' || key !== keyOf(kind, transfer);
  entries.value = entries.value.filter(isOther);
  store(STORAGE_KEY, JSON.stringify(readEntries().filter(isOther)));
}

/** Follows a transfer's newest purchase or rejection. */
export function useFollowUp(kind: Kind, transfer: TransferName): FollowUp {
  const [all, key] = [useCell(entries), keyOf(kind, transfer)];
  const [, storedId, transaction] = useMemo(() => all.find(([one]) => one === key), [all, key]) ?? [];
  const id = storedId || undefined;
  const { message, error } = useMessage(id, transaction);
  const hasFailed = !!error || (!!message && (outcomeOf(message) ?? 'executed') !== 'executed');
  return { id: message?.id ?? id, message, isAlive: !!id && !hasFailed, unconfirmed: id ? undefined : transaction };
}
