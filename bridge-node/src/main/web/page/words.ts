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

/** How it ended. Not yet for tokens that have come and wait, which nobody has. */
export function outcomeOf({ state, outcome, transfer }: Message): 'executed' | 'failed' | 'expired' | undefined {
  const known = state === 'executed' || state === 'failed' || state === 'expired' ? state : outcome;
  return known === 'executed' && transfer?.waits ? undefined : known;
}

export function storyOf(deployment: Deployment, message: Shown): Story {
  const { transfer, state, wantsReceipt, untakenAnswer, error } = message;
  const outcome = outcomeOf(message);
  const isBad = outcome === 'failed' || outcome === 'expired';
  const at = (...names: Stage['stage'][]) => message.stages.find(({ stage }) => names.includes(stage))?.millis;
  const reached = message.gateway === 'unknown' ? 3 : outcome ? 4 : transfer?.waits ? 3 : state === 'sent' ? 1 : 2;
  const steps: Step[] = [
    { label: 'Sent', millis: at('sent') },
    { label: 'Final', millis: at('finalized', 'certified') },
    { label: 'Delivering', millis: at('crossed', 'held', 'quacked') },
    { label: isBad ? (outcome === 'failed' ? 'Refused' : 'Too late') : 'Arrived', millis: at('executed') },
  ].map((step, i) => ({ ...step, state: i < reached ? 'done' : i === reached ? 'now' : 'ahead' }));
  const last = steps[3] as Step;
  if (isBad) last.state = 'bad';
  else if (transfer?.waits) last.state = 'waits';
  if (isBad && (transfer || wantsReceipt) && error?.name !== 'Cancelled' && !message.isReportedByClaim) {
    const isHeldUp = transfer?.waits || untakenAnswer;
    const isDone = at('receipt') && !isHeldUp;
    const label = !transfer ? 'Sender told' : isDone ? 'Refunded' : 'Refund';
    steps.push({ label, state: isHeldUp ? 'waits' : isDone ? 'done' : 'now', millis: at('receipt') });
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
  const why = outcome === 'expired' ? 'It came after its deadline.' : isBad ? reasonOf(message) : '';
  if (error?.name === 'Cancelled') return { mood: 'bad', headline: 'Not paid', text: reasonOf(message) };
  if (message.gateway === 'stored') return { mood: 'bad', headline: 'Failed in the gateway', text: why };
  if (message.gateway === 'unknown') {
    const text = `The ERC-7786 gateway on ${destination} has it. Whether its application ran is not known yet.`;
    return { mood: 'waits', headline: 'At the gateway', text };
  }
  if (transfer?.waits) return tellWaiting(transfer.waits, isBad ? source : destination, why);
  if (untakenAnswer) {
    const [what, who] = transfer ? ['refund', 'bridge'] : ['answer', 'application'];
    return {
      mood: 'waits',
      headline: `Its ${what} was not taken`,
      text:
        `${why || `It was executed on ${destination}.`} The ${who} on ${source} could not take the ${what}, most often for ` +
        'want of gas. Anybody may bring it again with more.',
    };
  }
  if (outcome === 'executed') {
    const text = transfer ? `It is on ${destination} now.` : `It was executed on ${destination}.`;
    return { mood: 'good', headline: 'Arrived', text };
  }
  if (isBad && (!transfer || message.isReportedByClaim)) {
    const effect = transfer ? 'it is refunded' : 'its sender is told';
    const claim = `Its payload is too long for Algorand, so ${effect} only by a claim: mallard claim ${message.id}`;
    const text = message.isReportedByClaim ? `${why} ${claim}` : why;
    return { mood: 'bad', headline: outcome === 'expired' ? 'Came too late' : `${destination} refused it`, text };
  }
  if (isBad && isReported)
    return { mood: 'bad', headline: 'Refunded', text: `${why} Everything is back on ${source}.` };
  if (isBad) return { mood: 'bad', headline: 'On its way back', text: `${why} Everything goes back to ${source}.` };
  if (state === 'sent')
    return { mood: 'busy', headline: 'Sent', text: `It goes on as soon as its block on ${source} is final.` };
  if (state === 'finalized') return { mood: 'busy', headline: 'Final', text: `The validators of ${source} sign it.` };
  return { mood: 'busy', headline: 'Delivering', text: `The validators of ${destination} bring it onto their chain.` };
}

/** @param refusal why they come back; empty for tokens on their way there */
function tellWaiting({ why, untilMillis, isUnpayable }: Waits, chain: string, refusal: string): Omit<Story, 'steps'> {
  const mood = 'waits';
  if (isUnpayable) {
    const text =
      `${refusal} ${chain} could not pay the refund: its owner must be opted in, funded and not frozen, and the ` +
      'escrow must cover it. It stays claimable.';
    return { mood, headline: 'The refund waits', text };
  }
  if (untilMillis && untilMillis <= Date.now()) {
    const text = `${refusal} Anybody may press the button. The tokens go to their owner on ${chain}.`;
    return { mood, headline: 'Ready to be paid out', text };
  }
  const cause =
    why === 'pause'
      ? `Payments on ${chain} are paused.`
      : `More of this token came to ${chain} than it pays out at once.`;
  return {
    mood,
    headline: `${refusal ? 'Comes back' : 'Arrived'}, and waits${untilMillis ? ` until ${clock(untilMillis)}` : ''}`,
    text: `${refusal} ${cause} Nothing is lost, and nobody else can have it.`,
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
  sent: 'In a block of the source chain',
  finalized: 'The block is final',
  certified: 'Two thirds of the stake have signed',
  crossed: 'Crossed to the other chain’s nodes',
  held: 'On disk at this node',
  quacked: 'Held by at least one honest node there',
  executed: 'Accepted by the destination chain',
  receipt: 'The source chain knows the outcome',
};
