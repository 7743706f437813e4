import type { JSX } from 'preact';
import { bridge, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { routeOf } from './format.js';
import { Notice } from './parts.js';
import { route } from './route.js';
import { CATEGORIES, type Category } from './words.js';

const POLL_MILLIS = 60_000;

/** The explorer's filters. An empty value matches every message. */
export interface Filter {
  stream: string;
  category: Category | '';
}

export function readFilter(query: URLSearchParams): Filter {
  return {
    stream: /^\d{1,19}-\d{1,19}$/.exec(query.get('route') ?? '')?.[0] ?? '',
    category: (Object.keys(CATEGORIES) as Category[]).find((key) => key === query.get('state')) ?? '',
  };
}

/** Returns the link to a search, with the current query parameters and the given changes to them. */
export function explorerLink(search: string, changes: Record<string, string>): string {
  const entries = Object.entries({ ...Object.fromEntries(route.value.query), ...changes });
  const query = new URLSearchParams(entries.filter(([, value]) => value));
  return `#/explorer${search && `/${encodeURIComponent(search)}`}${query.size ? `?${query}` : ''}`;
}

/** Lists the routes between the deployment's chains. A node without chain files names them only in its messages. */
function useStreams(): string[] {
  const mallard = useCell(bridge);
  const ids = mallard.deployment.chains.map(({ id }) => id);
  const ask = async (signal: AbortSignal) => (ids.length > 1 ? [] : (await mallard.messages({}, signal)).messages);
  const { value: messages = [] } = useAnswer(ask, [mallard], POLL_MILLIS);
  const pairs = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => `${from}-${to}`));
  return [...pairs, ...messages.map(({ stream }) => stream)];
}

export function Filters(): JSX.Element {
  const { name, query } = useCell(route);
  const { deployment } = useCell(bridge);
  const { stream, category } = readFilter(query);
  const streams = [...new Set([...useStreams(), stream])].filter(Boolean);
  const fields = [
    { key: 'route', label: 'Route', value: stream, options: streams.map((id) => [id, routeOf(deployment, id)]) },
    { key: 'state', label: 'State', value: category, options: Object.entries(CATEGORIES) },
  ];
  return (
    <>
      <div class="filters">
        {fields.map(({ key, label, value, options }) => (
          <div key={key}>
            <label for={key}>{label}</label>
            <select
              id={key}
              value={value}
              onChange={(event) => (location.hash = explorerLink(name, { [key]: event.currentTarget.value }))}
            >
              <option value="">All {key}s</option>
              {options.map(([id, text]) => (
                <option key={id} value={id}>
                  {text}
                </option>
              ))}
            </select>
          </div>
        ))}
      </div>
      {fields
        .filter(({ key, value }) => query.get(key) && !value)
        .map(({ key }) => (
          <Notice key={key} mood="waits" title={`The link’s ${key} filter is invalid, and was ignored.`} />
        ))}
    </>
  );
}
