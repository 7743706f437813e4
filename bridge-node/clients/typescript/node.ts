import { createParser, type EventSourceMessage } from 'eventsource-parser';
import { MallardError } from './errors.js';
import { trim } from './input.js';
import type { Unknown } from './types.js';

/** Longest silence of a node that sends a sign of life every 15 seconds. */
const SILENCE_MILLIS_MAX = 40_000;

export type Query = Record<string, string | number | bigint | undefined>;

/** Asks a bridge node. */
export class NodeApi {
  readonly #url: string;
  readonly #headers: Record<string, string>;

  /** @param fallbacks the nodes to ask about a message that this node does not know */
  constructor(
    url: string,
    token?: string,
    readonly fallbacks: NodeApi[] = [],
  ) {
    this.#url = trim(url).replace(/\/+$/, '');
    this.#headers = token ? { authorization: `Bearer ${trim(token)}` } : {};
  }

  async get<T>(path: string, query: Query = {}, signal?: AbortSignal): Promise<T> {
    const response = await this.#ask(path, query, 'application/json', signal);
    return (await response.json().catch(away)) as T;
  }

  /** Server-sent events until the node ends them. Not an EventSource, which takes no token and isn't there in Node. */
  async *events<T>(path: string, query: Query = {}, signal?: AbortSignal): AsyncGenerator<{ event: string; data: T }> {
    const silence = new AbortController();
    let timer = setTimeout(() => silence.abort(), SILENCE_MILLIS_MAX);
    const either = signal ? AbortSignal.any([signal, silence.signal]) : silence.signal;
    try {
      const { body } = await this.#ask(path, query, 'text/event-stream', either);
      if (!body) return;
      const reader = body.pipeThrough(new TextDecoderStream()).getReader();
      const events: EventSourceMessage[] = [];
      const parser = createParser({ onEvent: (event) => events.push(event) });
      for (;;) {
        const { done, value } = await reader.read().catch(away);
        if (done) return;
        clearTimeout(timer);
        timer = setTimeout(() => silence.abort(), SILENCE_MILLIS_MAX);
        parser.feed(value);
        for (const { event = 'message', data } of events.splice(0)) yield { event, data: parse(data) as T };
      }
    } finally {
      clearTimeout(timer);
      silence.abort(); // whoever stops reading ends the connection
    }
  }

  /** Whether this is no bridge node but an endpoint of a chain: the two are easily mixed up. */
  async isChain(): Promise<boolean> {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_chainId', params: [] });
    const headers = { 'content-type': 'application/json' };
    const answer = await fetch(this.#url, { method: 'POST', headers, body })
      .then((response) => response.json() as Promise<{ jsonrpc?: string } | null>)
      .catch(() => null);
    return !!answer?.jsonrpc;
  }

  async #ask(path: string, query: Query, accept: string, signal?: AbortSignal): Promise<Response> {
    const given = Object.entries(query).filter(([, value]) => value !== undefined);
    const search = new URLSearchParams(given.map(([key, value]) => [key, String(value)]));
    const response = await fetch(`${this.#url}${path}${given.length ? `?${search}` : ''}`, {
      headers: { accept, ...this.#headers },
      signal: signal ?? null,
    }).catch(away);
    if (response.ok) return response;
    type Problem = { type?: string; title?: string; detail?: string; remedy?: string; unknown?: Unknown };
    const problem: Problem = (await response.json().catch(() => null)) ?? {};
    // A node's own 503 has problem details; a reverse proxy's error page has none.
    const { status } = response;
    if (status === 502 || status === 504 || (status === 503 && !problem.detail)) throw unreachable({ status });
    throw new MallardError(
      'node-refused',
      problem.detail ?? problem.title ?? `The bridge node answered with status ${status}.`,
      problem.remedy ?? 'Try again in a moment.',
      { status, problem: problem.type, unknown: problem.unknown },
    );
  }
}

export function noNode(): MallardError {
  return new MallardError('node-refused', 'What answered is no bridge node.', 'Check the address of the node.');
}

function parse(json: string): unknown {
  try {
    return json ? JSON.parse(json) : undefined;
  } catch (cause) {
    return away(cause);
  }
}

function away(cause: unknown): never {
  if (cause instanceof SyntaxError) throw noNode();
  throw unreachable();
}

function unreachable(details: { status?: number } = {}): MallardError {
  return new MallardError(
    'node-away',
    'The bridge node is unreachable.',
    'Messages in flight are not lost. Try again in a moment, or use another node.',
    details,
  );
}
