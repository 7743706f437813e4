import type { Hex } from 'viem';
import type { QuoteWarning, Unknown } from './types.js';

/**
 * What went wrong, for programs.
 *
 * - `node-away`: the bridge node does not answer
 * - `node-refused`: it answers that it can't or won't
 * - `no-wallet`: there is no wallet, or it shows no account
 * - `wrong-chain`: the wallet stays on another chain
 * - `rejected`: the person said no in the wallet
 * - `balance`: too little to pay with
 * - `replaced`: another transaction took the place of this one
 * - `unknown`: the call may or may not have been sent; look it up before you repeat it
 * - `status-unknown`: no node knows what became of a message; the field `unknown` says why
 * - `refused`: the quote or a contract refuses it; nothing was sent, or the transaction reverted
 * - `payout-refused`: the token or the recipient refuses a route's due payout; see `releaseOrCancel`
 * - `chain-away`: the wallet can't reach its chain
 * - `unexpected`: anything else, such as an exception in a callback; see `cause`
 */
export type ErrorKind =
  | 'node-away'
  | 'node-refused'
  | 'no-wallet'
  | 'wrong-chain'
  | 'rejected'
  | 'balance'
  | 'replaced'
  | 'unknown'
  | 'status-unknown'
  | 'refused'
  | 'payout-refused'
  | 'chain-away'
  | 'unexpected';

export interface ErrorDetails {
  /** HTTP status of the node's answer, if it gave one. */
  status?: number;
  /** The `type` of the node's problem, as in `urn:mallard:problem:no-such-message`. */
  problem?: string | undefined;
  /** Name of the contract's error, as in `IsPaused`, if one refused. */
  contractError?: string;
  /** What the contract said, for `decodeErrorResult` of viem. */
  data?: Hex;
  /** Why the node does not know a message or its status. */
  unknown?: Unknown | undefined;
  /** The wei that the account should add, with a margin, for a route's call that it cannot pay. */
  shortfall?: bigint;
  /** When an account other than its recipient can cancel a route's refused payout. */
  cancellableAt?: Date;
  /** The quote's warning that refuses the call. */
  warning?: QuoteWarning;
  /** The exception behind it. */
  cause?: unknown;
}

/** The message says what happened, `remedy` what to do. */
export class MallardError extends Error {
  override readonly name = 'MallardError';
  readonly status: number | undefined;
  readonly problem: string | undefined;
  readonly contractError: string | undefined;
  readonly data: Hex | undefined;
  readonly unknown: Unknown | undefined;
  readonly shortfall: bigint | undefined;
  readonly cancellableAt: Date | undefined;
  readonly warning: QuoteWarning | undefined;

  constructor(
    readonly kind: ErrorKind,
    message: string,
    readonly remedy: string,
    { status, problem, contractError, data, unknown, shortfall, cancellableAt, warning, cause }: ErrorDetails = {},
  ) {
    super(message, cause === undefined ? {} : { cause });
    [this.status, this.problem, this.contractError, this.data] = [status, problem, contractError, data];
    [this.unknown, this.shortfall, this.cancellableAt, this.warning] = [unknown, shortfall, cancellableAt, warning];
  }
}

/** For a call that the wallet was asked to send, and whose outcome the client cannot prove. */
export function unknownOutcome(reason: string, details: ErrorDetails = {}): MallardError {
  return new MallardError(
    'unknown',
    `It is unknown whether this was sent. ${reason}`,
    'Look it up before you repeat it: in the wallet, in a block explorer, or among your account’s messages.',
    details,
  );
}

export function unknownStatus(id: string, unknown: Unknown): MallardError {
  return new MallardError(
    'status-unknown',
    `The status of message ${id} is unknown: ${unknown.detail}.`,
    `It may have arrived, so do not send it again. Ask another node, or the chains with \`mallard message ${id}\`.`,
    { unknown },
  );
}

export function toMallardError(cause: unknown): MallardError {
  if (cause instanceof MallardError) return cause;
  const text = cause instanceof Error ? cause.message.split('\n')[0] : typeof cause === 'string' ? cause : 'no reason';
  const remedy = 'Check the arguments and `cause`. A transaction may have been sent: look in the wallet before you retry.';
  return new MallardError('unexpected', `Something unexpected failed: ${text}`, remedy, { cause });
}

export function rethrow(cause: unknown): never {
  throw toMallardError(cause);
}

/** Makes every method of a class throw, reject and end its iteration with `MallardError` only. */
export function guardMethods(prototype: object): void {
  for (const [name, { value: method }] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    if (name === 'constructor' || typeof method !== 'function') continue;
    Object.defineProperty(prototype, name, {
      value(this: unknown, ...args: unknown[]) {
        try {
          const result = method.apply(this, args);
          if (result instanceof Promise) return result.catch(rethrow);
          return result?.[Symbol.asyncIterator] ? guardIteration(result) : result;
        } catch (cause) {
          return rethrow(cause);
        }
      },
    });
  }
}

async function* guardIteration(values: AsyncIterable<unknown>): AsyncGenerator<unknown> {
  try {
    yield* values;
  } catch (cause) {
    rethrow(cause);
  }
}
