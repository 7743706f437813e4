import { type Address, decodeFunctionResult, encodeFunctionData, type Hex } from 'viem';
import { type Call, events, releaseCall } from './calls.js';
import { MallardError } from './errors.js';
import { isSame, readAddress } from './input.js';
import { endsOf } from './message.js';
import { REFUSAL_ABI, rejectCall, releaseOrCancelCall, type Terms, transferId } from './route-calls.js';
import { requirePair, type RoutePair } from './routes.js';
import type { Deployment, Message } from './types.js';
import type { WalletChain } from './wallet.js';

/** Values of `RoutePayouts.State`. */
const [REFUNDED, PAID, REJECTED] = [2, 3, 4];
/** The margin for a rising fee, in percent. The route returns the excess. */
const FEE_MARGIN = 25n;
/** The value of `RoutePayouts.REFUSAL_SECONDS`. */
const REFUSAL_SECONDS = 7n * 86_400n;
/** The errors with which `release` reverts before it pays. Any other error comes from the token or the payee. */
const NOT_DUE = [
  'NotDelayed',
  'IsPaused',
  'NotConfirmed',
  'NotReady',
  'EntryIsVoid',
  'PayoutVoid',
  'Unwinding',
  'OnlyPlainAccount',
  'TooLittleGas',
];

/**
 * A transfer over a listed route, and the calls that can end it. Each reads the route's own record first, because a node
 * may lag, and because payout ids are not unique across contracts.
 */
export class RouteTransfer {
  readonly #deployment: Deployment;
  readonly #pair: RoutePair;
  readonly #terms: Terms;
  /** Whether the tokens that wait are a refund on the source, and not a payout on the destination. */
  readonly isRefund: boolean;

