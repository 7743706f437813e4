import type { Deployment, Message, Stage } from '../client/index.js';
import { clock, endsOf, nameOf, sentence } from './format.js';

type Waits = NonNullable<NonNullable<Message['transfer']>['waits']>;

export type Mood = 'busy' | 'good' | 'waits' | 'bad';

/** A message with what the ERC-7786 gateway has done: it stores the failure, or the outcome has not been read. */
export type Shown = Message & { gateway?: 'stored' | 'unknown' };

/** A message for people: where it is, and what that means. */
export interface Story {
  mood: Mood;
  headline: string;
  text: string;
  steps: Step[];
}

export interface Step {
  label: string;
  state: 'done' | 'now' | 'ahead' | 'bad' | 'waits';
  millis?: number | undefined;
}

/** The states by which the explorer filters. */
export const CATEGORIES = { pending: 'Pending', delayed: 'Delayed', arrived: 'Arrived', failed: 'Failed or refunded' };

export type Category = keyof typeof CATEGORIES;

/** Returns the time of the first of these stages that the message has reached. */
export function timeOf({ stages }: Message, ...names: Stage['stage'][]): number | undefined {
  return stages.find(({ stage }) => names.includes(stage))?.millis;
}

/**
 * Whether only a receipt reports the transfer's success. A receipt says "executed" for a delayed payout too; a source
 * node learns of the delay from the destination's nodes, together with the `executed` stage.
 */
export function isPayoutUnconfirmed(message: Message): boolean {
  const { transfer, state, outcome } = message;
  return !!transfer && state === 'receipt' && outcome === 'executed' && timeOf(message, 'executed') === undefined;
}

/** Returns how the message ended. A transfer counts as executed only once it is known to have been paid out. */
export function outcomeOf(message: Message): 'executed' | 'failed' | 'expired' | undefined {
  const { state, outcome, transfer } = message;
  const known = state === 'executed' || state === 'failed' || state === 'expired' ? state : outcome;
  return known === 'executed' && (transfer?.waits || isPayoutUnconfirmed(message)) ? undefined : known;
}

/** Whether a failed transfer's refund has not been reported. A destination node learns of it from the source's nodes. */
export function isRefundUnconfirmed(message: Message): boolean {
  const { transfer, outcome } = message;
  return !!transfer && (outcome === 'failed' || outcome === 'expired') && timeOf(message, 'receipt') === undefined;
}

export function categoryOf(message: Shown): Category {
  if (message.transfer?.waits || message.untakenAnswer) return 'delayed';
  const outcome = outcomeOf(message);
  if (!outcome || message.gateway === 'unknown') return 'pending';
  return outcome === 'executed' ? 'arrived' : 'failed';
}

export function storyOf(deployment: Deployment, message: Shown): Story {
  const { transfer, state, wantsReceipt, untakenAnswer, error } = message;
  const outcome = outcomeOf(message);
  const isBad = outcome === 'failed' || outcome === 'expired';
  const at = (...names: Stage['stage'][]) => timeOf(message, ...names);
  // No stage records when a delayed payout was released.
  const paidAt = (stage: Stage['stage']) => (transfer?.wasDelayed ? undefined : at(stage));
  const isDelivered = transfer?.waits || isPayoutUnconfirmed(message);
  const reached = message.gateway === 'unknown' ? 3 : outcome ? 4 : isDelivered ? 3 : state === 'sent' ? 1 : 2;
  const ending = reached === 4 && outcome && { executed: 'Arrived', failed: 'Failed', expired: 'Expired' }[outcome];
  const steps: Step[] = [
    { label: 'Sent', millis: at('sent') },
    { label: 'Finalized', millis: at('finalized', 'certified') },
    { label: reached > 2 ? 'Relayed' : 'Relaying', millis: at('crossed', 'held', 'quacked') },
    ending ? { label: ending, millis: isBad ? at('executed') : paidAt('executed') } : { label: transfer ? 'Payout' : 'Execution' },
  ].map((step, i) => ({ ...step, state: i < reached ? 'done' : i === reached ? 'now' : 'ahead' }));
  const last = steps[3] as Step;
  if (isBad) last.state = 'bad';
  else if (transfer?.waits) last.state = 'waits';
  if (isBad && (transfer || wantsReceipt) && error?.name !== 'Cancelled' && !message.isReportedByClaim) {
    const isHeldUp = transfer?.waits || untakenAnswer;
    const isDone = at('receipt') && !isHeldUp;
    const [open, done] = transfer ? ['Refund', 'Refunded'] : ['Notification', 'Sender notified'];
    const label = isDone ? done : open;
    steps.push({ label, state: isHeldUp ? 'waits' : isDone ? 'done' : 'now', millis: paidAt('receipt') });
  }
  return { steps, ...tell(deployment, message, outcome, !!at('receipt')) };
}

