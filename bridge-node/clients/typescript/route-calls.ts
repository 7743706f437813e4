// Builds the calls of token routes and gas pools.
import { type Address, encodeFunctionData, encodePacked, type Hex, keccak256, parseAbi } from 'viem';
import { type Call, events, type Log, withRetryGas } from './calls.js';
import { type CheckedPurchase, type CheckedTransfer, isSame } from './input.js';
import type { Deployment } from './types.js';

export const REFUSAL_ABI = parseAbi([
  'function cancellableAt(uint256 id) view returns (uint256)',
  'event PayoutRefused(uint256 indexed id, uint256 cancellableAt)',
]);

/** The values that identify a route's transfer on both of its chains. The amount is in the source's unit. */
export interface Terms {
  source: number;
  destination: number;
  index: bigint;
  amount: bigint;
  refundTo: Address;
  recipient: Address;
}

/** Returns a transfer's key in a route's `records`, as `TokenRoute.transferId` does. */
export function transferId({ source, destination, index, amount, refundTo, recipient }: Terms): Hex {
  const types = ['uint64', 'uint64', 'uint64', 'uint256', 'address', 'address'] as const;
  return keccak256(encodePacked(types, [BigInt(source), BigInt(destination), index, amount, refundTo, recipient]));
}

export function routeTransferCall(
  { abi: { route: abi = [] } }: Deployment,
  route: Address,
  account: Address,
  { from, to, amount, deadline, recipient = account, refundTo = account }: CheckedTransfer,
  value: bigint,
): Call {
  type Sent = { index: bigint; recipient: Address; amount: bigint };
  const sent = events<Sent>(route, abi, 'TransferSent', { destination: BigInt(to), sender: account });
  const find = (logs: Log[]) =>
    sent
      .in(logs)
      .filter((one) => isSame(one.recipient, recipient) && one.amount === amount)
      .map(({ index }) => `${from}-${to}-${index}`);
  const data = encodeFunctionData({
    abi,
    functionName: 'send',
    args: [BigInt(to), recipient, amount, deadline, refundTo],
  });
  return { to: route, data, value, effect: { filter: sent.filter, find } };
}

/** The effect's name is the ID of the message that reports the rejection to the source. */
export function rejectCall(
  { abi: { route: abi = [] } }: Deployment,
  route: Address,
  terms: Terms,
  value: bigint,
): Call {
  const { source, destination, index, amount, refundTo, recipient } = terms;
  const indexed = { source: BigInt(source), index, transfer: transferId(terms) };
  const rejected = events<{ message: bigint }>(route, abi, 'TransferRejected', indexed);
  const find = (logs: Log[]) => rejected.in(logs).map(({ message }) => `${destination}-${source}-${message}`);
  const data = encodeFunctionData({
    abi,
    functionName: 'reject',
    args: [BigInt(source), index, amount, refundTo, recipient],
  });
  return { to: route, data, value, needsEoa: true, effect: { filter: rejected.filter, find } };
}

/**
 * The effect's name is `released`, `cancelled` or, for a recorded refusal, the second from which any EOA may cancel. The
 * route demands as much gas as the Inbox does for a retry.
 */
export function releaseOrCancelCall({ abi: { route: abi = [] } }: Deployment, route: Address, id: bigint): Call {
  const released = events(route, abi, 'DelayedReleased', { id });
  const cancelled = events(route, abi, 'DelayedCancelled', { id });
  // A node of 0.5.0 serves an ABI without this event.
  const refused = events<{ cancellableAt: bigint }>(route, REFUSAL_ABI, 'PayoutRefused', { id });
  const topics = [[released, cancelled, refused].map(({ filter }) => filter.topics[0]), released.filter.topics[1]];
  const find = (logs: Log[]) => [
    ...released.in(logs).map(() => 'released'),
    ...cancelled.in(logs).map(() => 'cancelled'),
    ...refused.in(logs).map(({ cancellableAt }) => `${cancellableAt}`),
  ];
  const data = encodeFunctionData({ abi, functionName: 'releaseOrCancel', args: [id] });
  return { ...withRetryGas(route, data), effect: { filter: { address: route, topics }, find } };
}

/** The offer's price is also the highest that the pool may charge. */
export function purchaseCall(
  { abi: { gasPool: abi = [] } }: Deployment,
  account: Address,
  { from, to, pool, amount, price, value, recipient = account }: CheckedPurchase,
): Call {
  type Bought = { index: bigint; recipient: Address; amount: bigint };
  const bought = events<Bought>(pool, abi, 'GasBought', { destination: BigInt(to), buyer: account });
  const find = (logs: Log[]) =>
    bought
      .in(logs)
      .filter((one) => isSame(one.recipient, recipient) && one.amount === amount)
      .map(({ index }) => `${from}-${to}-${index}`);
  const data = encodeFunctionData({ abi, functionName: 'buy', args: [BigInt(to), recipient, amount, price] });
  return { to: pool, data, value, effect: { filter: bought.filter, find } };
}
