// Remembers the gas purchases and refund requests that this browser has sent for a transfer. No chain links them to it.
import { useMemo } from 'preact/hooks';
import { type Hex, isHash } from 'viem';
import type { Message, SentMessage } from '../client/index.js';
import { Cell, useCell } from './cell.js';
import { useMessage } from './follow.js';
import { readStored, store } from './storage.js';
import { outcomeOf } from './words.js';

const STORAGE_KEY = 'mallard-follow-ups';
const ENTRIES_MAX = 200;

type Kind = 'purchase' | 'rejection';
type Entry = [key: string, id: string, transaction: Hex];

/** A transfer's ID alone could belong to another transfer after a reorg, or on another network. */
export type TransferName = Pick<Message, 'id' | 'sourceTransaction'>;

export interface FollowUp {
  id: string | undefined;
  /** Undefined until the node has it. */
  message: Message | undefined;
  /** Whether it has been sent, and is not known to have failed. */
  isAlive: boolean;
}

const entries = new Cell(readEntries());

function readEntries(): Entry[] {
  try {
    const stored: Entry[] = JSON.parse(readStored(STORAGE_KEY) ?? '[]');
    return stored.filter(([, id, transaction]) => /^\d+-\d+-\d+$/.test(id) && isHash(transaction));
  } catch {
    return []; // Damaged entries only cost the links.
  }
}

function keyOf(kind: Kind, { id, sourceTransaction }: TransferName): string {
  return `${kind} ${id} ${sourceTransaction}`;
}

export function noteFollowUp(kind: Kind, transfer: TransferName, { id, transaction }: SentMessage): void {
  // Another tab may have stored entries since, and storage may be blocked.
  const all: Entry[] = [...readEntries(), ...entries.value, [keyOf(kind, transfer), id, transaction as Hex]];
  entries.value = [...new Map(all.map((entry) => [entry[0], entry])).values()].slice(-ENTRIES_MAX);
  store(STORAGE_KEY, JSON.stringify(entries.value));
}

/** Follows a transfer's newest purchase or rejection. */
export function useFollowUp(kind: Kind, transfer: TransferName): FollowUp {
  const [all, key] = [useCell(entries), keyOf(kind, transfer)];
  const [, id, transaction] = useMemo(() => all.find(([one]) => one === key), [all, key]) ?? [];
  const { message, error } = useMessage(id, transaction);
  const hasFailed = !!error || (!!message && (outcomeOf(message) ?? 'executed') !== 'executed');
  return { id: message?.id ?? id, message, isAlive: !!id && !hasFailed };
}
