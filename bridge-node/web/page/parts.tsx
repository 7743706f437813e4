import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { getAddress, isAddress } from 'viem';
import { algorandKindOf } from '../../clients/typescript/families.js';
import type { Message, MallardError } from '../../clients/typescript/index.js';
import { bridge, useToken } from './bridge.js';
import { useCell } from './cell.js';
import { briefOf, clock, duration, endsOf, explorerUrl, nameOf, shorten, subjectOf, stageTime } from './format.js';
import { useRefreshed } from './refresh.js';
import { type Step, storyOf } from './words.js';

/** Something that people should know, and what they can do about it. */
export function Notice({
  mood,
  title,
  children,
}: {
  mood: 'bad' | 'waits' | 'good';
  title: string;
  children?: ComponentChildren;
}) {
  return (
    <div class={`notice ${mood}`} role={mood === 'bad' ? 'alert' : 'status'}>
      <strong>{title}</strong>
      {children && <p>{children}</p>}
    </div>
  );
}

/** An error, or a field for the token if the node wants one. */
export function Trouble({ error, what }: { error: MallardError; what: string }) {
  const [token, setToken] = useState('');
  if (error.status !== 401) {
    return (
      <Notice mood="bad" title={error.message}>
        {error.remedy}
      </Notice>
    );
  }
  const submit = (event: Event) => {
    event.preventDefault();
    useToken(token.trim());
  };
  return (
    <form class="locked" onSubmit={submit}>
      <h2>{what} requires an API token</h2>
      <p>The node’s operator has it in the file that api.token-file names. Only this tab stores it.</p>
      <label for="token">API token</label>
      <div class="joined">
        <input
          id="token"
          type="password"
          autocomplete="off"
          required
          value={token}
          onInput={(e) => setToken(e.currentTarget.value)}
        />
        <button class="quiet">Unlock</button>
      </div>
    </form>
  );
}

/** Grey lines where text will be. */
export function Waiting({ rows = 3, label }: { rows?: number; label: string }) {
  return (
    <div class="waiting" role="status">
      <span class="unseen">{label}</span>
      {Array.from({ length: rows }, (_, i) => (
        <i key={i} />
      ))}
    </div>
  );
}

/** All digits of an account, in groups that people can compare: strangers make accounts whose ends look alike. */
export function Account({ value }: { value: string }) {
  return (
    <span class="account">
      {value.match(/^0x.{4}|.{1,4}/g)?.map((group, i) => (
        <span key={i}>{group}</span>
      ))}
    </span>
  );
}

/** An account, or a hash in short; copied with a click. With a chain, it links to that chain's block explorer. */
export function Hex({ value: given, chain = 0 }: { value: string; chain?: number }) {
  const { deployment } = useCell(bridge);
  const isHexAddress = isAddress(given, { strict: false });
  const isAccount = isHexAddress || algorandKindOf(given) === 'address';
  const value = isHexAddress ? getAddress(given) : given;
  const url = explorerUrl(deployment, chain, value);
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    if (!isCopied) return;
    const timer = setTimeout(() => setCopied(false), 1_500);
    return () => clearTimeout(timer);
  }, [isCopied]);
  const copy = () => void navigator.clipboard?.writeText(value).then(() => setCopied(true));
  return (
    <>
      <button type="button" class="hex" title={value} onClick={copy}>
        {isCopied ? 'Copied' : isAccount ? <Account value={value} /> : briefOf(value)}
        <span class="unseen">, copy</span>
      </button>
      {url && (
        <a class="outside" href={url} target="_blank" rel="noreferrer">
          View<span class="unseen">{` ${shorten(value)} in the block explorer of ${nameOf(deployment, chain)}`}</span>
        </a>
      )}
    </>
  );
}

/** Draws anew each second, for what counts down or up. */
export function useNow(isRunning = true): number {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    if (!isRunning) return;
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, [isRunning]);
  return now;
}

export function Ago({ millis }: { millis: number }) {
  const now = useNow();
  return (
    <time datetime={new Date(millis).toISOString()} title={clock(millis)}>
      {now - millis < 2_000 ? 'now' : `${duration(now - millis).replace(/\.\d/, '')} ago`}
    </time>
  );
}

/** The way from chain to chain: what is behind, what is now, what is ahead. */
export function Track({ steps }: { steps: Step[] }) {
  const words = { done: 'done', now: 'in progress', ahead: 'not started', bad: 'failed', waits: 'delayed', unknown: 'unknown' };
  return (
    <ol class="track">
      {steps.map(({ label, state, at }) => (
        <li key={label} class={state} aria-current={state === 'now' || state === 'waits' ? 'step' : undefined}>
          <b>{label}</b>
          <span class="unseen">{words[state]}</span>
          <small>{at && state !== 'ahead' ? stageTime(at) : ''}</small>
        </li>
      ))}
    </ol>
  );
}

export function MessageList({ messages, label }: { messages: Message[]; label: string }) {
  const { deployment } = useCell(bridge);
  const shown = useRefreshed(messages);
  return (
    <ul class="messages" aria-label={label}>
      {shown.map((message) => {
        const [source, destination] = endsOf(message).map((id) => nameOf(deployment, id));
        const { mood, headline } = storyOf(deployment, message);
        const sent = message.stages[0]?.millis;
        return (
          <li key={message.id}>
            <a href={`#/message/${message.id}`}>
              <span>
                <b>{subjectOf(deployment, message)}</b>
                <span class={`mood ${mood}`}>{headline}</span>
              </span>
              <span class="soft">
                <span>
                  {source} <span aria-label="to">→</span> {destination}
                </span>
                {sent && <Ago millis={sent} />}
              </span>
            </a>
          </li>
        );
      })}
    </ul>
  );
}

/** A dialog of the browser's own: it keeps the focus and closes with Escape. */
export function Dialog({
  title,
  onClose,
  children,
}: {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} onClose={onClose} aria-labelledby="dialog-title">
      <h2 id="dialog-title">{title}</h2>
      {children}
      <form method="dialog">
        <button class="quiet">Close</button>
      </form>
    </dialog>
  );
}
