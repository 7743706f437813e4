import type { JSX } from 'preact';
import type { Mallard, Message } from '../../clients/typescript/index.js';
import { bridge, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { Chart } from './chart.js';
import { clock, count, duration } from './format.js';
import { Waiting } from './parts.js';
import { useRefreshed } from './refresh.js';
import { latencyOf, median, relayedAt, type Series, toSeries, WINDOW_MILLIS } from './series.js';

const POLL_MILLIS = 15_000;
const PAGE_SIZE = 200;
const PAGES_MAX = 3;

/** `isTruncated` means that the node has more messages of the last day, so the first interval may be incomplete. */
type Sample = Series & { isTruncated: boolean };

async function readSample(mallard: Mallard, stream: string, signal: AbortSignal): Promise<Sample> {
  const found = new Map<string, Message>();
  const now = Date.now();
  let before: string | undefined;
  for (let pages = 0; pages === 0 || (before && pages < PAGES_MAX); pages++) {
    const query = { limit: PAGE_SIZE, ...(stream && { stream }), ...(before && { before }) };
    const { messages, next } = await mallard.messages(query, signal);
    for (const message of messages) found.set(message.id, message);
    before = messages.some((message) => (relayedAt(message) ?? now) < now - WINDOW_MILLIS) ? undefined : next;
  }
  return { ...toSeries([...found.values()], now), isTruncated: !!before };
}

/** Plots the recent throughput and latency of one route, or of all if `stream` is empty. */
export function Activity({ stream }: { stream: string }): JSX.Element | null {
  const mallard = useCell(bridge);
  const { value, error } = useAnswer((signal) => readSample(mallard, stream, signal), [mallard, stream], POLL_MILLIS);
  // The message list asks for the API token.
  if (error?.status === 401) return null;
  const scope = value?.isTruncated ? `among the newest ${PAGES_MAX * PAGE_SIZE} messages` : 'in the last 24 hours';
  return (
    <section class="activity" aria-labelledby="activity">
      <h2 id="activity">Recent activity</h2>
      {error && <p class="soft">The charts could not be updated. {error.message}</p>}
      {!value && !error && <Waiting rows={4} label="Loading the charts" />}
      {value?.buckets.length === 0 && <p class="soft">This node has relayed no user messages {scope}.</p>}
      {!!value?.buckets.length && <Charts {...value} />}
    </section>
  );
}

function Charts({ interval, buckets, isTruncated }: Sample): JSX.Element {
  // A listing has only one chain's times. A read of one message in each interval gets the other chain's.
  const unmeasured = buckets.filter(({ messages }) => messages.every((message) => latencyOf(message) === undefined));
  const probes = useRefreshed(unmeasured.flatMap(({ messages }) => messages.slice(-1)));
  const latencies = buckets.map(({ messages }) =>
    messages.flatMap((message) => latencyOf(probes.find(({ id }) => id === message.id) ?? message) ?? []),
  );
  const medians = latencies.map(median);
  const overall = median(latencies.flat());
  const counts = buckets.map(({ messages }) => messages.length);
  const total = count(buckets.flatMap(({ messages }) => messages).length, 'message');
  const axis = { start: buckets[0]?.start ?? 0, intervalMillis: interval.millis };
  const caveat = isTruncated ? ' Older ones were not loaded, so the first bar may be too low.' : '';
  return (
    <>
      <div class="charts">
        <Chart
          title="Throughput"
          unit={`messages per ${interval.name}`}
          summary={`${total} since ${clock(axis.start)}.${caveat}`}
          mark="bar"
          values={counts}
          {...axis}
        />
        <Chart
          title="Latency"
          unit="seconds from sending to execution"
          summary={
            overall === undefined
              ? 'No measurements yet: they need the times from both chains.'
              : `Median ${duration(overall)}, measured on ${latencies.flat().length} of ${total}.`
          }
          mark="dot"
          values={medians.map((millis) => millis && millis / 1000)}
          {...axis}
        />
      </div>
      <details>
        <summary>Chart data</summary>
        <table>
          <thead>
            <tr>
              <th>Interval start</th>
              <th>Messages</th>
              <th>Median latency</th>
            </tr>
          </thead>
          <tbody>
            {buckets.map(({ start, messages }, slot) => (
              <tr key={start}>
                <td>{clock(start)}</td>
                <td>{messages.length}</td>
                <td>{medians[slot] === undefined ? '–' : duration(medians[slot])}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </>
  );
}