function tell(
  deployment: Deployment,
  message: Shown,
  outcome: ReturnType<typeof outcomeOf>,
  isReported: boolean,
): Omit<Story, 'steps'> {
  const { transfer, state, untakenAnswer, error } = message;
  const [source, destination] = endsOf(message).map((id) => nameOf(deployment, id)) as [string, string];
  const isBad = outcome === 'failed' || outcome === 'expired';
  const why = outcome === 'expired' ? 'It was delivered after its deadline.' : isBad ? reasonOf(message) : '';
  if (error?.name === 'Cancelled') return { mood: 'bad', headline: 'Payout cancelled', text: reasonOf(message) };
  if (message.gateway === 'stored') return { mood: 'bad', headline: 'Failed in the gateway', text: why };
  if (message.gateway === 'unknown') {
    const text = `The ERC-7786 gateway on ${destination} has it. Whether its application ran is not known yet.`;
    return { mood: 'waits', headline: 'At the gateway', text };
  }
  if (transfer?.waits) return tellWaiting(transfer.waits, isBad ? source : destination, why);
  if (isPayoutUnconfirmed(message)) {
    const text = `${destination} has accepted the transfer. Its nodes have not confirmed whether it was paid out or delayed.`;
    if (message.isFinal) return { mood: 'waits', headline: 'Payout unconfirmed', text: `${text} Check the recipient’s balance.` };
    return { mood: 'busy', headline: 'Confirming payout', text: `${text} If this persists, check the recipient’s balance.` };
  }
  if (untakenAnswer) {
    const [what, who] = transfer ? ['refund', 'bridge'] : ['response', 'application'];
    return {
      mood: 'waits',
      headline: transfer ? 'Refund needs a retry' : 'Callback needs a retry',
      text:
        `${why || `It was executed on ${destination}.`} The ${who} on ${source} could not process the ${what}, ` +
        'because it reverted or ran out of gas. Any externally owned account can retry. ' +
        'A retry shows here once it is finalized.',
    };
  }
  if (outcome === 'executed') {
    const text = transfer ? `The recipient has the tokens on ${destination}.` : `It was executed on ${destination}.`;
    return { mood: 'good', headline: 'Arrived', text: transfer?.wasDelayed ? `${text} They were released after a delay.` : text };
  }
  if (isBad && (!transfer || message.isReportedByClaim)) {
    const effect = transfer ? 'it is refunded' : 'its sender is notified';
    const claim = `Its payload is too long for Algorand, so ${effect} only by a claim: mallard claim ${message.id}`;
    const text = message.isReportedByClaim ? `${why} ${claim}` : why;
    return { mood: 'bad', headline: outcome === 'expired' ? 'Expired' : `Failed on ${destination}`, text };
  }
  if (isBad && isReported)
    return { mood: 'bad', headline: 'Refunded', text: `${why} The tokens were refunded on ${source}.` };
  if (isBad && message.isFinal) {
    const text = `${why} The nodes of ${source} have not confirmed the refund. Check the balance of the refund address.`;
    return { mood: 'bad', headline: 'Refund unconfirmed', text };
  }
  if (isBad) {
    const text = `${why} The tokens will be refunded on ${source}. If this persists, that chain’s nodes show whether a retry is needed.`;
    return { mood: 'bad', headline: 'Refund pending', text };
  }
  if (state === 'sent')
    return { mood: 'busy', headline: 'Sent', text: `Waiting for finality on ${source}.` };
  if (state === 'finalized')
    return { mood: 'busy', headline: 'Awaiting signatures', text: `The validators of ${source} are signing it.` };
  return { mood: 'busy', headline: 'Relaying', text: `Waiting for confirmation of its execution on ${destination}.` };
}

/** @param refusal why they come back; empty for tokens on their way there */
function tellWaiting({ why, untilMillis, isUnpayable }: Waits, chain: string, refusal: string): Omit<Story, 'steps'> {
  const mood = 'waits';
  if (isUnpayable) {
    const text =
      `${refusal} ${chain} could not pay the refund: its owner must be opted in, funded and not frozen, the ` +
      'escrow must cover it, and the administrator must not be holding payouts. It stays claimable.';
    return { mood, headline: 'Refund on hold', text };
  }
  if (untilMillis && untilMillis <= Date.now()) {
    const text = `${refusal} The delay has ended. Any account can release the tokens to their owner on ${chain}.`;
    return { mood, headline: 'Ready to release', text };
  }
  // A node reports "pause" until the release, even after the pause, and also for a refund that its owner rejected.
  const cause =
    why === 'pause'
      ? `Payouts on ${chain} were paused${refusal && ', or the refund address could not receive the tokens'}.`
      : `This token’s rate limit on ${chain} has been reached.`;
  return {
    mood,
    headline: `${refusal ? 'Refund delayed' : 'Delayed'}${untilMillis ? ` until ${clock(untilMillis)}` : ''}`,
    text: `${refusal} ${cause} The bridge holds the tokens until they are released to their owner.`,
  };
}

export function reasonOf({ error, reason, destinationFamily, transfer }: Message): string {
  // Algorand's Inbox gives its own reasons in the same form as a recipient.
  const onAlgorand = transfer ? 'The bridge' : 'The Inbox or the recipient';
  const author = destinationFamily === 'algorand' ? onAlgorand : 'The recipient';
  // Whoever wrote the recipient chooses these words. They are plain ASCII, so that they can't end the quotes.
  if (error?.name === 'Error') return `${author} says: “${error.text.replace(/^it says: /, '')}”.`;
  return sentence(error?.text ?? reason ?? 'Its recipient gave no reason');
}

/** The stages of a message's life, for those who want to know it exactly. */
export const STAGES: Record<Stage['stage'], string> = {
  sent: 'Included in a source chain block',
  finalized: 'Source block finalized',
  certified: 'Signed by a quorum of source validators',
  crossed: 'Relayed to the destination’s validators',
  held: 'Stored by this node',
  quacked: 'Acknowledged by the destination’s validators',
  executed: 'Processed on the destination chain',
  receipt: 'Receipt delivered to the source chain',
};
