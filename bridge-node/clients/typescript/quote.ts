// Reads quotes and obeys them. The node decides which warnings refuse a call, and which of those may be accepted.
import { MallardError } from './errors.js';
import { fallbackFor } from './lookup.js';
import type { NodeApi, Query } from './node.js';
import type { CheckOptions, Quote, QuoteWarning } from './types.js';

type Verdict = Pick<QuoteWarning, 'isFatal' | 'isAcceptable'> & { code: string };

/** If the node does not serve the stream, a fallback node that does gives the quote, because only it sees a halt. */
export async function readQuote(node: NodeApi, path: string, query: Query, signal?: AbortSignal): Promise<Quote> {
  let quote = await node.get<Quote>(path, query, signal);
  if (quote.warnings.some(({ code }) => code === 'route-untracked')) {
    const fallback = await fallbackFor(node, `${query.from}-${query.to}`, signal);
    const other = await fallback?.get<Quote>(path, query, signal).catch(() => undefined);
    // That node may not list the token route.
    if (other && (other.route || !query.route)) quote = other;
  }
  return { ...quote, warnings: quote.warnings.map(withVerdict) };
}

/** Nodes up to release 0.5.0 send no `isAcceptable`, and leave the refusal of a contract as recipient to the client. */
function withVerdict(warning: QuoteWarning): QuoteWarning {
  if (warning.isAcceptable !== undefined) return warning;
  const isAcceptable = ['recipient-is-a-contract', 'stream-halted'].includes(warning.code);
  return { ...warning, isFatal: warning.isFatal || isAcceptable, isAcceptable };
}

/** Returns the warning that refuses a call. One that cannot be accepted comes first. */
export function findRefusal<T extends Verdict>(warnings: T[], accepted: string[]): T | undefined {
  const fatal = warnings.filter(({ isFatal }) => isFatal);
  return fatal.find(({ isAcceptable }) => !isAcceptable) ?? fatal.find(({ code }) => !accepted.includes(code));
}

/** Throws the quote's refusal, if it has one. Otherwise passes each warning to `onWarning`, and returns the quote. */
export async function obey(quote: Quote, { accept = [], onWarning }: CheckOptions = {}): Promise<Quote> {
  if (!Array.isArray(accept))
    throw new MallardError('refused', '`accept` is not an array.', 'List the code of each risk that you accept.');
  const warning = findRefusal(quote.warnings, accept);
  if (warning) {
    const { code, text, remedy, isAcceptable } = warning;
    const override = isAcceptable ? ` To accept this risk, pass the option \`accept: ['${code}']\`.` : '';
    throw new MallardError(code === 'balance' ? 'balance' : 'refused', text, remedy + override, { warning });
  }
  for (const one of quote.warnings) await onWarning?.(one);
  return quote;
}
