import type { JSX } from 'preact';
import type { Deployment, GovernanceNotice } from '../../clients/typescript/index.js';
import { bridge, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { count, nameOf, sentence } from './format.js';

const POLL_MILLIS = 30_000;

type Item = GovernanceNotice & { chain: number };

/** Above every view: announced and lapsed replacements and moved price ranges in full, other notices folded. */
export function GovernanceBanner(): JSX.Element | null {
  const mallard = useCell(bridge);
  const { value } = useAnswer((signal) => mallard.governance(signal), [mallard], POLL_MILLIS);
  const chains = value?.chains ?? [];
  const all = chains.flatMap(({ chain, notices }) => notices.map((notice) => ({ ...notice, chain })));
  const items = all.filter((item) => !isRepeated(item, all));
  if (items.length === 0) return null;
  const replacements = items.filter(({ kind }) => kind === 'replacement');
  const warnings = items.filter(({ kind }) => ['remote_replacement', 'lapsed', 'price_range'].includes(kind));
  const others = items.filter((item) => !replacements.includes(item) && !warnings.includes(item));
  const { deployment } = mallard;
  return (
    <aside class="governance" aria-label="Governance">
      {replacements.map((item) => (
        <Replacement key={item.text} item={item} deployment={deployment} />
      ))}
      {warnings.map(({ chain, kind, text }) => (
        <div key={text} class={kind === 'remote_replacement' ? 'notice bad' : 'notice waits'} role="alert">
          <b>{nameOf(deployment, chain)}:</b> {sentence(text)}
        </div>
      ))}
      {others.length > 0 && (
        <details class="notice waits">
          <summary>{summaryOf(others)}</summary>
          <ul>
            {others.map(({ chain, text }) => (
              <li key={[chain, text].join()}>
                <b>{nameOf(deployment, chain)}:</b> {sentence(text)}
              </li>
            ))}
          </ul>
        </details>
      )}
    </aside>
  );
}

/** Whether the item only reports an announcement that the announcing chain's own notice shows in more detail. */
function isRepeated(item: Item, all: Item[]): boolean {
  return (
    item.kind === 'remote_replacement' &&
    all.some(
      ({ kind, chain, remote }) =>
        (kind === 'replacement' || kind === 'lapsed') && chain === item.remote && remote === item.chain,
    )
  );
}

function summaryOf(items: Item[]): string {
  const pending = items.filter(({ kind }) => kind !== 'weakness').length;
  const parts = [
    pending < items.length && 'This bridge’s contracts have known weaknesses',
    pending > 0 && count(pending, 'governance notice'),
  ];
  return parts.filter(Boolean).join('; ');
}

function Replacement({ item, deployment }: { item: Item; deployment: Deployment }): JSX.Element {
  const here = nameOf(deployment, item.chain);
  const there = nameOf(deployment, item.remote ?? 0);
  const due = new Date(item.dueMillis ?? 0);
  const date = due.toLocaleString('en-GB', { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' });
  return (
    <div class="notice bad" role="alert">
      <strong>
        The administrator of {here} can replace the validator set of {there}{' '}
        {due.getTime() > Date.now() ? 'from' : 'at any time since'} <time dateTime={item.dueAt}>{date} UTC</time>.
      </strong>
      <p>
        A set of its choice could take the locked tokens. Unless you trust that administrator, return your wrapped
        tokens on both chains to their origin chain now. Rate limits and a backlog can delay that by three weeks.
      </p>
    </div>
  );
}
