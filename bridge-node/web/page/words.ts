import type {
  Deployment,
  Message,
  MessageDetails,
  MessageStatus,
  Stage,
  Unknown,
} from '../../clients/typescript/index.js';
import { isPurchase, isRejection, needsRejection } from '../../clients/typescript/routes.js';
import { isLasting } from '../../clients/typescript/status.js';
import { clock, endsOf, nameOf, sentence } from './format.js';

type Waits = NonNullable<NonNullable<Message['transfer']>['waits']>;

export type Mood = 'busy' | 'good' | 'waits' | 'bad';

/** A message with what this page knows beyond the node's report. */
export type Shown = Message & {
  /** Whether this browser has sent a rejection of the route's transfer that has not failed. */
  isRefundRequested?: boolean;
  /** The route's own state of a waiting payout or refund: `unread` if the node cannot supply it, and undefined at first. */
  held?: MessageDetails['held'] | 'ended' | 'unread' | undefined;
};

/** A message for people: where it is, and what that means. */
export interface Story {
  mood: Mood;
  headline: string;
  text: string;
  steps: Step[];
}

export interface Step {
  label: string;
  state: 'done' | 'now' | 'ahead' | 'bad' | 'waits' | 'unknown';
  /** The stage whose time is shown. */
  at?: Stage | undefined;
}

/** The states by which the explorer filters. */
export const CATEGORIES = {
  pending: 'Pending',
  delayed: 'Delayed',
  arrived: 'Arrived',
  failed: 'Failed or refunded',
  unknown: 'Unknown',
};

export type Category = keyof typeof CATEGORIES;

const CATEGORY_OF: Record<MessageStatus, Category> = {
  pending: 'pending',
  delivered: 'arrived',
  'payout-delayed': 'delayed',
  failed: 'failed',
  expired: 'failed',
  'refund-pending': 'failed',
  'refund-needs-retry': 'delayed',
  'refund-delayed': 'delayed',
  refunded: 'failed',
  cancelled: 'failed',
  unknown: 'unknown',
};

function stageOf({ stages }: Message, ...names: Stage['stage'][]): Stage | undefined {
  return stages.find(({ stage }) => names.includes(stage));
}

/** Returns the time of the first of these stages that the message has reached. */
export function timeOf(message: Message, ...names: Stage['stage'][]): number | undefined {
  return stageOf(message, ...names)?.millis;
}

/** Returns how the message ended. A transfer counts as executed only once it is known to have been paid out. */
export function outcomeOf({ status, outcome, isRetryable }: Message): 'executed' | 'failed' | 'expired' | undefined {
  if (status === 'delivered') return 'executed';
  if (outcome === 'executed') return status === 'cancelled' || status === 'failed' ? 'failed' : undefined;
  return status === 'unknown' && isRetryable ? undefined : outcome;
}

export function categoryOf(message: Shown): Category {
  const { status = 'unknown', unknown, untakenAnswer } = message;
  if (status === 'unknown' && !isLasting(unknown)) return outcomeOf(message) ? 'failed' : 'pending';
  if ((untakenAnswer && !unknown) || message.transfer?.claim === 'delayed') return 'delayed';
  return CATEGORY_OF[status];
}

