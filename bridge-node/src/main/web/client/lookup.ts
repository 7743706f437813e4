import { MallardError, toMallardError } from './errors.js';
import type { NodeApi } from './node.js';
import { isLasting, isStuck, withStatus } from './status.js';
import type { Message } from './types.js';

/** A fallback node that hangs must not hold up the others. */
const FALLBACK_MILLIS_MAX = 10_000;

type Reply = Message | MallardError;

/** Reads a message from a node, and from its fallback nodes until one has no gap. Returns the most useful response. */
export async function lookUp(node: NodeApi, id: string, signal?: AbortSignal): Promise<Message> {
  let best = await ask(node, id, signal);
  if (best instanceof MallardError && !isPassing(best)) throw best;
  for (const fallback of node.fallbacks) {
    if (rank(best) === 0) break;
    const timeout = AbortSignal.timeout(FALLBACK_MILLIS_MAX);
    const reply = await ask(fallback, id, signal ? AbortSignal.any([signal, timeout]) : timeout);
    // A fallback that is unreachable, or has never heard of the message, gives no reason to wait.
    const isUsable = !(reply instanceof MallardError) || reply.unknown;
    if (isUsable && !isBehind(reply, best) && rank(reply) < rank(best)) best = reply;
  }
  if (best instanceof MallardError) throw best;
  return best;
}

/** Whether a later request may succeed. */
export function isPassing({ kind, status = 0 }: MallardError): boolean {
  return kind === 'node-away' || status === 404 || status === 406 || status === 429 || status >= 500;
}

function ask(node: NodeApi, id: string, signal?: AbortSignal): Promise<Reply> {
  return node.get<Message>(`/v1/messages/${id}`, {}, signal).then(withStatus).catch(toMallardError);
}

/** A node that has missed the delivery may call the message pending forever. */
function isBehind(reply: Reply, other: Reply): boolean {
  return reply.status === 'pending' && !(other instanceof MallardError) && !!other.outcome;
}

/** Lower is better: a complete message, a known status, a node that may still learn the status, and one that will not. */
function rank(reply: Reply): number {
  if (reply instanceof MallardError) return isLasting(reply.unknown) ? 5 : 3;
  if (reply.status !== 'unknown') return reply.unknown ? 1 : 0;
  return isStuck(reply) ? 4 : 2;
}
