import type { Message, Unknown } from './types.js';

export const UNLISTED: Unknown = { reason: 'remote', detail: 'the node that has the message does not list its token route' };

const ROUTE_TRANSFER_BYTES = 100;

/** Whether a message may be the transfer of a token route that the node does not list. */
export function mayBeRouteTransfer({ transfer, payloadBytes }: Message): boolean {
  return !transfer && payloadBytes === ROUTE_TRANSFER_BYTES;
}

/** Whether waiting for the node does not help. This includes reasons that a later release adds. */
export function isLasting(unknown: Unknown | undefined): boolean {
  return !!unknown && unknown.reason !== 'not-read';
}

/** Whether a gap keeps the node from reporting more. Without only the receipt, it still sees a release or a retry. */
export function isStuck({ status, unknown, isRetryable }: Message): boolean {
  return isLasting(unknown) && (status === 'unknown' || !(status === 'payout-delayed' || isRetryable));
}

/** Whether a route's transfer has ended without a payout, and no refund is known. Only a rejection refunds it. */
export function needsRejection({ transfer, status = 'unknown' }: Message): boolean {
  if (!transfer?.route || transfer.claim || transfer.waits) return false;
  return ['failed', 'expired', 'cancelled'].includes(status);
}

/** Withdraws the final status of a route's transfer that a node takes for a plain message: it sees no payout or refund. */
export function withUnseenPayout(message: Message): Message {
  if (!['delivered', 'failed', 'expired'].includes(message.status ?? '')) return message;
  return { ...message, status: 'unknown', isFinal: false, awaitsOnlyReceipt: false, unknown: UNLISTED };
}
