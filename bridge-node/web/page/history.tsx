import type { JSX } from 'preact';
import type { Deployment, Status, Unknown } from '../../clients/typescript/index.js';
import { count, routeOf, sentence } from './format.js';

type StreamIndex = NonNullable<Status['index']>[number];

const REASONS = { 'not-read': 'Still to read', pruned: 'Pruned', 'not-kept': 'Older than this node keeps' };

/** Says that a list may lack messages, and why. */
export function Incomplete({ unknown }: { unknown: Unknown | undefined }): JSX.Element | null {
  return unknown ? <p class="soft">Messages may be missing. {sentence(unknown.detail)}</p> : null;
}

function describeGaps({ entryGaps, blockGaps }: StreamIndex): string[] {
  return Object.entries(REASONS).flatMap(([reason, label]) => {
    const sizeOf = (gaps: typeof entryGaps) =>
      gaps.filter((gap) => gap.reason === reason).reduce((sum, { first, last }) => sum + last - first + 1, 0);
    const [entries, blocks] = [sizeOf(entryGaps), sizeOf(blockGaps)];
    const parts = [entries && count(entries, 'message'), blocks && `the events of ${count(blocks, 'block')}`].filter(Boolean);
    return parts.length ? `${label}: ${parts.join(' and ')}.` : [];
  });
}

/** Shows how much of each route's history the node's index holds. */
export function History({ index, deployment }: { index: StreamIndex[]; deployment: Deployment }): JSX.Element {
  return (
    <section aria-labelledby="history">
      <h2 id="history">Message history</h2>
      <p class="soft">Gaps affect what this node can show. They do not delay messages.</p>
      <ul class="streams">
        {index.map((one) => {
          const gaps = describeGaps(one);
          const state = one.filling ? 'Indexing' : gaps.length ? 'Partial' : 'Complete';
          return (
            <li key={one.stream}>
              <b>{routeOf(deployment, one.stream)}</b>
              <span class={`mood ${one.filling ? 'busy' : gaps.length ? 'waits' : 'good'}`}>{state}</span>
              <span class="soft">
                {one.count !== undefined && `${one.indexed.toLocaleString('en')} of ${count(one.count, 'message')}`}
              </span>
              {gaps.length > 0 && <p>{gaps.join(' ')}</p>}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
