import { useEffect, useRef, useState } from 'preact/hooks';
import type { Message } from '../../clients/typescript/index.js';
import { sleep } from '../../clients/typescript/message.js';
import { isStuck } from '../../clients/typescript/status.js';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import { timeOf } from './words.js';

/** A node sends 8 status requests a second for all its clients, so one tab takes less than a third of them. */
const PAUSE_MILLIS = 400;
const RETRY_MILLIS_MIN = 3_000;
const RETRY_MILLIS_MAX = 30_000;
/** The other chain's nodes may have pruned a message, and then never supply its missing facts. */
const FINAL_READS_MAX = 3;

let queue = Promise.resolve();

/** Paces the reads of all lists in this tab together. */
function awaitTurn(): Promise<void> {
  const turn = queue;
  queue = turn.then(() => sleep(PAUSE_MILLIS));
  return turn;
}

/** A claim changes a transfer that is already final. */
function awaitsClaim({ transfer, status, isReportedByClaim }: Message): boolean {
  if (!transfer || transfer.claim === 'refunded') return false;
  return status === 'cancelled' || (!!isReportedByClaim && status !== 'refunded');
}

function needsRead(message: Message, reads: number): boolean {
  if (isStuck(message)) return reads < FINAL_READS_MAX;
  return !message.isFinal || awaitsClaim(message) || (!timeOf(message, 'sent') && reads < FINAL_READS_MAX);
}

/**
 * Keeps listed messages up to date. A read makes the node ask the other chain's nodes, and a later read shows their
 * response.
 */
export function useRefreshed(listed: Message[]): Message[] {
  const mallard = useCell(bridge);
  // The key is the listed object, so a newer listing supersedes earlier reads.
  const [updates] = useState(() => new WeakMap<Message, Message>());
  const [, setVersion] = useState(0);
  const rows = useRef(listed);
  rows.current = listed;
  const latest = (message: Message) => updates.get(message) ?? message;
  useEffect(() => {
    const end = new AbortController();
    let schedule = new Map<string, { reads: number; due: number }>();
    const planOf = ({ id }: Message) => schedule.get(id) ?? { reads: 0, due: 0 };
    const dueOf = (row: Message) => planOf(row).due;
    const findNext = () => {
      schedule = new Map(rows.current.map((row) => [row.id, planOf(row)]));
      return rows.current
        .filter((row) => dueOf(row) <= Date.now() && needsRead(latest(row), planOf(row).reads))
        .sort((one, other) => dueOf(one) - dueOf(other))[0];
    };
    const read = async (row: Message) => {
      const { reads } = planOf(row);
      await awaitTurn();
      const due = Date.now() + Math.min(RETRY_MILLIS_MIN * 2 ** reads, RETRY_MILLIS_MAX);
      schedule.set(row.id, { reads: reads + 1, due });
      updates.set(row, await mallard.message(row.id).now(end.signal));
      setVersion((version) => version + 1);
    };
    void (async () => {
      while (!end.signal.aborted) {
        const next = !document.hidden && findNext();
        // After an error the row keeps its state, and is read again later.
        await (next ? read(next).catch(() => undefined) : sleep(PAUSE_MILLIS, end.signal));
      }
    })();
    return () => end.abort();
  }, [mallard]);
  return listed.map(latest);
}