export function storyOf(deployment: Deployment, message: Shown): Story {
  const { transfer, state, status, unknown, wantsReceipt } = message;
  const outcome = outcomeOf(message);
  const isBad = outcome === 'failed' || outcome === 'expired';
  const at = (...names: Stage['stage'][]) => stageOf(message, ...names);
  // No stage records when a delayed payout was released.
  const paidAt = (stage: Stage['stage']) => (transfer?.wasDelayed ? undefined : at(stage));
  const reached = outcome ? 4 : message.outcome ? 3 : state === 'sent' ? 1 : 2;
  const ending = reached === 4 && outcome && { executed: 'Arrived', failed: 'Failed', expired: 'Expired' }[outcome];
  const [now, ahead] = isLasting(unknown) ? (['unknown', 'unknown'] as const) : (['now', 'ahead'] as const);
  const steps: Step[] = [
    { label: 'Sent', at: at('sent') },
    { label: 'Finalized', at: at('finalized', 'certified') },
    { label: reached > 2 ? 'Relayed' : 'Relaying', at: at('crossed', 'held', 'quacked') },
    ending ? { label: ending, at: isBad ? at('executed') : paidAt('executed') } : { label: transfer ? 'Payout' : 'Execution' },
  ].map((step, i) => ({ ...step, state: i < reached ? 'done' : i === reached ? now : ahead }));
  const last = steps[3] as Step;
  if (isBad) last.state = 'bad';
  else if (status === 'payout-delayed') last.state = 'waits';
  const isPaidFor = !!transfer || isPurchase(deployment, message);
  if (needsRejection(message)) steps.push({ label: 'Refund', state: message.isRefundRequested ? 'now' : 'waits' });
  else if (isBad && (transfer || wantsReceipt) && status !== 'cancelled' && !message.isReportedByClaim && !transfer?.claim) {
    const isHeldUp = categoryOf(message) === 'delayed';
    const isDone = transfer ? status === 'refunded' : at('receipt') && !isHeldUp && !unknown;
    const [open, done] = isPaidFor ? ['Refund', 'Refunded'] : ['Notification', 'Sender notified'];
    const label = isDone ? done : open;
    steps.push({ label, state: isHeldUp ? 'waits' : isDone ? 'done' : now, at: paidAt('receipt') });
  }
  if (transfer?.claim)
    steps.push(transfer.claim === 'refunded' ? { label: 'Refunded', state: 'done' } : { label: 'Refund', state: 'waits' });
  return { steps, ...tell(deployment, message, outcome) };
}

/** Says why the node does not know a message or its status, and what to do. */
export function explain(id: string, unknown: Unknown): string {
  if (unknown.reason === 'diverged') return `${sentence(unknown.detail)} To check the bridge: mallard audit`;
  const remedy = isLasting(unknown)
    ? `Use another node, or ask the chains: mallard message ${id}`
    : 'This page updates when the node knows more.';
  return `${sentence(unknown.detail)} ${remedy}`;
}

/** @param refusal why the message failed; empty if it is not known to have failed */
function tellUnknown(message: Message, unknown: Unknown, destination: string, refusal: string): Omit<Story, 'steps'> {
  const { id, transfer, outcome } = message;
  let [reading, lasting, known] = ['Checking status', 'Status unknown', 'It may already have been delivered.'];
  if (unknown.reason === 'diverged') known = 'Its outcome cannot be confirmed.';
  else if (transfer && outcome === 'executed')
    [reading, lasting, known] = ['Confirming payout', 'Payout unconfirmed', `${destination} has accepted the transfer.`];
  else if (transfer && refusal) [reading, lasting, known] = ['Confirming refund', 'Refund unconfirmed', refusal];
  else if (outcome === 'executed') known = `${destination} has accepted the message.`;
  else if (outcome) known = refusal || `${reasonOf(message)} A retry may have succeeded since.`;
  const delay = transfer?.waits ? ' The tokens were delayed, and may have been released since.' : '';
  const text = `${known}${delay} ${explain(id, unknown)}`;
  return isLasting(unknown) ? { mood: 'waits', headline: lasting, text } : { mood: 'busy', headline: reading, text };
}

