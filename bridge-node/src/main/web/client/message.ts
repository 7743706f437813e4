import type { Address, Hex } from 'viem';
import { guardMethods, MallardError } from './errors.js';
import { isSame } from './input.js';
import type { NodeApi } from './node.js';
import type { Deployment, Message } from './types.js';

const PAUSE_MILLIS_MIN = 300;
const PAUSE_MILLIS_MAX = 5_000;

export interface FollowOptions {
  signal?: AbortSignal;
  /** Called when the node is unreachable, and with `undefined` that it is back. */
  onAway?: (error: MallardError | undefined) => void;
}

/** A message that can be followed. */
export class SentMessage {
  static {
    guardMethods(this.prototype);
  }

  readonly #node: NodeApi;
  readonly #account: Address | undefined;
  #id: string;
  #transaction: string | undefined;
  #last: Message | undefined;

  /**
   * @param transaction has sent it; what the node tells first, if it is left out
   * @param account that it names as sender or refund address: a relayer's transaction may carry others' messages
   */
  constructor(node: NodeApi, id: string, transaction?: Hex, account?: Address) {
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
    const message = await this.#node.get<Message>(`/v1/messages/${this.id}`, {}, signal);
    return this.#isThis(message) ? message : this.#findAgain(signal);
  }

  /**
   * The message at once and after each change, until nothing more will happen. Events tell of changes; where they don't
   * come through, or the node is unreachable, it is polled, so that the final state is never missed.
   */
  async *stages({ signal, onAway }: FollowOptions = {}): AsyncGenerator<Message> {
    let last = '';
    let pause = PAUSE_MILLIS_MIN;
    for (let hasEvents = true; !signal?.aborted; hasEvents = !hasEvents) {
      try {
        for await (const message of hasEvents ? this.#listen(signal) : this.#ask(signal)) {
          pause = PAUSE_MILLIS_MIN;
          onAway?.(undefined);
          if (!this.#isThis(message)) {
            await this.#findAgain(signal);
            break;
          }
          const text = JSON.stringify(message);
          if (text === last) continue;
          last = text;
          yield message;
          if (message.isFinal) return;
        }
      } catch (error) {
        if (signal?.aborted) return;
        if (!(error instanceof MallardError) || !isPassing(error)) throw error;
        if (error.kind === 'node-away') onAway?.(error);
      }
      await sleep(pause, signal);
      pause = Math.min(2 * pause, PAUSE_MILLIS_MAX);
    }
  }

  /** Waits until nothing more will happen. */
  async outcome(options: FollowOptions = {}): Promise<Message> {
    let last: Message | undefined;
    for await (const message of this.stages(options)) last = message;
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
    if (this.#last) return contentOf(message) === contentOf(this.#last);
    return !this.#account || namesAsSender(message, this.#account);
  }

  /** Finds its new number. Of several messages of one transaction it is the first that is like what was seen. */
  async #findAgain(signal?: AbortSignal): Promise<Message> {
    const tx = this.#transaction;
    const { messages } = await this.#node.get<{ messages: Message[] }>('/v1/messages', { tx, limit: 200 }, signal);
    const stream = this.#id.replace(/-\d+$/, '');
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
    return found;
  }

  async *#listen(signal?: AbortSignal): AsyncGenerator<Message> {
    for await (const { event, data } of this.#node.events<Message>(`/v1/messages/${this.id}/events`, {}, signal)) {
      if (event === 'message') yield data;
    }
  }

  async *#ask(signal?: AbortSignal): AsyncGenerator<Message> {
    yield await this.#node.get<Message>(`/v1/messages/${this.id}`, {}, signal);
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
function contentOf({ sender, recipient, payloadBytes, transfer }: Message): string {
  return [sender, recipient, payloadBytes, transfer?.amount, transfer?.recipient].join();
}

/** Unknown yet, too fast, too busy, or away: all of it passes. */
function isPassing({ kind, status = 0 }: MallardError): boolean {
  return kind === 'node-away' || status === 404 || status === 406 || status === 429 || status >= 500;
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
