import { type Address, type Hex, isHash, numberToHex, pad } from 'viem';
import type { Call, Log } from './calls.js';
import { MallardError } from './errors.js';
import { isSame } from './input.js';
import { sleep } from './message.js';

const POLL_MILLIS = 400;
/** How far back another transaction with the same nonce is looked for. */
const BLOCKS_BACK_MAX = 50n;
/** Blocks of one log query, and how many the next one repeats: the RPC may lag, or the chain reorg. */
const LOG_BLOCKS_MAX = 500n;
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
}

interface Transaction {
  hash: Hex;
  from: Address;
  to: Address | null;
  input: Hex;
  nonce: Hex;
}

/**
 * Follows a call into a block. The wallet's ID for it may be the hash of the account's own transaction, a relayer's
 * transaction, a Safe transaction or a user operation, an EIP-5792 batch, or opaque.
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
      const isHere = !mined && (await patiently(this.#rpc.isHere()));
      if (isHere && isHash(this.#hash)) mined = await patiently(this.#askTransaction());
      if (isHere && !this.#isOwnTransaction && round % 3 === 0) mined ??= await patiently(this.#searchLogs());
      if ((!isHere || this.#isOwnTransaction) && round % 5 === 0 && isHash(this.#hash))
        mined ??= await findElsewhere?.(this.#hash).catch(() => undefined);
      if (mined) return mined;
      await sleep(POLL_MILLIS);
    }
  }

  /** EIP-5792: 1xx is pending, 2xx confirmed, 4xx never included, 5xx and 6xx reverted. */
  async #askBatch(): Promise<Mined | undefined> {
    type Batch = { status: number; receipts?: Receipt[] } | null;
    const batch = await this.#rpc.ask<Batch>('wallet_getCallsStatus', this.#id).catch(() => null);
    const status = Number(batch?.status);
    if (status >= 500) throw failed();
    if (status >= 400) throw replaced('The wallet has dropped the transaction.');
    const receipt = status >= 200 ? batch?.receipts?.at(-1) : undefined;
    if (!receipt) return undefined;
    this.#hash = receipt.transactionHash; // its logs may be incomplete: the chain's receipt decides then
    return this.#match(receipt, true);
  }

  async #askTransaction(): Promise<Mined | undefined> {
    const receipt = await this.#receiptOf(this.#hash);
    if (receipt) return this.#read(receipt);
    if (!this.#known) {
      const known = await this.#rpc.ask<Transaction | null>('eth_getTransactionByHash', this.#hash);
      if (!known) return undefined;
      // Safe's provider makes up a transaction from the Safe, whose nonce means nothing.
      this.#isOwnTransaction = isSame(known.from, this.#account) && !(await this.#isContract());
      this.#known = known;
    }
    if (this.#isOwnTransaction) this.#hash = (await this.#findReplacement(this.#known)) ?? this.#hash;
    return undefined;
  }

  async #isContract(): Promise<boolean> {
    const code = await this.#rpc.ask<Hex>('eth_getCode', this.#account, 'latest');
    return code.length > 2 && !code.startsWith(DELEGATION);
  }

  #receiptOf(hash: string | undefined): Promise<Receipt | null> {
    return this.#rpc.ask('eth_getTransactionReceipt', hash);
  }

  /** Of the transaction that is known to hold the call. */
  #read(receipt: Receipt): Mined {
    if (Number(receipt.status) !== 1) throw failed();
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
    const newest = BigInt(await this.#rpc.ask<Hex>('eth_blockNumber'));
    if (!effect || newest < this.#nextBlock) return undefined;
    const last = newest < this.#nextBlock + LOG_BLOCKS_MAX ? newest : this.#nextBlock + LOG_BLOCKS_MAX - 1n;
    const range = { fromBlock: numberToHex(this.#nextBlock), toBlock: numberToHex(last) };
    const logsOf = (filter: object) => this.#rpc.ask<Log[]>('eth_getLogs', { ...filter, ...range });
    const sender = pad(this.#account).toLowerCase();
    const [effects, ...ends] = await Promise.all([
      logsOf(effect.filter),
      logsOf({ address: ENTRY_POINTS, topics: [USER_OPERATION, null, sender] }).catch(() => []),
      logsOf({ address: this.#account, topics: [SAFE_EXECUTIONS] }).catch(() => []),
    ]);
    const own = ends.flat().find((log) => this.#endsOwnOperation(log));
    for (const hash of new Set((own ? [own] : effects).map((log) => log.transactionHash))) {
      const receipt = await this.#receiptOf(hash);
      if (!receipt) return undefined; // the range is searched again
      const mined = own ? this.#read(receipt) : this.#match(receipt, false);
      if (mined) return mined;
    }
    this.#nextBlock = last - LOG_BLOCKS_AGAIN > this.#firstBlock ? last - LOG_BLOCKS_AGAIN : this.#firstBlock;
    return undefined;
  }

  /** The same call with a higher gas price is followed. */
  async #findReplacement({ from, to, input, nonce }: Transaction): Promise<Hex | undefined> {
    if (Number(await this.#rpc.ask('eth_getTransactionCount', from, 'latest')) <= Number(nonce)) return undefined;
    if (await this.#receiptOf(this.#hash)) return undefined;
    const newest = BigInt(await this.#rpc.ask<Hex>('eth_blockNumber'));
    for (let number = newest; number >= 0n && number > newest - BLOCKS_BACK_MAX; number--) {
      type Block = { transactions: Transaction[] } | null;
      const block = await this.#rpc.ask<Block>('eth_getBlockByNumber', numberToHex(number), true);
      const other = block?.transactions.find((one) => one.nonce === nonce && isSame(one.from, from));
      if (!other) continue;
      if (other.to === to && other.input === input) return other.hash;
      break;
    }
    throw replaced('Another transaction took the place of this one.');
  }
}

/** A wallet that loses its chain for a moment has not lost the transaction. */
function patiently<T>(answer: Promise<T>): Promise<T | undefined> {
  return answer.catch((error) => {
    if (error instanceof MallardError && ['chain-away', 'no-wallet'].includes(error.kind)) return undefined;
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

function replaced(cause: string): MallardError {
  const remedy = 'If you did not cancel it in the wallet, try again.';
  return new MallardError('replaced', `${cause} Nothing was sent over the bridge.`, remedy);
}
