import { type Address, type Hex, isHash, numberToHex, pad } from 'viem';
import type { Call, Log } from './calls.js';
import { MallardError, unknownOutcome } from './errors.js';
import { isSame } from './input.js';
import { sleep } from './message.js';
import { type Ask, LOG_BLOCKS_MAX, NonceSearch, type Transaction } from './replacement.js';

const POLL_MILLIS = 400;
/** Polls that may show the call as ended without showing how. Counted, not timed: a suspended page must not use them up. */
const DOUBTFUL_POLLS_MAX = 64;
/** How many blocks the next search repeats: the RPC may lag, or the chain reorg. */
const LOG_BLOCKS_AGAIN = 16n;
const CLAIMED_MAX = 1_000;

/** ERC-4337's EntryPoints 0.6 to 0.9. Any other contract could log a user operation's hash. */
const ENTRY_POINTS = [
  '0x5ff137d4b0fdcd49dca30c7cf57e578a026d2789',
  '0x0000000071727de22e5e9d8baf0edac6f37da032',
  '0x4337084d9e255ff0702461cf8895ce9e3b5ff108',
  '0x433709009b8330fda32311df1c2afa402ed8d009',
];
/** `UserOperationEvent(bytes32,address,address,uint256,bool,uint256,uint256)` */
const USER_OPERATION = '0x49628fd1471006c1482da88028e9ce4dbb080b815c9b0344d39e5a8e6ec1419f';
/** Safe's `ExecutionSuccess(bytes32,uint256)` and `ExecutionFailure(bytes32,uint256)`. */
const SAFE_EXECUTIONS = [
  '0x442e715f626346e8c54381002da614f62bee8d27386535b2521ec8540898556e',
  '0x23428b18acfb3ea64b08dc0c1d296ea9c09702c09083ca5272e64d115b687d23',
];
const DELEGATION = '0xef0100';

/** Effects that earlier calls were matched with, so that two equal calls get two messages. */
const claimed = new Set<string>();

/** The wallet's connection to one chain. Throws only `MallardError`. */
export interface Rpc {
  ask<T>(method: string, ...params: unknown[]): Promise<T>;
  isHere(): Promise<boolean>;
}

/** A call that is in a block. */
export interface Mined {
  /** The chain's transaction, whatever the wallet returned. */
  transaction: Hex;
  /** As the call's `effect` names it. */
  name?: string | undefined;
}

interface Receipt {
  status: Hex;
  transactionHash: Hex;
  from?: Address;
  to?: Address | null;
  logs: Log[];
  logsBloom?: Hex;
}

/** A failed read. Whatever its text or code, it says nothing about a call that the wallet has accepted. */
class ReadFailure extends Error {}

/**
 * Follows a call into a block. The wallet's ID for it may be the hash of the account's own transaction, a relayer's
 * transaction, a Safe transaction or a user operation, an EIP-5792 batch, or opaque.
 *
 * Only a mined transaction proves that the call was not made. Missing data never does: the outcome is then `unknown`.
 */
export class PendingCall {
  readonly #rpc: Rpc;
  readonly #account: Address;
  readonly #call: Call;
  readonly #firstBlock: bigint;
  #nextBlock: bigint;
  #id = '';
  #hash = '';
  #known: Transaction | undefined;
  #isOwnTransaction = false;
  /** Why the current poll suggests that the call has ended, although its outcome was not found. */
  #doubt: string | undefined;
  #doubtfulPolls = 0;
  readonly #ask: Ask = (method, ...params) => read(this.#rpc.ask(method, ...params));