  constructor(deployment: Deployment, message: Message) {
    const { transfer } = message;
    if (!transfer?.route) {
      const remedy = 'The TokenBridge refunds a failed transfer by itself, and has `release` for a delayed one.';
      throw new MallardError('refused', 'This message is no transfer of a token route.', remedy);
    }
    const [source, destination] = endsOf(message);
    this.#deployment = deployment;
    this.#pair = requirePair(deployment, source, destination, transfer.route);
    this.#terms = {
      source,
      destination,
      index: BigInt(message.index),
      amount: BigInt(transfer.amount),
      refundTo: readAddress('refundTo', transfer.refundTo),
      recipient: readAddress('recipient', transfer.recipient),
    };
    this.isRefund = !!transfer.claim || transfer.waits?.chain === source;
  }

  /** The route's contract that would hold the tokens now. */
  get holder(): RoutePair['source'] {
    return this.isRefund ? this.#pair.source : this.#pair.destination;
  }

  async release(wallet: WalletChain): Promise<Call> {
    return releaseCall(this.#deployment.abi.route ?? [], this.holder.address, await this.#payoutId(wallet));
  }

  isFor(account: Address): boolean {
    return isSame(account, this.#terms.recipient);
  }

  /**
   * Returns the call that cancels a payout, or records its refusal. It throws while only the recipient may cancel.
   *
   * @param refusal the error of a plain release
   */
  async cancel(wallet: WalletChain, account: Address, refusal: MallardError): Promise<Call> {
    if (NOT_DUE.includes(refusal.contractError ?? '')) throw refusal;
    const id = await this.#payoutId(wallet);
    const earliest = this.isRefund || this.isFor(account) ? 0n : await this.#cancellableAt(wallet, id);
    if (earliest > Date.now() / 1000 && earliest > (await timeOf(wallet, 'latest'))) throw notCancellable(earliest, false);
    return releaseOrCancelCall(this.#deployment, this.holder.address, id);
  }

  async #cancellableAt(wallet: WalletChain, id: bigint): Promise<bigint> {
    try {
      return await this.#view<bigint>(wallet, 'cancellableAt', id);
    } catch (error) {
      if (!(error instanceof MallardError) || error.kind !== 'refused') throw error;
    }
    // A route of 0.5.0 records no refusal, so the wait counts from when the payout last became due.
    let [, due] = await this.#view<[Address, bigint]>(wallet, 'delayed', id);
    const { address } = this.holder;
    const abi = this.#deployment.abi.route ?? [];
    for (const { filter } of [
      events(address, abi, 'PayoutConfirmed', { id }),
      events(address, abi, 'Paused', { chain: BigInt(this.#terms.source) }),
    ]) {
      const logs = await wallet
        .ask<{ blockNumber: Hex }[]>('eth_getLogs', { ...filter, fromBlock: '0x0' })
        .catch(withoutLogs);
      const last = logs.at(-1);
      const time = last ? await timeOf(wallet, last.blockNumber) : 0n;
      if (time > due) due = time;
    }
    return due > 0n ? due + REFUSAL_SECONDS : withoutLogs();
  }

  /** @param again whether an earlier rejection may be sent again */
  async reject(wallet: WalletChain, again: boolean): Promise<Call> {
    const [state] = await this.#record(wallet);
    if (state === REJECTED && !again) {
      const remedy = 'Wait for it. Request it again only if that request has failed, or its refund was cancelled.';
      throw new MallardError('refused', 'A refund has already been requested.', remedy, {
        contractError: 'AlreadyRejected',
      });
    }
    const fee = await this.#view<bigint>(wallet, 'quoteRejection', BigInt(this.#terms.source));
    return rejectCall(this.#deployment, this.holder.address, this.#terms, fee + (fee * FEE_MARGIN) / 100n);
  }

  /** Turns the token's or the payee's refusal of a release into an error that says how to go on. */
  explainRelease(error: MallardError): MallardError {
    const { kind, contractError, data } = error;
    if (kind !== 'refused' || NOT_DUE.includes(contractError ?? '')) return error;
    const details = { ...(contractError && { contractError }), ...(data && { data }), cause: error };
    if (this.isRefund) {
      const remedy = 'It stays claimable. Ask the token’s issuer, then release it again.';
      return new MallardError('refused', `The refund cannot be paid now. ${error.message}`, remedy, details);
    }
    const remedy =
      'Try again later, or cancel the payout and request a refund. Its recipient can cancel now, and others after seven days.';
    return new MallardError('payout-refused', `The payout cannot be paid now. ${error.message}`, remedy, details);
  }

  async #payoutId(wallet: WalletChain): Promise<bigint> {
    const [state, id] = await this.#record(wallet);
    if (id !== 0n) return id;
    const [text, remedy] = [PAID, REFUNDED].includes(state)
      ? ['This has been paid out already.', 'Check the owner’s balance.']
      : ['The route holds no payout for this transfer.', 'If it has failed or was cancelled, request a refund.'];
    throw new MallardError('refused', text, remedy, { contractError: 'NotDelayed' });
  }

  #record(wallet: WalletChain): Promise<[state: number, payout: bigint]> {
    return this.#view(wallet, 'records', transferId(this.#terms));
  }

  async #view<T>(wallet: WalletChain, functionName: string, ...args: unknown[]): Promise<T> {
    const call = { abi: [...REFUSAL_ABI, ...(this.#deployment.abi.route ?? [])], functionName };
    const to: Address = this.holder.address;
    const data = await wallet.ask<`0x${string}`>(
      'eth_call',
      { to, data: encodeFunctionData({ ...call, args }) },
      'latest',
    );
    return decodeFunctionResult({ ...call, data }) as T;
  }
}

/** For a refused payout that still waits, because only its recipient may cancel it before the given second. */
export function notCancellable(seconds: bigint, isJustRecorded: boolean): MallardError {
  const cancellableAt = new Date(Number(seconds) * 1000);
  return new MallardError(
    'payout-refused',
    `${isJustRecorded ? 'The refusal is recorded, but the' : 'The'} payout still waits, and is neither paid nor cancelled.`,
    `Its recipient can cancel it now. From ${cancellableAt.toUTCString()} on, you can cancel it and request a refund.`,
    { contractError: 'NotCancellable', cancellableAt },
  );
}

function withoutLogs(cause?: unknown): never {
  const text = 'The wallet’s RPC does not show for how long this payout has been due. Nothing was sent.';
  throw new MallardError('chain-away', text, 'Use `mallard claim`, or ask the recipient to cancel it.', { cause });
}

async function timeOf(wallet: WalletChain, block: Hex | 'latest'): Promise<bigint> {
  return BigInt((await wallet.ask<{ timestamp: Hex }>('eth_getBlockByNumber', block, false)).timestamp);
}
