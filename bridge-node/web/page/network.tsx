import type { Coverage, Deployment, Health, Overdue, Peers, Status, Stream } from '../../clients/typescript/index.js';
import { bridge, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { coinOf, coinsOf, count, duration, nameOf, percent, sentence, shorten } from './format.js';
import { History } from './history.js';
import { Hex, Trouble, useNow, Waiting } from './parts.js';
import { describeState, findWarnings } from './warnings.js';

const VALIDATORS_SHOWN = 12;
const START_CODES = ['starting', 'start-not-deployed', 'start-no-epoch', 'start-failed'];

/** What an operator wants to see at three in the morning: what is wrong, what to do, then the rest. */
export function Network() {
  const mallard = useCell(bridge);
  const { value, error } = useAnswer(
    async (signal) => {
      const [status, peers] = await Promise.all([mallard.status(signal), mallard.peers(signal)]);
      return { status, peers };
    },
    [mallard],
    2_000,
  );
  if (!value) {
    return (
      <section class="network">
        <h1>Network</h1>
        {error && error.kind !== 'node-away' ? (
          <Trouble error={error} what="Network status" />
        ) : (
          <Waiting rows={8} label="Loading network status" />
        )}
      </section>
    );
  }
  const { status, peers } = value;
  const { deployment } = mallard;
  // Until it has started, a node knows no validators and no routes.
  const isStarting = status.health.some(({ code = '' }) => START_CODES.includes(code));
  const sides = isStarting ? [] : peers.sides;
  const problems = findProblems(deployment, status, sides);
  const warnings = findWarnings(deployment, status);
  const calm = status.overdue?.length ? 'Messages are overdue' : warnings.length ? 'An RPC is faulty' : 'This node sees no problem';
  const needs = problems.length === 1 ? '1 issue needs attention' : `${problems.length} issues need attention`;
  const headline = isStarting ? 'This node is starting' : problems.length ? needs : calm;
  return (
    <section class="network" aria-labelledby="title">
      <h1 id="title">{error ? 'Status unavailable' : headline}</h1>
      {error && <p class="lead">Showing the last status that the node reported.</p>}
      {problems.length + warnings.length > 0 && (
        <ul class="problems">
          {[...problems, ...warnings].map(({ component, ok, detail, remedy }) => (
            <li key={component + detail} class={ok ? 'waits' : 'bad'}>
              <strong>{sentence(detail)}</strong>
              {remedy && <p>{sentence(remedy)}</p>}
              <small>{component}</small>
            </li>
          ))}
        </ul>
      )}
      <div class="chains">
        {sides.map((side) => (
          <ChainPanel key={side.rsm} side={side} status={status} peers={peers} deployment={deployment} />
        ))}
      </div>
      {!isStarting && (
        <>
          <h2>Routes</h2>
          <p class="soft">A halt of another chain shows here only once a message to it is overdue.</p>
        </>
      )}
      <ul class="streams">
        {status.streams.map((stream) => (
          <StreamRow
            key={stream.id}
            stream={stream}
            overdue={status.overdue?.find((late) => late.stream === stream.id)}
            noQuorum={status.health.find((check) => check.code === 'stream-no-quorum' && check.stream === stream.id)}
            deployment={deployment}
          />
        ))}
      </ul>
      {!!status.index?.length && <History index={status.index} deployment={deployment} />}
      <NodePanel status={status} deployment={deployment} />
    </section>
  );
}

/** What the node says that is wrong, and chains that have lost too many validators. */
function findProblems(deployment: Deployment, { health }: Status, sides: Peers['sides']): Health[] {
  const lacking = sides.filter(({ isEnough }) => !isEnough);
  const missing = lacking
    .map(({ rsm, stake, connectedStake }) => ({
      component: 'validators',
      ok: false,
      detail:
        `${percent(BigInt(stake) - BigInt(connectedStake), stake)} of the validator stake ` +
        `of ${nameOf(deployment, rsm)} is unreachable.`,
      remedy:
        'Messages are queued until a quorum reconnects. Start the offline nodes, or contact their operators.',
    }));
  const isRepeated = ({ code, chain }: Health) => code === 'peers' && lacking.some(({ rsm }) => rsm === chain);
  return [...missing, ...health.filter((check) => !check.ok && !isRepeated(check))];
}

interface Validator {
  id: string;
  stake: string;
  share: number;
  isConnected: boolean;
  note: string;
}

function validatorsOf(rsm: number, { node }: Status, { peers }: Peers, now: number): Validator[] {
  const others = peers
    .filter((peer) => peer.rsm === rsm)
    .map(({ id, stake, share, connected, lastSeenMillis, lastError, faultsTotal }) => ({
      id,
      stake,
      share,
      isConnected: connected,
      note: connected
        ? faultsTotal
          ? count(faultsTotal, 'fault')
          : ''
        : lastSeenMillis
          ? `offline for ${duration(now - lastSeenMillis)}`
          : lastError || 'never seen',
    }));
  const own = {
    id: node.id,
    stake: node.stake,
    share: Number(node.stake) / Number(node.totalStake) || 0,
    isConnected: true,
    note: 'this node',
  };
  return [...(rsm === node.rsm ? [own] : []), ...others].sort(
    (a, b) => b.share - a.share || a.id.localeCompare(b.id, 'en', { numeric: true }),
  );
}

function ChainPanel(props: { side: Peers['sides'][number]; status: Status; peers: Peers; deployment: Deployment }) {
  const { side, status, peers, deployment } = props;
  const now = useNow();
  const validators = validatorsOf(side.rsm, status, peers, now);
  // Who is away comes first where there are too many to show.
  const shown = [...validators]
    .sort((a, b) => Number(a.isConnected) - Number(b.isConnected))
    .slice(0, VALIDATORS_SHOWN);
  const { latest, finalized } = status.chain;
  return (
    <section class="chain" aria-labelledby={`chain-${side.rsm}`}>
      <h2 id={`chain-${side.rsm}`}>{nameOf(deployment, side.rsm)}</h2>
      <p class="soft">
        {side.isLocal && latest
          ? `Block ${latest.number.toLocaleString('en')}, ${latest.ageSeconds} s old; ` +
            `finalized ${finalized?.number.toLocaleString('en') ?? '–'}; epoch ${status.node.epoch}`
          : `Chain ID ${side.rsm}`}
      </p>
      <p class={`share ${side.isEnough ? 'good' : 'bad'}`}>
        <b>{percent(side.connectedStake, side.stake)}</b> of the stake is connected
      </p>
      <div class="stake" aria-hidden="true">
        {validators.map(({ id, share, isConnected }) => (
          <i key={id} class={isConnected ? 'on' : 'off'} style={{ flexGrow: share }} />
        ))}
      </div>
      <ul class="validators">
        {(validators.length > VALIDATORS_SHOWN ? shown : validators).map(({ id, stake, isConnected, note }) => (
          <li key={id} class={isConnected ? 'on' : 'off'}>
            <span>{`Validator ${id.split('/')[1] ?? id}`}</span>
            <span class="soft">{note || 'connected'}</span>
            <span>{percent(stake, side.stake)}</span>
          </li>
        ))}
      </ul>
      {validators.length > VALIDATORS_SHOWN && <p class="soft">{`and ${validators.length - VALIDATORS_SHOWN} more`}</p>}
      {side.isLocal && status.coverage && <CoverageNote coverage={status.coverage} />}
    </section>
  );
}

/** Shows how much of the chain's own stake stands behind its bridge validators. */
function CoverageNote({ coverage }: { coverage: Coverage }) {
  const { summary, isBelowTwoThirds, source } = coverage;
  return (
    <p class={`coverage ${isBelowTwoThirds ? 'notice waits' : 'soft'}`}>
      {sentence(summary)}
      {isBelowTwoThirds && ' That is less than two thirds, so the bridge is weaker than its chain.'}
      {source === 'custom' && ' The weights come from an unverified custom adapter.'}
    </p>
  );
}

function StreamRow(props: { stream: Stream; overdue: Overdue | undefined; noQuorum: Health | undefined; deployment: Deployment }) {
  const { stream, overdue, noQuorum, deployment } = props;
  const { source, destination, lagBundles, waitsOn, halted, sourceSide, destinationSide } = stream;
  const entries = sourceSide?.entries ?? destinationSide?.executedEntries ?? 0;
  const mood = halted ? 'bad' : overdue || noQuorum || lagBundles > 0 ? 'waits' : 'good';
  const progress = noQuorum ? 'No quorum' : lagBundles > 0 ? `${count(lagBundles, 'bundle')} behind` : 'Up to date';
  const cause = halted || overdue?.summary || (lagBundles > 0 && waitsOn) || noQuorum?.detail;
  return (
    <li>
      <b>
        {nameOf(deployment, source)} <span aria-label="to">→</span> {nameOf(deployment, destination)}
      </b>
      <span class={`mood ${mood}`}>{halted ? 'Halted' : overdue ? 'Overdue' : progress}</span>
      <span class="soft">{count(entries, 'message')}</span>
      {cause && <p>{sentence(cause)}</p>}
    </li>
  );
}

function NodePanel({ status, deployment }: { status: Status; deployment: Deployment }) {
  const { node, version, uptimeSeconds, chain, health } = status;
  const { submitter } = chain;
  const coin = coinOf(deployment, node.rsm);
  const deliveries =
    submitter && BigInt(submitter.deliveryWei) > 0n
      ? BigInt(submitter.balanceWei) / BigInt(submitter.deliveryWei)
      : undefined;
  return (
    <section aria-labelledby="node">
      <h2 id="node">This node</h2>
      <dl class="facts">
        <div>
          <dt>Identity</dt>
          <dd>{`${node.index < 0 ? 'Node' : `Validator ${node.index}`} of ${nameOf(deployment, node.rsm)}, ${shorten(node.key)}`}</dd>
        </div>
        <div>
          <dt>Version</dt>
          <dd>{version}</dd>
        </div>
        <div>
          <dt>Uptime</dt>
          <dd>{duration(1000 * uptimeSeconds)}</dd>
        </div>
        {submitter && (
          <div>
            <dt>Delivery account</dt>
            <dd>
              {submitter.display ? <Hex value={submitter.display.account} chain={node.rsm} /> : shorten(submitter.account)}
              {` with ${submitter.display?.balance ?? coinsOf(submitter.balanceWei, coin)}`}
              {deliveries !== undefined &&
                `, enough for ${deliveries > 9_999n ? 'at least 10,000' : deliveries.toLocaleString('en')} ` +
                  (deliveries === 1n ? 'delivery' : 'deliveries')}
            </dd>
          </div>
        )}
        {chain.endpoints.map(({ url, active, failures, lastError, state }, index) => (
          <div key={index}>
            <dt>{active ? 'Active RPC' : 'Fallback RPC'}</dt>
            <dd>
              {url}
              {state && ` (${describeState(state)})`}
              {failures > 0 && `, ${count(failures, 'failure')}${lastError ? `, last error: ${lastError}` : ''}`}
            </dd>
          </div>
        ))}
      </dl>
      <details>
        <summary>{`Health checks (${health.length})`}</summary>
        <ul class="checks">
          {health.map(({ component, ok, detail }) => (
            <li key={component + detail} class={ok ? 'on' : 'off'}>
              <b>{component}</b> {detail}
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}