  /** @param newestBlock before the wallet was asked */
  constructor(rpc: Rpc, account: Address, call: Call, newestBlock: bigint) {
    [this.#rpc, this.#account, this.#call] = [rpc, account, call];
    this.#firstBlock = this.#nextBlock = newestBlock + 1n;
  }

  /** @param findElsewhere looks for a transaction without the wallet, which may have switched chains */
  async wait(id: string, isBatch: boolean, findElsewhere?: (hash: Hex) => Promise<Mined | undefined>): Promise<Mined> {
    this.#id = this.#hash = id;
    for (let round = 1; ; round++) {
      let mined = isBatch ? await patiently(this.#askBatch()) : undefined;
      const isHere = !mined && (await patiently(read(this.#rpc.isHere())));
      if (isHere && isHash(this.#hash)) mined = await patiently(this.#askTransaction());
      if (isHere && !this.#isOwnTransaction && round % 3 === 0) mined ??= await patiently(this.#searchLogs());
      if ((!isHere || this.#isOwnTransaction) && round % 5 === 0 && isHash(this.#hash))
        mined ??= await findElsewhere?.(this.#hash).catch(() => undefined);
      if (mined) return mined;
      if (this.#doubt && ++this.#doubtfulPolls > DOUBTFUL_POLLS_MAX) throw unknownOutcome(this.#doubt);
      this.#doubt = undefined;
      await sleep(POLL_MILLIS);
    }
  }

  /**
   * EIP-5792: 1xx is pending, 2xx confirmed, 4xx not included, 5xx reverted and 6xx partly reverted. Wallets differ in
   * their use of the failure codes, so the chain's receipt decides.
   */
  async #askBatch(): Promise<Mined | undefined> {
    type Batch = { status: number; receipts?: Receipt[] } | null;
    const batch = await this.#ask<Batch>('wallet_getCallsStatus', this.#id).catch(() => null);
    const status = Number(batch?.status);
    if (status >= 300) this.#doubt = 'The wallet reports that the transaction failed or was dropped.';
    const receipt = status >= 200 ? batch?.receipts?.at(-1) : undefined;
    if (!receipt) return undefined;
    this.#hash = receipt.transactionHash; // its logs may be incomplete: the chain's receipt decides then
    return status < 300 ? this.#match(receipt, true) : undefined;
  }

  async #askTransaction(): Promise<Mined | undefined> {
    const receipt = await this.#receiptOf(this.#hash);
    if (receipt) return this.#read(receipt);
    if (!this.#known) {
      const known = await this.#ask<Transaction | null>('eth_getTransactionByHash', this.#hash);
      if (!known) return undefined;
      // Safe's provider makes up a transaction from the Safe, whose nonce means nothing.
      this.#isOwnTransaction = isSame(known.from, this.#account) && !(await this.#isContract());
      this.#known = known;
    }
    return this.#isOwnTransaction ? this.#followNonce(this.#known) : undefined;
  }

  async #isContract(): Promise<boolean> {
    return isContractCode(await this.#ask<Hex>('eth_getCode', this.#account, 'latest'));
  }

  #receiptOf(hash: string | undefined): Promise<Receipt | null> {
    return this.#ask('eth_getTransactionReceipt', hash);
  }

  /** Of the transaction that is known to hold the call. */
  #read(receipt: Receipt): Mined | undefined {
    if (!isComplete(receipt)) {
      this.#doubt = `The wallet returns an incomplete receipt of transaction ${this.#hash}.`;
      return undefined;
    }
    if (Number(receipt.status) !== 1) {
      if (isSame(receipt.from ?? this.#account, this.#account)) throw failed();
      // The signed operation stays valid, and another relayer may have submitted it first.
      this.#doubt = 'The transaction that carried the call failed, but another one may carry it.';
      return undefined;
    }
    const mined = this.#match({ ...receipt, logs: this.#ownLogs(receipt.logs) }, true);
    const isDirect = isSame(receipt.from ?? '', this.#account) && isSame(receipt.to ?? '', this.#call.to);
    if (!mined && this.#call.effect && !isDirect) throw failed();
    return mined ?? { transaction: receipt.transactionHash };
  }

  #match({ logs = [], transactionHash }: Receipt, isCertain: boolean): Mined | undefined {
    // Safe's provider puts the Safe transaction's hash into the receipt, but not into its logs.
    const transaction = logs[0]?.transactionHash ?? transactionHash;
    const names = this.#call.effect?.find(logs, isCertain) ?? [];
    const name = names.find((one) => !claimed.has(`${transaction} ${one}`)) ?? (isCertain ? names[0] : undefined);
    if (!name) return undefined;
    claimed.add(`${transaction} ${name}`);
    if (claimed.size > CLAIMED_MAX) claimed.delete(claimed.values().next().value as string);
    return { transaction, name };
  }

  /** An EntryPoint or a Safe ends each operation with an event, so an operation's logs lie between two of them. */
  #ownLogs(logs: Log[]): Log[] {
    const end = logs.findIndex((log) => this.#endsOwnOperation(log));
    if (end < 0) return logs;
    const isOfSameKind = (log: Log) => this.#endsOperation(log) && isSame(log.address, logs[end]?.address ?? '');
    return logs.slice(logs.slice(0, end).findLastIndex(isOfSameKind) + 1, end);
  }

  #endsOperation({ address, topics: [event] }: Log): boolean {
    return event === USER_OPERATION
      ? ENTRY_POINTS.includes(address.toLowerCase())
      : SAFE_EXECUTIONS.includes(event) && isSame(address, this.#account);
  }

  /** Older Safes do not index the hash. */
  #endsOwnOperation(log: Log): boolean {
    return this.#endsOperation(log) && isSame(log.topics[1] ?? log.data.slice(0, 66), this.#id);
  }

  /** Looks for the end of the operation with the wallet's ID, and else for the call's effect. */
  async #searchLogs(): Promise<Mined | undefined> {
    const { effect } = this.#call;
    const newest = BigInt(await this.#ask<Hex>('eth_blockNumber'));
    if (!effect || newest < this.#nextBlock) return undefined;
    const last = newest < this.#nextBlock + LOG_BLOCKS_MAX ? newest : this.#nextBlock + LOG_BLOCKS_MAX - 1n;
    const range = { fromBlock: numberToHex(this.#nextBlock), toBlock: numberToHex(last) };
    const logsOf = (filter: object) => this.#ask<Log[]>('eth_getLogs', { ...filter, ...range });
    const sender = pad(this.#account).toLowerCase();
    const [effects, ...ends] = await Promise.all([
      logsOf(effect.filter),
      logsOf({ address: ENTRY_POINTS, topics: [USER_OPERATION, null, sender] }).catch(() => []),
      logsOf({ address: this.#account, topics: [SAFE_EXECUTIONS] }).catch(() => []),
    ]);
    const own = ends.flat().find((log) => this.#endsOwnOperation(log));
    for (const hash of new Set((own ? [own] : effects).map((log) => log.transactionHash))) {
      const receipt = await this.#receiptOf(hash);
      if (!receipt || !isComplete(receipt)) return undefined; // the range is searched again
      const mined = own ? this.#read(receipt) : this.#match(receipt, false);
      if (mined) return mined;
    }
    this.#nextBlock = last - LOG_BLOCKS_AGAIN > this.#firstBlock ? last - LOG_BLOCKS_AGAIN : this.#firstBlock;
    return undefined;
  }

  /** Once the nonce is used, finds the transaction that used it. The same call with a higher gas price is followed. */
  async #followNonce(sent: Transaction): Promise<Mined | undefined> {
    const search = new NonceSearch(this.#ask, sent);
    if (!(await search.isUsedAt('latest'))) return undefined;
    this.#doubt = `The nonce of transaction ${sent.hash} has been used, but the wallet does not show the result.`;
    // A search takes many requests, so it runs at polls 0, 1, 2, 4, 8 and so on.
    if (this.#doubtfulPolls & (this.#doubtfulPolls - 1)) return undefined;
    const first = this.#firstBlock > LOG_BLOCKS_AGAIN ? this.#firstBlock - LOG_BLOCKS_AGAIN : 0n;
    const other = await search.find(first, this.#call.effect);
    if (!other || !(await read(this.#rpc.isHere()))) return undefined;
    if (isSame(other.to ?? '', sent.to ?? '') && isSame(other.input, sent.input)) {
      this.#hash = other.hash;
      return undefined;
    }
    const cause = `Transaction ${other.hash} took the place of this one.`;
    if (other.input === '0x') {
      const remedy = 'If you did not cancel it in the wallet, try again.';
      throw new MallardError('replaced', `${cause} Nothing was sent over the bridge.`, remedy);
    }
    // The wallet may have wrapped the call in another one, as an EIP-7702 account does for a batch.
    const receipt = await this.#receiptOf(other.hash);
    if (!receipt || !isComplete(receipt)) return undefined;
    const mined = this.#match(receipt, false);
    if (mined) return mined;
    throw new MallardError('replaced', `${cause} It makes a different call.`, 'Look it up before you try again.');
  }
}

/** Whether an account's code is a contract's. An account with an EIP-7702 delegation still has its key. */
export function isContractCode(code: Hex): boolean {
  return code.length > 2 && !code.startsWith(DELEGATION);
}

/** A backend that is still indexing, or has pruned its logs, may leave out the status or the logs. */
function isComplete({ status, logs, logsBloom }: Receipt): boolean {
  if (status === undefined || status === null || !Array.isArray(logs)) return false;
  return logs.length > 0 || !/[1-9a-f]/i.test(logsBloom ?? '');
}

function read<T>(response: Promise<T>): Promise<T> {
  return response.catch((cause: unknown) => {
    throw new ReadFailure('a read failed', { cause });
  });
}

/** A wallet that loses its chain for a moment has not lost the transaction. */
function patiently<T>(answer: Promise<T>): Promise<T | undefined> {
  return answer.catch((error) => {
    if (error instanceof ReadFailure) return undefined;
    throw error;
  });
}

function failed(): MallardError {
  return new MallardError(
    'refused',
    'The transaction failed on its chain. Only its gas was paid.',
    'Try again: prices and limits may have changed meanwhile.',
  );
}
