import { MallardError, toMallardError } from './errors.js';
import type { NodeApi } from './node.js';
import { isLasting, isStuck, mayBeRouteTransfer } from './status.js';
import type { Message } from './types.js';

/** A fallback node that hangs must not hold up the others. */
const FALLBACK_MILLIS_MAX = 10_000;

const NO_SUCH_STREAM = 'urn:mallard:problem:no-such-stream';
/** No stream has this bundle, so the page is empty. */
const BUNDLE_MAX = 10n ** 18n - 1n;

type Reply = Message | MallardError;
/** Corrects the status that a node reports. */
type Review = (message: Message) => Message;

/** Reads a message from a node, and from its fallback nodes until one has no gap. Returns the most useful response. */
export async function lookUp(node: NodeApi, id: string, review: Review, signal?: AbortSignal): Promise<Message> {
  const fallbacks = [...node.fallbacks];
  let best = await ask(node, id, review, signal);
  // A node that does not serve the stream is skipped, as if it were not listed.
  while (best instanceof MallardError && best.problem === NO_SUCH_STREAM && fallbacks.length)
    best = await ask(fallbacks.shift() as NodeApi, id, review, signal);
  if (best instanceof MallardError && !isPassing(best)) throw best;
  for (const fallback of fallbacks) {
    if (rank(best) <= 0) break;
    const reply = await ask(fallback, id, review, limited(signal));
    // A fallback that is unreachable, or has never heard of the message, gives no reason to wait.
    const isUsable = !(reply instanceof MallardError) || reply.unknown;
    if (isUsable && !isBehind(reply, best) && !missesPayout(reply, best) && rank(reply) < rank(best)) best = reply;
  }
  if (best instanceof MallardError) throw best;
  return best;
}

/** Returns the first fallback node that serves a stream. A node refuses to list the bundles of any other stream. */
export async function fallbackFor(node: NodeApi, stream: string, signal?: AbortSignal): Promise<NodeApi | undefined> {
  for (const fallback of node.fallbacks) {
    const page = await fallback.get('/v1/bundles', { stream, from: BUNDLE_MAX }, limited(signal)).catch(() => undefined);
    if (page) return fallback;
  }
  return undefined;
}

function limited(signal: AbortSignal | undefined): AbortSignal {
  const timeout = AbortSignal.timeout(FALLBACK_MILLIS_MAX);
  return signal ? AbortSignal.any([signal, timeout]) : timeout;
}

/** Whether a later request may succeed. */
export function isPassing({ kind, status = 0 }: MallardError): boolean {
  return kind === 'node-away' || status === 404 || status === 406 || status === 429 || status >= 500;
}

function ask(node: NodeApi, id: string, review: Review, signal?: AbortSignal): Promise<Reply> {
  return node.get<Message>(`/v1/messages/${id}`, {}, signal).then(review).catch(toMallardError);
}

/** A node that has missed the delivery may call the message pending forever. */
function isBehind(reply: Reply, other: Reply): boolean {
  return reply.status === 'pending' && !(other instanceof MallardError) && !!other.outcome;
}

/** Nodes up to release 0.5.0 call the transfer of an unlisted route delivered, even while its payout waits. */
function missesPayout(reply: Reply, other: Reply): boolean {
  if (reply instanceof MallardError || other instanceof MallardError) return false;
  return rank(reply) >= 0 && mayBeRouteTransfer(reply) && other.status === 'unknown' && other.outcome === 'executed';
}

/** Lower is better: a divergence, a complete message, a known status, a node that may still learn it, and one that will not. */
function rank(reply: Reply): number {
  if (reply instanceof MallardError) return isLasting(reply.unknown) ? 5 : 3;
  if (reply.unknown?.reason === 'diverged') return -1;
  if (reply.status !== 'unknown') return reply.unknown ? 1 : 0;
  return isStuck(reply) ? 4 : 2;
}
