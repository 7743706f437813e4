import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { type Address, type Hex as HexText, isHash, zeroAddress } from 'viem';
import { isSame, type MallardError, type Message, type MessageDetails } from '../../clients/typescript/index.js';
import { parseAddress } from '../../clients/typescript/input.js';
import { sleep } from '../../clients/typescript/message.js';
import { needsRejection } from '../../clients/typescript/routes.js';
import { isLasting } from '../../clients/typescript/status.js';
import { Release } from './algorand/actions.js';
import { Ask } from './ask.js';
import { bridge, toError } from './bridge.js';
import { useCell } from './cell.js';
import { Details, useDetails, useHeld } from './details.js';
import { useMessage } from './follow.js';
import { useFollowUp } from './follow-ups.js';
import { addressOn, chainOf, duration, endsOf, nameOf, namesOf, roughly, roundedUp, sentence, smallestLike, stageTime, subjectOf, tokenOf } from './format.js';
import { GasOnArrival } from './gas.js';
import { noteSent } from './own.js';
import { Hex, Notice, Track, Trouble, useNow, Waiting } from './parts.js';
import { useRefreshed } from './refresh.js';
import { replaceRoute, route } from './route.js';
import { RouteActions } from './route-actions.js';
import { sendingError } from './transfer.js';
import { connected } from './wallets.js';
import { explain, outcomeOf, STAGES, storyOf } from './words.js';

/** Follows one message; by its transaction until it has a number. */
export function MessageView({ id }: { id: string }) {
  const { query } = useCell(route);
  const transaction = query.get('tx') as HexText | null;
  const { address } = parseAddress(query.get('account') ?? '');
  if (isHash(id) || (id.startsWith('0x') && query.has('from')))
    return <Unnumbered transaction={id as HexText} from={Number(query.get('from'))} account={address} />;
  return <Numbered id={id} transaction={transaction ?? undefined} />;
}

/** A smart account's wallet may have returned no transaction's hash: then only the form that sent it can follow it. */
function Unnumbered(props: { transaction: HexText; from: number; account: Address | undefined }) {
  const { transaction, from, account } = props;
  const mallard = useCell(bridge);
  const failure = useCell(sendingError);
  const error = failure?.sentAs === transaction ? failure.error : undefined;
  const [nodeError, setNodeError] = useState<MallardError>();
  const began = useState(Date.now)[0];
  const now = useNow();
  // A layout effect ends as soon as the user leaves the page, so a late response cannot bring them back.
  useLayoutEffect(() => {
    const end = new AbortController();
    void (async () => {
      while (!end.signal.aborted && isHash(transaction)) {
        let thrown: MallardError | undefined;
        const message = await mallard.messageOf(transaction, from, end.signal, account).catch((cause: unknown) => {
          thrown = toError(cause);
        });
        if (!end.signal.aborted) setNodeError(thrown);
        if (message && account) noteSent(account, message.id, transaction);
        if (message && !end.signal.aborted) return replaceRoute(`#/message/${message.id}?tx=${transaction}`);
        await sleep(1_000, end.signal);
      }
    })();
    return () => end.abort();
  }, [transaction, from, account, mallard]);
  if (error) {
    const isFailure = ['refused', 'balance'].includes(error.kind);
    return (
      <article class="message">
        <h1>{isFailure ? 'Not sent' : error.kind === 'replaced' ? 'Replaced' : 'Outcome unknown'}</h1>
        <Notice mood="bad" title={error.message}>
          {error.remedy}
        </Notice>
        <a class="button" href={isFailure ? '#/transfer' : `#/explorer/${account ?? ''}`}>
          {isFailure ? 'Back to the transfer' : 'Your account’s messages'}
        </a>
      </article>
    );
  }
  return (
    <article class="message">
      <h1>Sending</h1>
      <p class="lead" role="status">
        Your transaction <Hex value={transaction} /> is waiting for confirmation.
      </p>
      <Track
        steps={[
          { label: 'Sent', state: 'now' },
          { label: 'Finalized', state: 'ahead' },
          { label: 'Relaying', state: 'ahead' },
          { label: 'Payout', state: 'ahead' },
        ]}
      />
      {nodeError && <Trouble error={nodeError} what="This message" />}
      {now - began > 30_000 && (
        <Notice mood="waits" title="The transaction is not confirmed yet.">
          Check in your wallet whether it is still pending or needs more signatures; there you can also speed it up or
          cancel it. Once it is sent, it is among <a href={`#/explorer/${account ?? ''}`}>your account’s messages</a>.
        </Notice>
      )}
    </article>
  );
}

