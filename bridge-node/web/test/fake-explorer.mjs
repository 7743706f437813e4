// What the fake node says of messages beyond their state.
import { stringToHex } from 'viem';

const DAY_MILLIS = 86_400_000;

/** Any of the messages that name an account in a role. Each page holds one, as a bounded search may. */
export function searchOf(messages, query) {
  const [account, role, place] = [query.get('account'), query.get('role') ?? 'any', Number(query.get('before'))];
  const found = messages.filter((message) =>
    (role === 'any' ? ['sender', 'recipient'] : [role])
      .flatMap((key) => [message[key], message.transfer?.[key]])
      .some((one) => one?.toLowerCase() === account),
  );
  return { messages: found.slice(place, place + 1), ...(place + 1 < found.length && { next: `${place + 1}` }) };
}

/** @param known what only the chains know, such as who has really sent its transfer */
export function detailsOf({ transfer, deliveryTransaction, isRetryable, stages }, known) {
  const untilMillis = stages[0].millis + 30 * DAY_MILLIS;
  return {
    payload: transfer ? `0x${'00'.repeat(100)}` : stringToHex('hello'),
    gasLimit: transfer ? 150_000 : 50_000,
    flags: transfer ? 1 : 16,
    deadline: 0,
    fee: '21000000000000',
    ...(transfer && { transferSender: transfer.sender }),
    source: { gasUsed: 91_204, gasFee: '91204000000000', messages: 1 },
    ...(deliveryTransaction && { delivery: { gasUsed: 187_530, gasFee: '187530000000000', messages: 3 } }),
    ...(isRetryable && { retry: { untilAt: new Date(untilMillis).toISOString(), untilMillis } }),
    ...known,
  };
}

/** Returns a page of /v1/messages. */
export function listOf(messages, query) {
  const allows = (key, ...values) => !query.has(key) || values.includes(query.get(key));
  const found = messages.filter(
    ({ sourceTransaction, stream, state, outcome }) =>
      allows('tx', sourceTransaction) && allows('stream', stream) && allows('state', state, outcome !== 'executed' && outcome),
  );
  const start = Number(query.get('before'));
  const end = start + Number(query.get('limit') ?? 50);
  return { messages: found.slice(start, end), ...(end < found.length && { next: `${end}` }) };
}

/** Removes the stages and delays that a real node of `chain` knows only after a client has read the message by ID. */
export function localViewOf(message, chain) {
  if (!message.outcome) return message;
  const isSource = message.stream.startsWith(`${chain}-`);
  const stages = message.stages.filter(({ stage }) => (isSource ? stage !== 'executed' : ['crossed', 'executed'].includes(stage)));
  const waits = message.transfer?.waits?.chain === chain ? message.transfer.waits : undefined;
  const state = isSource ? stages.at(-1).stage : waits ? 'delayed' : message.outcome;
  return {
    ...message,
    state,
    stages,
    isFinal: !waits && Date.now() - stages.at(-1).millis > DAY_MILLIS,
    outcome: state === 'quacked' ? undefined : message.outcome,
    transfer: message.transfer && { ...message.transfer, waits },
    ...(isSource && { deliveryTransaction: undefined }),
  };
}

/** Adds the `status` that follows from a message's other fields, unless the scenario has set one. */
export function summarize(message) {
  if (message.status) return message;
  const status = statusFrom(message);
  if (status !== 'unknown') return { ...message, status };
  const unknown = message.isFinal
    ? { reason: 'remote', detail: 'the other chain’s nodes do not report the message’s status' }
    : { reason: 'not-read', detail: 'the node is asking the other chain’s nodes about the message' };
  return { ...message, status, isFinal: false, unknown };
}

function statusFrom({ outcome, transfer, isFinal, isRetryable, untakenAnswer, stages }) {
  const has = (wanted) => stages.some(({ stage }) => stage === wanted);
  if (!outcome) return isFinal ? 'unknown' : 'pending';
  if (transfer?.waits) return outcome === 'executed' ? 'payout-delayed' : 'refund-delayed';
  // A receipt reports neither a delayed payout nor a retry; only the destination does.
  if (outcome === 'executed') return transfer && !has('executed') ? 'unknown' : 'delivered';
  if (!transfer) return isRetryable && !has('executed') ? 'unknown' : outcome;
  if (transfer.wasDelayed) return 'refunded';
  if (untakenAnswer) return 'refund-needs-retry';
  if (has('receipt')) return 'refunded';
  return isFinal ? 'unknown' : 'refund-pending';
}
