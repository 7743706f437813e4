import type { Address, Hex } from 'viem';
import { guardMethods, MallardError, unknownStatus } from './errors.js';
import { isSame } from './input.js';
import { fallbackFor, isPassing, lookUp } from './lookup.js';
import type { NodeApi } from './node.js';
import { isLasting, isStuck, mayBeRouteTransfer, needsRejection, UNLISTED, withUnseenPayout } from './status.js';
import type { Deployment, Message, Unknown } from './types.js';

const PAUSE_MILLIS_MIN = 300;
const PAUSE_MILLIS_MAX = 5_000;
/** A read makes a node ask other nodes, so a gap counts only if it remains after this time. */
const RECHECK_MILLIS = 1_000;

export interface FollowOptions {
  signal?: AbortSignal;
  /** Called when the node is unreachable, and with `undefined` that it is back. */
  onAway?: (error: MallardError | undefined) => void;
  /** Called while the node does not have the message, with the reason if the message exists or may exist. */
  onMissing?: (unknown: Unknown | undefined) => void;
}

/** A message that can be followed. */
export class SentMessage {
  static {
    guardMethods(this.prototype);
  }

  readonly #node: NodeApi;
  readonly #account: Address | undefined;
  readonly #isUnrecognized: (message: Message) => boolean;
  #id: string;
  #transaction: string | undefined;
  #last: Message | undefined;
  readonly #review = (message: Message) => {
    if (!message.status) {
      throw new MallardError(
        'node-refused',
        'The node is too old to report a message’s status.',
        'Use a node of release 0.5.0 or later.',
      );
    }
    return this.#isUnrecognized(message) ? withUnseenPayout(message) : message;
  };

  /**
   * @param transaction has sent it; what the node tells first, if it is left out
   * @param account that it names as sender or refund address: a relayer's transaction may carry others' messages
   * @param isUnrecognized tells whether a node reports a route's transfer as a plain message
   */
  constructor(node: NodeApi, id: string, transaction?: Hex, account?: Address, isUnrecognized?: (message: Message) => boolean) {
    this.#isUnrecognized = isUnrecognized ?? (() => false);
    [this.#node, this.#id, this.#transaction, this.#account] = [node, id, transaction?.toLowerCase(), account];
  }

  /** SOURCE-DESTINATION-INDEX. Another one after a reorganisation that put its transaction behind others. */
  get id(): string {
    return this.#id;
  }

  /** What has sent it, as soon as that is known. */
  get transaction(): string | undefined {
    return this.#transaction;
  }

  /** What the node knows of it now. */
  async now(signal?: AbortSignal): Promise<Message> {
    const message = await lookUp(this.#node, this.id, this.#review, signal);
    return this.#isThis(message) ? message : this.#findAgain(signal);
  }

  /**
   * The message at once and after each change, until nothing more will happen. Events tell of changes; where they don't
   * come through, or the node is unreachable, it is polled, so that the final state is never missed.
   *
   * Throws `status-unknown` if no node knows the status or is still reading it. If only the receipt is unknown, the last
   * message is not `isFinal`.
   */
  async *stages({ signal, onAway, onMissing }: FollowOptions = {}): AsyncGenerator<Message> {
    let last = '';
    let pause = PAUSE_MILLIS_MIN;
    let wasStuck = false;
    for (let hasEvents = true; !signal?.aborted; hasEvents = !hasEvents && !wasStuck) {
      let gap: Unknown | undefined;
      try {
        for await (const message of hasEvents ? this.#listen(signal, onMissing) : this.#ask(signal)) {
          // A fallback node is polled, perhaps for days, so only a change resets the pause.
          if (this.#node.fallbacks.length === 0) pause = PAUSE_MILLIS_MIN;
          onAway?.(undefined);
          if (!this.#isThis(message)) {
            await this.#findAgain(signal);
            break;
          }
          const text = JSON.stringify(message);
          if (text !== last) {
            [last, pause] = [text, PAUSE_MILLIS_MIN];
            yield message;
          }
          if (message.isFinal) return;
          if (!isStuck(message)) continue;
          if (wasStuck && message.status !== 'unknown') return;
          gap = message.unknown;
          break;
        }
      } catch (error) {
        if (signal?.aborted) return;
        if (!(error instanceof MallardError) || !isPassing(error)) throw error;
        if (error.kind === 'node-away') onAway?.(error);
        if (error.status === 404) onMissing?.(error.unknown);
        if (isLasting(error.unknown) && !hasEvents) gap = error.unknown;
      }
      if (gap && wasStuck) throw unknownStatus(this.id, gap);
      wasStuck = !!gap;
      await sleep(wasStuck ? RECHECK_MILLIS : pause, signal);
      pause = Math.min(2 * pause, PAUSE_MILLIS_MAX);
    }
  }

  /**
   * Waits until nothing more will happen, or a transfer's payout is finalized. Its receipt may follow much later. Also
   * returns once a route's transfer needs `Mallard.requestRefund`; that result is not final.
   */
  async outcome(options: FollowOptions = {}): Promise<Message> {
    let last: Message | undefined;
    for await (const message of this.stages(options)) {
      if (message.awaitsOnlyReceipt || needsRejection(message)) return message;
      last = message;
    }
    return last ?? this.now();
  }

  /**
   * Waits until the source has recorded the refund of a route's transfer, which `Mallard.requestRefund` causes. Its
   * `transfer.claim` is then `refunded`, or `delayed` until a release. Returns at once if the recipient was paid.
   * Throws `status-unknown` like `stages`, and also if the node knows the status but cannot see a refund.
   */
  async awaitRefund(options: FollowOptions = {}): Promise<Message> {
    let last: Message | undefined;
    for await (const message of this.stages(options)) {
      const { transfer, status } = message;
      const isKnown = status !== 'unknown' && !mayBeRouteTransfer(message);
      if (status === 'delivered' || (isKnown && (!transfer?.route || transfer.claim))) return message;
      last = message;
    }
    const gap = last && (last.unknown ?? (mayBeRouteTransfer(last) && UNLISTED));
    if (gap && !options.signal?.aborted) throw unknownStatus(this.id, gap);
    return last ?? this.now();
  }

  /** Whether the number still belongs to this message, and not to a stranger's. */
  #isThis(message: Message): boolean {
    const { sourceTransaction } = message;
    this.#transaction ??= sourceTransaction;
    if (sourceTransaction && sourceTransaction !== this.#transaction) return false;
    if (this.#transaction && !this.#isAlike(message)) return false;
    this.#last = message;
    return true;
  }

  #isAlike(message: Message): boolean {
    // A node that does not list a transfer's route reports no amount or accounts to compare.
    const hasTerms = !!message.transfer && !!this.#last?.transfer;
    if (this.#last) return contentOf(message, hasTerms) === contentOf(this.#last, hasTerms);
    return !this.#account || this.#isUnrecognized(message) || namesAsSender(message, this.#account);
  }

  /** Finds its new number. Of several messages of one transaction it is the first that is like what was seen. */
  async #findAgain(signal?: AbortSignal): Promise<Message> {
    const tx = this.#transaction;
    const stream = this.#id.replace(/-\d+$/, '');
    const search = (node: NodeApi) =>
      node.get<{ messages: Message[]; unknown?: Unknown }>('/v1/messages', { tx, stream, limit: 200 }, signal);
    const page = await search(this.#node);
    const fallback = page.messages.length || !page.unknown ? undefined : await fallbackFor(this.#node, stream, signal);
    const { messages } = fallback ? await search(fallback) : page;
    const found = messages.findLast((one) => one.stream === stream && this.#isAlike(one));
    if (!found) {
      throw new MallardError(
        'node-refused',
        'A reorg has removed this message.',
        'Its transaction is usually included again in a later block. If not, send it again.',
        { status: 404 },
      );
    }
    this.#id = found.id;
    return this.#review(found);
  }

  /** Ends early if a look-up has to take over: to ask the fallback nodes, or to confirm that the message is missing. */
  async *#listen(signal: AbortSignal | undefined, onMissing: FollowOptions['onMissing']): AsyncGenerator<Message> {
    const hasFallbacks = this.#node.fallbacks.length > 0;
    for await (const { event, data } of this.#node.events<Message>(`/v1/messages/${this.id}/events`, {}, signal)) {
      if (event === 'message') {
        const message = this.#review(data);
        if (hasFallbacks && message.unknown) return;
        yield message;
      } else if (event === 'unknown') {
        if (hasFallbacks || isLasting(data?.unknown)) return;
        onMissing?.(data?.unknown);
      }
    }
  }

  async *#ask(signal?: AbortSignal): AsyncGenerator<Message> {
    yield await lookUp(this.#node, this.id, this.#review, signal);
  }
}

/** Whether a message names an account as its sender or refund address. Any third party can choose the latter. */
export function namesAsSender({ sender, transfer }: Message, account: Address): boolean {
  return [sender, transfer?.sender, transfer?.refundTo].some((one) => one && isSame(one, account));
}

export function endsOf(message: Message): [source: number, destination: number] {
  return message.stream.split('-').map(Number) as [number, number];
}

/** Whether the destination's ERC-7786 gateway is the recipient. The Inbox does not see its application fail. */
export function isToGateway({ chains }: Deployment, message: Message): boolean {
  const gateway = chains.find(({ id }) => id === endsOf(message)[1])?.gateway;
  return !!gateway && isSame(gateway, message.recipient);
}

/** What no reorganisation changes. */
function contentOf({ sender, recipient, payloadBytes, transfer }: Message, hasTerms: boolean): string {
  return [sender, recipient, payloadBytes, ...(hasTerms ? [transfer?.amount, transfer?.recipient] : [])].join();
}

export function sleep(millis: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, millis);
    signal?.addEventListener('abort', end);
  });
}