function Numbered({ id, transaction }: { id: string; transaction: HexText | undefined }) {
  const { message: followed, missing, error } = useMessage(id, transaction);
  const newId = followed?.id !== id && followed?.id;
  useEffect(() => {
    if (newId) replaceRoute(`#/message/${newId}?tx=${followed?.sourceTransaction}`);
  }, [newId]);
  // The events of an old message end at once, before the other chain's nodes have responded.
  const [message = followed] = useRefreshed(followed?.isFinal ? [followed] : []);
  const began = useState(Date.now)[0];
  const now = useNow(!message?.isFinal);
  const { deployment } = useCell(bridge);
  if (error && !message) {
    return (
      <article class="message">
        <h1>Message {id}</h1>
        <Trouble error={error} what="This message" />
      </article>
    );
  }
  if (!message && missing && isLasting(missing)) {
    return (
      <article class="message">
        <h1>Message {id}</h1>
        <Notice mood="waits" title="This node does not have the message.">
          {explain(id, missing)}
        </Notice>
      </article>
    );
  }
  if (!message) {
    const isLate = now - began > 4_000;
    const unlisted = id.split('-', 2).find((chain) => deployment.chains.length && !chainOf(deployment, Number(chain)));
    return (
      <article class="message">
        <h1>Message {id}</h1>
        {isLate && unlisted ? (
          <Notice mood="bad" title={`This node does not list chain ${unlisted}.`}>
            Check the message ID, or use a node of that chain.
          </Notice>
        ) : (
          <Waiting rows={4} label="Loading the message" />
        )}
        {isLate && !unlisted && (
          <p class="soft">{missing ? explain(id, missing) : 'The node has not seen it yet. This page shows it as soon as it does.'}</p>
        )}
      </article>
    );
  }
  return <Known key={`${message.id} ${message.sourceTransaction}`} delivered={message} now={now} />;
}

function Known({ delivered, now }: { delivered: Message; now: number }) {
  const { deployment } = useCell(bridge);
  const { query } = useCell(route);
  const detailed = useDetails(delivered);
  const held = useHeld(delivered);
  const message = { ...delivered, held };
  const [source, destination] = endsOf(message);
  const [shortfall, setShortfall] = useState<bigint>();
  const rejection = useFollowUp('rejection', message);
  const { mood, headline, text, steps } = storyOf(deployment, { ...message, isRefundRequested: rejection.isAlive });
  return (
    <article class="message">
      {query.has('earlier') && (
        <Notice mood="waits" title="This is your earlier transfer.">
          It had already been sent, so no second one was sent now.
        </Notice>
      )}
      <p class="over">
        {nameOf(deployment, source)} <span aria-label="to">→</span> {nameOf(deployment, destination)}
      </p>
      <h1>{subjectOf(deployment, message)}</h1>
      <div class={`state ${mood}`} role="status">
        <strong>{headline}</strong>
        <p>{text}</p>
      </div>
      <Track steps={steps} />
      {message.status === 'pending' && <TimeLeft message={message} now={now} />}
      {message.isRetryable ? (
        <Retry message={message} details={detailed.details} now={now} />
      ) : (
        <Help message={message} now={now} />
      )}
      {message.transfer?.route && (
        <RouteActions message={message} rejection={rejection} isFunded={!shortfall} onShortfall={setShortfall} now={now} />
      )}
      {message.transfer && (
        <GasOnArrival
          message={message}
          isRefundRequested={rejection.isAlive}
          shortfall={shortfall}
          onFunded={() => setShortfall(undefined)}
          now={now}
        />
      )}
      <Details message={message} {...detailed} />
      <Life message={message} />
    </article>
  );
}