function tell(deployment: Deployment, message: Shown, outcome: ReturnType<typeof outcomeOf>): Omit<Story, 'steps'> {
  const { transfer, state, status, unknown, untakenAnswer } = message;
  const [source, destination] = endsOf(message).map((id) => nameOf(deployment, id)) as [string, string];
  const isBad = outcome === 'failed' || outcome === 'expired';
  const why = outcome === 'expired' ? 'It was delivered after its deadline.' : isBad ? reasonOf(message) : '';
  if (status === 'unknown' && unknown) return tellUnknown(message, unknown, destination, why);
  const special = transfer?.route
    ? tellRouteTransfer(message, source, destination, why)
    : isPurchase(deployment, message)
      ? tellPurchase(message, source, destination, why)
      : isRejection(deployment, message) && tellRejection(message, destination);
  if (special) return special;
  if (transfer?.claim) {
    const cause = status === 'cancelled' ? 'The administrator cancelled the delayed payout.' : why;
    if (transfer.claim === 'refunded')
      return { mood: 'bad', headline: 'Refunded', text: `${cause} A claim has refunded the tokens on ${source}.` };
    const text = `${cause} It was claimed, and the bridge on ${source} holds the refund until its release: mallard release ${message.id}`;
    return { mood: 'waits', headline: 'Refund delayed', text };
  }
  if (status === 'cancelled') return { mood: 'bad', headline: 'Payout cancelled', text: reasonOf(message) };
  if (status === 'failed' && message.outcome === 'executed') return { mood: 'bad', headline: 'Failed in the gateway', text: why };
  if (transfer?.waits) return tellWaiting(transfer.waits, isBad ? source : destination, why);
  if (untakenAnswer && !unknown) {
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
  if (status === 'delivered') {
    const text = transfer ? `The recipient has the tokens on ${destination}.` : `It was executed on ${destination}.`;
    return { mood: 'good', headline: 'Arrived', text: transfer?.wasDelayed ? `${text} They were released after a delay.` : text };
  }
  if (status === 'failed' || status === 'expired') {
    const effect = transfer ? 'it is refunded' : 'its sender is notified';
    const claim = `Its payload is too long for Algorand, so ${effect} only by a claim: mallard claim ${message.id}`;
    const text = message.isReportedByClaim ? `${why} ${claim}` : why;
    return { mood: 'bad', headline: outcome === 'expired' ? 'Expired' : `Failed on ${destination}`, text };
  }
  if (status === 'refunded')
    return { mood: 'bad', headline: 'Refunded', text: `${why} The tokens were refunded on ${source}.` };
  if (status === 'refund-pending') {
    const text = `${why} The tokens will be refunded on ${source}. If this persists, that chain’s nodes show whether a retry is needed.`;
    return { mood: 'bad', headline: 'Refund pending', text };
  }
  if (state === 'sent')
    return { mood: 'busy', headline: 'Sent', text: `Waiting for finality on ${source}.` };
  if (state === 'finalized')
    return { mood: 'busy', headline: 'Awaiting signatures', text: `The validators of ${source} are signing it.` };
  return { mood: 'busy', headline: 'Relaying', text: `Waiting for confirmation of its execution on ${destination}.` };
}

/** Describes a route's transfer that waits or will not be paid. Returns nothing for any other. */
function tellRouteTransfer(message: Shown, source: string, destination: string, why: string): Omit<Story, 'steps'> | undefined {
  const { transfer, status } = message;
  const cause = status === 'cancelled' ? 'Its delayed payout or refund was cancelled.' : why;
  if (transfer?.claim === 'refunded')
    return { mood: 'bad', headline: 'Refunded', text: `${cause} The tokens were refunded on ${source}.` };
  if (transfer?.claim || transfer?.waits) return tellHeld(message, cause ? source : destination, cause);
  if (!needsRejection(message)) return undefined;
  if (message.isRefundRequested)
    return { mood: 'busy', headline: 'Refund requested', text: `${cause} The request is on its way to ${source}.` };
  const text = `${cause} A token route does not refund automatically. A request on ${destination} returns the tokens on ${source}.`;
  return { mood: 'waits', headline: 'Refund needs a request', text };
}

/** Describes a gas purchase that has an outcome. Its receipt refunds the price of one that has failed. */
function tellPurchase(message: Message, source: string, destination: string, why: string): Omit<Story, 'steps'> | undefined {
  if (message.status === 'delivered')
    return { mood: 'good', headline: 'Arrived', text: `The recipient has the gas on ${destination}.` };
  if (!why) return undefined;
  if (message.unknown)
    return { mood: 'waits', headline: 'Refund unconfirmed', text: `${why} ${explain(message.id, message.unknown)}` };
  if (message.untakenAnswer) {
    const text =
      `${why} The gas pool on ${source} could not refund the price, as during a pause or above its daily cap. ` +
      'Any externally owned account can retry.';
    return { mood: 'waits', headline: 'Refund needs a retry', text };
  }
  return stageOf(message, 'receipt')
    ? { mood: 'bad', headline: 'Refunded', text: `${why} The price was refunded on ${source}, but not the fee.` }
    : { mood: 'bad', headline: 'Refund pending', text: `${why} The price will be refunded on ${source}.` };
}

function tellRejection({ status }: Message, destination: string): Omit<Story, 'steps'> | undefined {
  const text = `The route on ${destination} has accepted the request. The transfer’s own page shows its refund.`;
  return status === 'delivered' ? { mood: 'good', headline: 'Arrived', text } : undefined;
}

/** Describes tokens that a route holds. Only its own state shows that they can be released. */
function tellHeld({ transfer, held: state }: Shown, chain: string, refusal: string): Omit<Story, 'steps'> {
  const mood = 'waits';
  const waits = transfer?.waits;
  const held = state === 'unread' ? undefined : state;
  if (held === 'ended') {
    const text = `${refusal} The route on ${chain} no longer holds the tokens. This page updates once the node has seen their release or cancellation.`;
    return { mood: 'busy', headline: refusal ? 'Confirming refund' : 'Confirming payout', text };
  }
  if (held?.isPaused) {
    const text = `${refusal} The route on ${chain} is paused, and holds the tokens until its issuer resumes it.`;
    return { mood, headline: 'Route paused', text };
  }
  if (held ? held.awaitsVerifier : waits?.why === 'verifier' && !waits.isConfirmed) {
    const text =
      `${refusal} The route on ${chain} holds the tokens until its verifier confirms that the message is genuine. ` +
      'That takes at least until the other chain’s block is finalized, and longer while the verifier is offline.';
    return { mood, headline: refusal ? 'Refund awaiting verifier' : 'Awaiting verifier', text };
  }
  const untilMillis = (held ?? waits)?.untilMillis ?? 0;
  if (untilMillis > Date.now()) return tellWaiting({ why: 'limit', untilMillis }, chain, refusal);
  if (held)
    return { mood, headline: 'Ready to release', text: `${refusal} Any account can release the tokens to their owner on ${chain}.` };
  const text = `${refusal} The route on ${chain} holds the tokens, because of its rate limit, a pause, its verifier or the token.`;
  return { mood, headline: refusal ? 'Refund delayed' : 'Delayed', text };
}

/** @param refusal why they come back; empty for tokens on their way there */
function tellWaiting({ why, untilMillis, isUnpayable }: Partial<Waits>, chain: string, refusal: string): Omit<Story, 'steps'> {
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
  const author = destinationFamily === 'algorand' ? onAlgorand : transfer?.route ? 'The token' : 'The recipient';
  // Whoever wrote the recipient chooses these words. They are plain ASCII, so that they can't end the quotes.
  // The node's introduction ends at the first colon.
  if (error?.name === 'Error') return `${author} says: “${error.text.replace(/^[^:]*: /, '')}”.`;
  // The node's text names the source by its ID, which adds nothing on the transfer's page.
  if (transfer?.route && error?.name === 'AboveLimit') return 'The route’s rate limit could not pay it within seven days.';
  return sentence(error?.text ?? reason ?? (transfer ? 'No reason was given' : 'Its recipient gave no reason'));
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
