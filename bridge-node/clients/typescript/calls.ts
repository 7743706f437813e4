import {
  type Abi,
  type Address,
  encodeEventTopics,
  encodeFunctionData,
  erc20Abi,
  type Hex,
  parseAbi,
  parseEventLogs,
} from 'viem';
import { type CheckedMessage, type CheckedTransfer, isSame } from './input.js';
import type { Chain, Deployment } from './types.js';

/** `RETRY_GAS` of the Inbox, which refuses a retry with less, and the gas to get that far. */
const RETRY_GAS = 2_200_000n;
/** For each byte of calldata. */
const BYTE_GAS = 16n;

export interface Log {
  address: Address;
  topics: [Hex, ...Hex[]];
  data: Hex;
  transactionHash?: Hex;
}

export interface Call {
  to: Address;
  data: Hex;
  value?: bigint;
  /** The gas that the contract demands in any case. Without it, the wallet chooses the gas limit. */
  gasMin?: bigint;
  /** Whether the account must be the transaction's origin, which rules out a batch. */
  needsEoa?: true;
  /** May be left out if only an externally owned account can make the call. */
  effect?: Effect;
}

/** The event that proves a call's success. A smart account's transaction can succeed although its call failed. */
export interface Effect {
  /** For `eth_getLogs`. */
  filter: { address: Address; topics: unknown[] };
  /**
   * Names each matching event among a transaction's logs; for a message, by its ID.
   *
   * @param isCertain whether the call is known to be in that transaction
   */
  find(logs: Log[], isCertain: boolean): string[];
}

/** The Outbox's `Sent` event; the Inbox takes it as an entry. */
export interface Entry {
  index: bigint;
  sender: Address;
  recipient: Address;
  gasLimit: number;
  flags: number;
  deadline: bigint;
  fee: bigint;
  payload: Hex;
}

/** One kind of event of one contract, restricted by indexed arguments. */
export function events<T>(address: Address, abi: Abi, eventName: string, args: Record<string, unknown>) {
  const topics = encodeEventTopics({ abi, eventName, args }) as (Hex | null)[];
  const fits = (log: Log) =>
    isSame(log.address, address) && topics.every((topic, i) => !topic || isSame(topic, log.topics[i] ?? ''));
  return {
    filter: { address, topics },
    in: (logs: Log[]) =>
      parseEventLogs({ abi, eventName, logs: logs.filter(fits) as never[] }).map(
        (log) => (log as unknown as { args: T }).args,
      ),
  };
}

export function approveCall(spender: Address, account: Address, token: Address, amount: bigint): Call {
  const approvals = events<{ value: bigint }>(token, erc20Abi, 'Approval', { owner: account, spender });
  return {
    to: token,
    data: encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [spender, amount] }),
    effect: {
      filter: approvals.filter,
      find: (logs) => approvals.in(logs).flatMap(({ value }) => (value === amount ? [`${token}:${value}`] : [])),
    },
  };
}

export function transferCall(
  { abi }: Deployment,
  chain: Chain,
  account: Address,
  transfer: CheckedTransfer,
  value: bigint,
): Call {
  // The bridge refuses a smart account's transfer that names no refund address.
  const { token, to, amount, deadline, callGas, callData, recipient = account, refundTo = account } = transfer;
  type Sent = { index: bigint; token: Address; recipient: Address; amount: bigint };
  const sent = events<Sent>(chain.bridge, abi.bridge, 'TransferSent', { destination: BigInt(to), sender: account });
  const debits = events<{ value: bigint }>(token, erc20Abi, 'Transfer', { from: account });
  const find = (logs: Log[], isCertain: boolean) => {
    const alike = sent.in(logs).filter((one) => isSame(one.token, token) && isSame(one.recipient, recipient));
    const exact = alike.filter((one) => one.amount === amount);
    // A token with a transfer fee gives the bridge less than it takes from the account.
    const isDebited = debits.in(logs).reduce((sum, debit) => sum + debit.value, 0n) === amount;
    const found = exact.length === 0 && (isCertain || isDebited) ? alike : exact;
    return found.map(({ index }) => `${chain.id}-${to}-${index}`);
  };
  const args = [token, BigInt(to), recipient, amount, deadline, callGas, callData, refundTo];
  const data = encodeFunctionData({ abi: abi.bridge, functionName: 'send', args });
  return { to: chain.bridge, data, value, effect: { filter: sent.filter, find } };
}

export function messageCall(
  { abi }: Deployment,
  chain: Chain,
  account: Address,
  { to, recipient, gas, flags, deadline, payload }: CheckedMessage,
  value: bigint,
): Call {
  const sent = events<Entry>(chain.outbox, abi.outbox, 'Sent', { destination: BigInt(to), sender: account });
  const find = (logs: Log[]) =>
    sent
      .in(logs)
      .filter((one) => isSame(one.recipient, recipient) && one.payload === payload && one.gasLimit === gas)
      .map(({ index }) => `${chain.id}-${to}-${index}`);
  const args = [BigInt(to), recipient, gas, flags, deadline, payload];
  const data = encodeFunctionData({ abi: abi.outbox, functionName: 'send', args });
  return { to: chain.outbox, data, value, effect: { filter: sent.filter, find } };
}

/** @param holder the TokenBridge or a token route */
export function releaseCall(abi: Abi, holder: Address, id: bigint): Call {
  const released = events(holder, abi, 'DelayedReleased', { id });
  return {
    to: holder,
    data: encodeFunctionData({ abi, functionName: 'release', args: [id] }),
    effect: { filter: released.filter, find: (logs) => released.in(logs).map(() => `${id}`) },
  };
}

export function retryCall({ abi }: Deployment, { inbox }: Chain, source: number, entry: Entry): Call {
  const data = encodeFunctionData({ abi: abi.inbox, functionName: 'retry', args: [BigInt(source), entry] });
  return withRetryGas(inbox, data);
}

export function gatewayRetryCall(gateway: Address, source: number, index: number, entryHash: Hex, payload: Hex): Call {
  const abi = parseAbi(['function retry(uint64 source, uint64 index, bytes32 entryHash, bytes envelope)']);
  return withRetryGas(gateway, encodeFunctionData({ abi, args: [BigInt(source), BigInt(index), entryHash, payload] }));
}

export function withRetryGas(to: Address, data: Hex): Call {
  return { to, data, needsEoa: true, gasMin: RETRY_GAS + (BYTE_GAS * BigInt(data.length - 2)) / 2n };
}

/** An entry among the logs of the transaction that sent it. */
export function entryIn({ abi }: Deployment, { outbox }: Chain, logs: Log[], destination: number, index: number) {
  const args = { destination: BigInt(destination), index: BigInt(index) };
  return events<Entry>(outbox, abi.outbox, 'Sent', args).in(logs)[0];
}

/**
 * The account that sent a transfer, from the logs of its transaction.
 *
 * @param route the token route that sent it, if the TokenBridge did not
 */
export function senderIn(
  { abi }: Deployment,
  { bridge }: Chain,
  route: Address | undefined,
  logs: Log[],
  destination: number,
  index: number,
) {
  const args = { destination: BigInt(destination), index: BigInt(index) };
  const [address, ownAbi = []] = route ? [route, abi.route] : [bridge, abi.bridge];
  return events<{ sender: Address }>(address, ownAbi, 'TransferSent', args).in(logs)[0]?.sender;
}
