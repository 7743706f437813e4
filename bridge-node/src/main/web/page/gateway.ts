import { useEffect, useRef, useState } from 'preact/hooks';
import type { Deployment, Message, MessageDetails } from '../client/index.js';
import { isToGateway, sleep } from '../client/message.js';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import { outcomeOf, type Shown } from './words.js';

/** A node answers five requests a second that need a chain, and quotes count too. */
const PAUSE_MILLIS = 400;
/** Before a stored or unknown message is asked for again. */
const AGAIN_MILLIS = 8_000;

/** Whether a gateway has accepted it, so that only its details say whether the application ran. */
export function isAtGateway(deployment: Deployment, message: Message): boolean {
  return outcomeOf(message) === 'executed' && isToGateway(deployment, message);
}

/** The message as its sender sees it: a gateway executes it even if the application behind it reverts. */
export function withGatewayOutcome(deployment: Deployment, message: Message, details?: MessageDetails): Shown {
  const error = details?.gatewayFailure;
  const failed = { state: 'failed', status: 'failed', outcome: 'failed' } as const;
  if (error) return { ...message, ...failed, isRetryable: true, error, gateway: 'stored' };
  return isAtGateway(deployment, message) && !details?.delivery ? { ...message, gateway: 'unknown' } : message;
}

/** A list's messages with their applications' outcomes, which are read one at a time, from the top. */
export function useGatewayOutcomes(messages: Message[]): Shown[] {
  const mallard = useCell(bridge);
  const [known, setKnown] = useState<Record<string, MessageDetails>>({});
  const shown = messages.map((message) => withGatewayOutcome(mallard.deployment, message, known[message.id]));
  const listed = useRef(shown);
  listed.current = shown;
  useEffect(() => {
    const end = new AbortController();
    const askedAt = new Map<string, number>();
    const lastOf = ({ id }: Shown) => askedAt.get(id) ?? 0;
    const ask = async ({ id, sourceTransaction, deliveryTransaction }: Shown) => {
      askedAt.set(id, Date.now());
      // A node asks the other chain's nodes for a transaction only when the message is read.
      if (!sourceTransaction || !deliveryTransaction) await mallard.message(id).now(end.signal);
      const details = await mallard.details(id, end.signal);
      setKnown((last) => ({ ...last, [id]: details }));
    };
    void (async () => {
      while (!end.signal.aborted) {
        const due = listed.current.filter((one) => one.gateway && lastOf(one) < Date.now() - AGAIN_MILLIS);
        const [next] = due.sort((one, other) => lastOf(one) - lastOf(other));
        // After an error the row keeps its words, and the message's own view shows the cause.
        if (next && !document.hidden) await ask(next).catch(() => undefined);
        await sleep(PAUSE_MILLIS, end.signal);
      }
    })();
    return () => end.abort();
  }, [mallard]);
  return shown;
}
