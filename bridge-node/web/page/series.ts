import type { Message } from '../../clients/typescript/index.js';
import { timeOf } from './words.js';

export const WINDOW_MILLIS = 86_400_000;
const BUCKETS_MAX = 30;
const HOUR = { millis: 3_600_000, name: 'hour' };
const INTERVALS = [
  { millis: 1_000, name: 'second' },
  { millis: 5_000, name: '5 seconds' },
  { millis: 15_000, name: '15 seconds' },
  { millis: 60_000, name: 'minute' },
  { millis: 300_000, name: '5 minutes' },
  { millis: 900_000, name: '15 minutes' },
];

export interface Bucket {
  start: number;
  messages: Message[];
}

export interface Series {
  interval: typeof HOUR;
  buckets: Bucket[];
}

/** Returns when the node began to relay a message. Unlike the time of sending, the nodes of both chains know it. */
export function relayedAt(message: Message): number | undefined {
  // A message that the node has read from history may have only block times.
  return timeOf(message, 'finalized', 'crossed', 'held') ?? (message.outcome && timeOf(message, 'sent', 'executed'));
}

/** Returns the milliseconds from sending to execution, if both times are known and their clocks agree on the order. */
export function latencyOf(message: Message): number | undefined {
  const [sent, executed] = [timeOf(message, 'sent'), timeOf(message, 'executed')];
  return sent && executed && executed >= sent ? executed - sent : undefined;
}

export function median(values: number[]): number | undefined {
  const sorted = [...values].sort((one, other) => one - other);
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return low === undefined || high === undefined ? undefined : (low + high) / 2;
}

/** Groups the last day's user messages into equal intervals, from the oldest message until now. */
export function toSeries(messages: Message[], now: number): Series {
  const at = (message: Message) => relayedAt(message) ?? 0;
  const recent = messages.filter((message) => !message.isSystem && at(message) > now - WINDOW_MILLIS);
  if (recent.length === 0) return { interval: HOUR, buckets: [] };
  // The node's clock may be ahead of the browser's.
  const end = Math.max(now, ...recent.map(at));
  const begin = Math.max(end - WINDOW_MILLIS, Math.min(...recent.map(at)));
  const interval = INTERVALS.find(({ millis }) => end - begin < BUCKETS_MAX * millis) ?? HOUR;
  const slotOf = (millis: number) => Math.floor(millis / interval.millis);
  const buckets = Array.from({ length: slotOf(end) - slotOf(begin) + 1 }, (_, offset) => {
    const slot = slotOf(begin) + offset;
    return { start: slot * interval.millis, messages: recent.filter((message) => slotOf(at(message)) === slot) };
  });
  return { interval, buckets };
}