/** Without details the deadline is unknown, and the simulation before the wallet opens decides. */
function Retry({ message, details, now }: { message: Message; details: MessageDetails | undefined; now: number }) {
  const until = details?.retry?.untilMillis;
  const date = until && (
    <time dateTime={details?.retry?.untilAt}>
      {new Date(until).toLocaleString('en-GB', { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' })} UTC
    </time>
  );
  if (until && until < now) return <p class="soft help">The deadline for a retry passed on {date}.</p>;
  return (
    <>
      <p class="soft help">
        Any externally owned account can retry it, and pays the gas.{' '}
        {details?.gatewayFailure && 'The ERC-7786 gateway stores it without a deadline.'}
        {until && (
          <>
            The deadline is {date}, in {duration(until - now)}.
          </>
        )}
      </p>
      <Ask label="Retry" done="Retried" act={(mallard) => mallard.retry(message)} />
    </>
  );
}

/** How long it will take still; when it takes longer than usual, on whom it waits. */
function TimeLeft({ message, now }: { message: Message; now: number }) {
  const mallard = useCell(bridge);
  const [seconds, setSeconds] = useState<number>();
  useEffect(() => {
    const request = smallestLike(mallard.deployment, message);
    if (!request) return;
    void mallard.quote(request).then(
      (quote) => setSeconds(quote.seconds),
      () => undefined,
    );
  }, [message.id, mallard]);
  const sent = message.stages.find(({ stage }) => stage === 'sent')?.millis;
  if (!sent || !seconds) return message.waitsOn ? <p class="soft hint">{sentence(message.waitsOn)}</p> : null;
  const left = seconds - (now - sent) / 1000;
  if (left > 0) return <p class="soft hint">{`Estimated time remaining: ${roughly(left)}.`}</p>;
  if (left > -Math.max(5, seconds)) return <p class="soft hint">Expected at any moment.</p>;
  return (
    <Notice mood="waits" title="This is taking longer than usual.">
      {message.waitsOn ? `${sentence(message.waitsOn)} ` : ''}Delivery continues automatically.{' '}
      <a href="#/network">View network status</a>
    </Notice>
  );
}

/** What somebody can do for a message that stands still, and for tokens that the wallet doesn't show. */
function Help({ message, now }: { message: Message; now: number }) {
  const { deployment } = useCell(bridge);
  const wallet = useCell(connected);
  const waits = message.transfer?.waits;
  const left = (waits?.untilMillis ?? 0) - now;
  const wait = left < 60_000 ? duration(left) : roundedUp(left / 1000);
  if (left > 0)
    return <p class="soft help">{`The tokens can be released in ${wait}. You can return to this page later.`}</p>;
  const chain = deployment.chains.find(({ id }) => id === waits?.chain);
  if (chain?.family === 'algorand') return <Release chain={chain} message={message} />;
  if (waits && !message.transfer?.route)
    return <Ask key="release" label="Release tokens" done="Released" act={(mallard) => mallard.release(message)} />;
  if (message.untakenAnswer && message.sourceFamily)
    return <p class="soft help">Call the Inbox’s retry with that chain’s own tools: this page cannot build that call.</p>;
  if (message.untakenAnswer)
    return <Ask key="retry" label="Retry" done="Retried" act={(mallard) => mallard.retry(message)} />;
  const destination = endsOf(message)[1];
  const token = tokenOf(deployment, message);
  const isMine = !!wallet && !!message.transfer && isSame(message.transfer.recipient, wallet.account);
  if (!token || !isMine || outcomeOf(message) !== 'executed' || addressOn(token, destination) === zeroAddress)
    return null;
  const label = `Add ${namesOf(deployment, token, destination).symbol} to wallet`;
  return (
    <Ask
      key="show"
      isAside
      label={label}
      done="Added to wallet"
      act={(mallard) => mallard.showToken(token.route ?? token, destination)}
    />
  );
}

/** Each stage with its time, and how long it took. */
function Life({ message }: { message: Message }) {
  return (
    <section aria-labelledby="life">
      <h2 id="life">Timeline</h2>
      <ol class="life">
        {message.stages.map((one, i) => {
          const { stage, millis } = one;
          const before = message.stages[i - 1]?.millis;
          return (
            <li key={stage}>
              <time datetime={new Date(millis).toISOString()}>{stageTime(one)}</time>
              <span>{STAGES[stage]}</span>
              <span class="soft">{before === undefined || before > millis ? '' : `+${duration(millis - before)}`}</span>
            </li>
          );
        })}
        {message.waitsOn && !message.transfer?.waits && !needsRejection(message) && (
          <li class="next">
            <span>Now</span>
            <span>{sentence(message.waitsOn)}</span>
          </li>
        )}
      </ol>
      {message.stages.some(({ clock }) => clock === 'node') && (
        <p class="soft footnote">* When this node observed the stage. The other times are block timestamps.</p>
      )}
    </section>
  );
}
