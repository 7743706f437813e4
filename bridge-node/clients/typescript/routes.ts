// Finds the token routes and gas pools that a node lists. Any contract can copy their messages, so nothing else counts.
import { type Address, decodeAbiParameters, type Hex, parseAbiParameters } from 'viem';
import { MallardError } from './errors.js';
import { isSame } from './input.js';
import { endsOf } from './message.js';
import { mayBeRouteTransfer } from './status.js';
import type { Deployment, Message, RouteEnd, TokenRoute } from './types.js';

export { needsRejection } from './status.js';

const REJECTION_BYTES = 80;
const PURCHASE_BYTES = 128;

/** A route's contracts on the two chains of a transfer. */
export interface RoutePair {
  route: TokenRoute;
  source: RouteEnd;
  destination: RouteEnd;
}

export function endOn({ at }: TokenRoute, chainId: number): RouteEnd | undefined {
  return at.find(({ chain }) => chain === chainId);
}

export function findRoute({ routes = [] }: Deployment, chainId: number, address: string): TokenRoute | undefined {
  return routes.find((route) => isSame(endOn(route, chainId)?.address ?? 'none', address));
}

/** @param address the route's contract on the source */
export function findPair(deployment: Deployment, from: number, to: number, address: string): RoutePair | undefined {
  const route = findRoute(deployment, from, address);
  const [source, destination] = [from, to].map((id) => route && endOn(route, id));
  return route && destination && source?.destinations.includes(to) ? { route, source, destination } : undefined;
}

export function requirePair(deployment: Deployment, from: number, to: number, address: string): RoutePair {
  const pair = findPair(deployment, from, to, address);
  if (pair) return pair;
  throw new MallardError(
    'refused',
    `This node lists no token route ${address} from chain ${from} to chain ${to}.`,
    'Choose one of `deployment.routes`, or use a node that lists it.',
  );
}

/** Whether a listed route has sent this message to report a rejected transfer. */
export function isRejection(deployment: Deployment, message: Message): boolean {
  return message.payloadBytes === REJECTION_BYTES && isBetweenEnds(deployment, message);
}

/** Whether this is a listed route's transfer that a node reports as a plain message, because it does not list the route. */
export function isUnrecognizedTransfer(deployment: Deployment, message: Message): boolean {
  return mayBeRouteTransfer(message) && isBetweenEnds(deployment, message);
}

function isBetweenEnds(deployment: Deployment, message: Message): boolean {
  const pair = findPair(deployment, ...endsOf(message), message.sender);
  return !!pair && isSame(pair.destination.address, message.recipient);
}

/** Whether a pool is listed between two chains; without an address, whether any is. */
export function sellsGas({ gasPools = [] }: Deployment, from: number, to: number, pool?: string): boolean {
  return gasPools.some(
    ({ chain, address, destinations }) =>
      chain === from && isSame(address, pool ?? address) && destinations.includes(to),
  );
}

export function requirePool(deployment: Deployment, from: number, to: number, pool?: string): void {
  if (sellsGas(deployment, from, to, pool)) return;
  const text = `This node lists no gas pool ${pool ? `${pool} ` : ''}from chain ${from} to chain ${to}.`;
  throw new MallardError('refused', text, 'See `deployment.gasPools`, or fund the account in another way.');
}

/** Whether a listed gas pool has sent this message to pay a purchase. */
export function isPurchase(deployment: Deployment, message: Message): boolean {
  return message.payloadBytes === PURCHASE_BYTES && sellsGas(deployment, ...endsOf(message), message.sender);
}

/** Decodes a purchase's payload. The amount is in the destination's wei, and the price in the source's. */
export function purchaseIn(payload: Hex): { recipient: Address; amount: bigint; buyer: Address; price: bigint } {
  const types = parseAbiParameters('address, uint256, address, uint256');
  const [recipient, amount, buyer, price] = decodeAbiParameters(types, payload);
  return { recipient, amount, buyer, price };
}
