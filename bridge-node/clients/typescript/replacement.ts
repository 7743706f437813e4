import { type Address, type Hex, numberToHex } from 'viem';
import type { Effect, Log } from './calls.js';
import { isSame } from './input.js';

/** Blocks of one log query. */
export const LOG_BLOCKS_MAX = 500n;
const LOG_QUERIES_MAX = 200n;
/** Blocks that are read whole at each end of the range. */
const SCANNED_BLOCKS = 50n;

export type Ask = <T>(method: string, ...params: unknown[]) => Promise<T>;

export interface Transaction {
  hash: Hex;
  from: Address;
  to: Address | null;
  input: Hex;
  nonce: Hex;
  chainId?: Hex | null;
}

/**
 * Finds the mined transaction that has the sender and nonce of a sent one. An RPC may lag, or lack old state, logs or
 * blocks, so three methods are tried. If all three find nothing, that proves nothing.
 */
export class NonceSearch {
  readonly #ask: Ask;
  readonly #sent: Transaction;

  constructor(ask: Ask, sent: Transaction) {
    [this.#ask, this.#sent] = [ask, sent];
  }

  /** Whether the account had used the nonce at a block. */
  async isUsedAt(block: Hex | 'latest'): Promise<boolean> {
    return Number(await this.#ask('eth_getTransactionCount', this.#sent.from, block)) > Number(this.#sent.nonce);
  }

  /** @param firstBlock the first block that can contain the transaction */
  async find(firstBlock: bigint, effect: Effect | undefined): Promise<Transaction | undefined> {
    const last = BigInt(await this.#ask<Hex>('eth_blockNumber'));
    const first = firstBlock < last ? firstBlock : last;
    return (
      (await this.#byState(first, last)) ??
      (effect && (await this.#byLogs(first, last, effect).catch(() => undefined))) ??
      (await this.#byBlocks(first, last))
    );
  }

  /** Bisects on the account's nonce. A failed read moves the search forward, because nodes prune the older state. */
  async #byState(first: bigint, last: bigint): Promise<Transaction | undefined> {
    let [low, high] = [first, last];
    while (low < high) {
      const middle = (low + high) / 2n;
      if (await this.isUsedAt(numberToHex(middle)).catch(() => false)) high = middle;
      else low = middle + 1n;
    }
    return this.#inBlock(low);
  }

  async #byLogs(first: bigint, last: bigint, { filter }: Effect): Promise<Transaction | undefined> {
    for (let from = first; from <= last && from < first + LOG_QUERIES_MAX * LOG_BLOCKS_MAX; from += LOG_BLOCKS_MAX) {
      const to = last < from + LOG_BLOCKS_MAX ? last : from + LOG_BLOCKS_MAX - 1n;
      const range = { fromBlock: numberToHex(from), toBlock: numberToHex(to) };
      const logs = await this.#ask<Log[]>('eth_getLogs', { ...filter, ...range });
      for (const hash of new Set(logs.map((log) => log.transactionHash))) {
        const candidate = await this.#ask<Transaction | null>('eth_getTransactionByHash', hash);
        if (candidate && this.#hasSameNonce(candidate)) return candidate;
      }
    }
    return undefined;
  }

  /** Most replacements are mined soon after the original was sent, or just before the search. */
  async #byBlocks(first: bigint, last: bigint): Promise<Transaction | undefined> {
    const numbers = new Set<bigint>();
    for (let i = 0n; i < SCANNED_BLOCKS && first + i <= last; i++) numbers.add(last - i).add(first + i);
    for (const number of numbers) {
      const found = await this.#inBlock(number);
      if (found) return found;
    }
    return undefined;
  }

  async #inBlock(number: bigint): Promise<Transaction | undefined> {
    type Block = { transactions?: Transaction[] } | null;
    const block = await this.#ask<Block>('eth_getBlockByNumber', numberToHex(number), true).catch(() => null);
    return block?.transactions?.find((one) => this.#hasSameNonce(one));
  }

  /** The wallet may switch to another chain during a search, where the account has used the same nonce. */
  #hasSameNonce({ from, nonce, chainId }: Transaction): boolean {
    const sent = this.#sent;
    const isOtherChain = !!chainId && !!sent.chainId && Number(chainId) !== Number(sent.chainId);
    return !isOtherChain && Number(nonce) === Number(sent.nonce) && isSame(from, sent.from);
  }
}
