import { MallardError } from './errors.js';
import { isEvm } from './families.js';
import { type CheckedTransfer, isSame, readAddress, readAlgorandAddress } from './input.js';
import { requirePair } from './routes.js';
import { findToken, type ListedToken, roundDown, routeToken, smallestAmount } from './tokens.js';
import type { Deployment, Quote } from './types.js';

/** The least call gas with which the EVM TokenBridge passes on `data`. */
const CALL_GAS_MIN = 20_000;

/** Returns a transfer's token. A route must be listed and carry that token, whereas a quote decides for the TokenBridge. */
export function checkToken(deployment: Deployment, { from, to, token, route }: CheckedTransfer): ListedToken | undefined {
  if (!route) return findToken(deployment, from, token);
  const pair = requirePair(deployment, from, to, route);
  if (isSame(pair.source.token, token)) return routeToken(pair.route, from);
  throw new MallardError('refused', `The route carries ${pair.source.token}, not ${token}.`, 'Check `token` and `route`.');
}

/**
 * Checks that the recipient belongs to the destination's family, and rounds the amount down to the destination's
 * decimals. Towards Algorand, the call data carries the recipient's 32 bytes.
 */
export function fitToDestination(deployment: Deployment, transfer: CheckedTransfer): CheckedTransfer {
  const { from, to, route, recipientText } = transfer;
  const amount = roundDown(transfer.amount, smallestAmount(checkToken(deployment, transfer), from, to));
  const hasCall = transfer.callGas !== 0 || transfer.callData !== '0x';
  if (route && hasCall) throw new MallardError('refused', 'A token route cannot call its recipient.', 'Leave out `call`.');
  if (isEvm(deployment.chains.find(({ id }) => id === to))) {
    if (recipientText !== undefined) readAddress('recipient', recipientText);
    return route ? { ...transfer, amount } : transfer;
  }
  if (hasCall) throw new MallardError('refused', 'A transfer to Algorand cannot have a call.', 'Leave out `call`.');
  const { publicKey } = readAlgorandAddress('recipient', recipientText);
  return { ...transfer, amount, callGas: CALL_GAS_MIN, callData: publicKey };
}

/** Refuses a quote that rounds otherwise than the client. The field `amount` is optional. */
export function checkAmount(quote: Quote, amount: bigint): void {
  if (BigInt(quote.amount ?? amount) === amount) return;
  throw new MallardError(
    'node-refused',
    `The node quotes an amount of ${quote.amount}, but the token’s decimals give ${amount}.`,
    'Connect again to load the current tokens, or use another node.',
  );
}
