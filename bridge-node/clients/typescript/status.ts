import type { Message, MessageStatus, Stage, Unknown } from './types.js';

const ASKED: Unknown = { reason: 'not-read', detail: 'the node is asking the other chain’s nodes about the message' };
const SILENT: Unknown = { reason: 'remote', detail: 'the other chain’s nodes do not report the message’s status' };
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

/** Adds `status` and `unknown` to a message from a node up to release 0.3.0, which sends neither. */
export function withStatus(message: Message): Message {
  if (message.status) return message;
  const status = deriveStatus(message);
  if (status !== 'unknown') return { ...message, status };
  return { ...message, status, isFinal: false, unknown: message.isFinal ? SILENT : ASKED };
}

/** Withdraws the final status of a route's transfer that a node takes for a plain message: it sees no payout or refund. */
export function withUnseenPayout(message: Message): Message {
  if (!['delivered', 'failed', 'expired'].includes(message.status ?? '')) return message;
  return { ...message, status: 'unknown', isFinal: false, awaitsOnlyReceipt: false, unknown: UNLISTED };
}

function deriveStatus(message: Message): MessageStatus {
  const { outcome, transfer, isFinal } = message;
  const has = (wanted: Stage['stage']) => message.stages.some(({ stage }) => stage === wanted);
  // These nodes call a message final when they stop waiting for the other chain's nodes.
  if (!outcome) return isFinal ? 'unknown' : 'pending';
  if (transfer?.waits) return outcome === 'executed' ? 'payout-delayed' : 'refund-delayed';
  if (transfer && message.error?.name === 'Cancelled') return 'cancelled';
  // A receipt reports neither a delayed payout nor a retry; only the destination does.
  if (outcome === 'executed') return transfer && !has('executed') ? 'unknown' : 'delivered';
  if (transfer?.wasDelayed) return 'refunded';
  if (!transfer || message.isReportedByClaim) return message.isRetryable && !has('executed') ? 'unknown' : outcome;
  if (message.untakenAnswer) return 'refund-needs-retry';
  if (has('receipt')) return 'refunded';
  return isFinal ? 'unknown' : 'refund-pending';
}
