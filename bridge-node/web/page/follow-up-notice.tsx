import type { JSX } from 'preact';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import type { FollowUp } from './follow-ups.js';
import { Notice } from './parts.js';
import { storyOf } from './words.js';

/** Shows the state of a transfer's gas purchase or refund request, with a link to its own page. */
export function FollowUpNotice({ name, followUp }: { name: string; followUp: FollowUp }): JSX.Element | null {
  const { deployment } = useCell(bridge);
  const { id, message } = followUp;
  if (!id) return null;
  const { mood = 'busy', headline = 'Sent', text = '' } = message ? storyOf(deployment, message) : {};
  return (
    <Notice mood={mood === 'busy' ? 'waits' : mood} title={`${name}: ${headline}`}>
      {text} <a href={`#/message/${id}`}>View the {name.toLowerCase()}</a>
    </Notice>
  );
}
