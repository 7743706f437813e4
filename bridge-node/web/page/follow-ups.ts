// Remembers the gas purchases and refund requests that this browser has sent for a transfer. No chain links them to it.
import { type Hex, isHash, isHex } from 'viem';
import type { Message, SentMessage } from '../../clients/typescript/index.js';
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
  /** The wallet's ID for a transaction that is not known to be in a block, or `0x` until the wallet has given one. */
  unconfirmed: Hex | undefined;
}

const entries = new Cell(readEntries());
let isStored = true;

// A tab in the back/forward cache misses the other tabs' storage events.
for (const event of ['storage', 'pageshow']) addEventListener(event, () => (entries.value = currentEntries()));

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

/** Returns the newest entries of all tabs. This tab's own take precedence only if it could not store them. */
function currentEntries(): Entry[] {
  if (isStored) return readEntries();
  const all = [...readEntries(), ...entries.value];
  return [...new Map(all.map((entry) => [entry.join(), entry])).values()];
}

function save(all: Entry[]): void {
  entries.value = all.slice(-ENTRIES_MAX);
  isStored = store(STORAGE_KEY, JSON.stringify(entries.value));
}

/** A destination node learns a transfer's transaction late, so an unknown one matches any. */
function isOf([key]: Entry, kind: Kind, { id, sourceTransaction }: TransferName): boolean {
  const [storedKind, storedId, storedTransaction] = key.split(' ');
  const isSameTransaction = !storedTransaction || !sourceTransaction || storedTransaction === sourceTransaction;
  return storedKind === kind && storedId === id && isSameTransaction;
}

/** Keeps an earlier message until the new one has an ID, because the wallet may send nothing. */
export function noteFollowUp(kind: Kind, transfer: TransferName, { id, transaction }: Pick<SentMessage, 'id' | 'transaction'>): void {
  const kept = currentEntries().filter((entry) => !isOf(entry, kind, transfer) || (id === '' && entry[1] !== ''));
  save([...kept, [`${kind} ${transfer.id} ${transfer.sourceTransaction ?? ''}`, id, transaction as Hex]]);
}

/** Forgets a transaction that will not send a message. */
export function forgetUnconfirmed(kind: Kind, transfer: TransferName): void {
  save(currentEntries().filter((entry) => entry[1] !== '' || !isOf(entry, kind, transfer)));
}

/** Follows a transfer's newest purchase or rejection. */
export function useFollowUp(kind: Kind, transfer: TransferName): FollowUp {
  const [, storedId, transaction] = useCell(entries).findLast((entry) => isOf(entry, kind, transfer)) ?? [];
  const id = storedId || undefined;
  const { message, error } = useMessage(id, transaction);
  const hasFailed = !!error || (!!message && (outcomeOf(message) ?? 'executed') !== 'executed');
  return { id: message?.id ?? id, message, isAlive: !!id && !hasFailed, unconfirmed: id ? undefined : transaction };
}
