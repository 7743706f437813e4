import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Mallard, MallardError, Message, Unknown } from '../../clients/typescript/index.js';
import { bridge, toError, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import type { Filter } from './filters.js';
import { count } from './format.js';
import { Incomplete } from './history.js';
import { MessageTable } from './message-table.js';
import { Trouble, Waiting } from './parts.js';
import { useRefreshed } from './refresh.js';
import { categoryOf } from './words.js';

const POLL_MILLIS = 3_000;
const SCAN_POLL_MILLIS = 15_000;
const PAGE_SIZE = 40;
const FILTERED_PAGE_SIZE = 200;
/** The API states of the rare categories, for which the node also scans beyond the loaded messages. */
const SCANNED_STATES: Record<string, string[]> = { delayed: ['delayed'], failed: ['failed', 'expired'] };

interface Search extends Filter {
  account?: string;
  role?: 'any' | 'sender' | 'recipient';
  transaction?: string;
}

interface Page {
  messages: Message[];
  next?: string | undefined;
  unknown?: Unknown | undefined;
}

async function readPage(mallard: Mallard, search: Search, before?: string, signal?: AbortSignal): Promise<Page> {
  const { account, role = 'any', transaction, stream, category } = search;
  const page = { limit: category ? FILTERED_PAGE_SIZE : PAGE_SIZE, ...(before && { before }) };
  if (account) return mallard.search(account, { ...page, role }, signal);
  if (transaction) return mallard.messages({ ...page, tx: transaction }, signal);
  const { messages, ...rest } = await mallard.messages({ ...page, ...(stream && { stream }) }, signal);
  return { messages: messages.filter(({ isSystem }) => !isSystem), ...rest };
}

async function scanByState(mallard: Mallard, search: Search, signal: AbortSignal): Promise<Message[]> {
  const { account, transaction, stream, category } = search;
  const states = account || transaction ? [] : (SCANNED_STATES[category] ?? []);
  const pages = await Promise.all(states.map((state) => mallard.messages({ state, ...(stream && { stream }) }, signal)));
  return pages.flatMap(({ messages }) => messages).filter(({ isSystem }) => !isSystem);
}

function append(messages: Message[], others: Message[]): Message[] {
  const ids = new Set(messages.map(({ id }) => id));
  return [...messages, ...others.filter(({ id }) => !ids.has(id))];
}

/**
 * Lists the messages of a search, and says how far it went. The browser applies the state filter, because the node's
 * own filter knows nothing of the other chain until a message has been read by ID.
 */
export function Results(search: Search): JSX.Element {
  const { account, transaction, stream, category } = search;
  const mallard = useCell(bridge);
  // Once older pages are loaded, the list takes no new messages: a moving first page would leave a gap.
  const [extended, setExtended] = useState<Page>();
  const [olderError, setOlderError] = useState<MallardError>();
  const askNewest = async (signal: AbortSignal) => (extended ? undefined : readPage(mallard, search, undefined, signal));
  const newest = useAnswer(askNewest, [mallard, !extended], POLL_MILLIS);
  const scanned = useAnswer((signal) => scanByState(mallard, search, signal), [mallard], SCAN_POLL_MILLIS);
  const page = extended ?? newest.value;
  const error = newest.error ?? scanned.error;
  const candidates = append(page?.messages ?? [], scanned.value ?? []).filter((one) => !stream || one.stream === stream);
  const shown = useRefreshed(candidates);
  if (!page) return error ? <Trouble error={error} what="The explorer" /> : <Waiting rows={6} label="Loading messages" />;

  const matches = shown.filter((message) => !category || categoryOf(message) === category);
  const beyond = append(page.messages, matches).length - page.messages.length;
  const unconfirmed = shown.filter((one) => categoryOf(one) === 'pending' && (one.unknown || one.state === 'quacked'));
  const loaded = count(page.messages.length, account || transaction ? 'message' : 'user message');
  const scope = page.next ? `the newest ${loaded}` : `the ${loaded} that this node has`;
  const loadOlder = async () => {
    try {
      const { messages, next, unknown = page.unknown } = await readPage(mallard, search, page.next);
      setExtended({ messages: append(page.messages, messages), next, unknown });
      setOlderError(undefined);
    } catch (thrown) {
      setOlderError(toError(thrown));
    }
  };
  return (
    <>
      <p class="soft scope">
        {page.messages.length === 0 && !page.next
          ? 'No messages found. This node has only messages to and from its own chain.'
          : stream || category
            ? `Found ${matches.length - beyond} among ${scope}.`
            : `Showing ${scope}.`}
        {beyond > 0 && ` Also showing ${count(beyond, 'other message')} that this node knows to be ${category}.`}
        {category &&
          unconfirmed.length > 0 &&
          ` Counted as pending until the destination confirms the outcome: ${count(unconfirmed.length, 'message')}.`}
      </p>
      <Incomplete unknown={page.unknown} />
      {error && error.kind !== 'node-away' && <Trouble error={error} what="The explorer" />}
      {matches.length > 0 && <MessageTable messages={matches} />}
      {olderError && <Trouble error={olderError} what="The explorer" />}
      {page.next && (
        <button class="quiet" onClick={() => void loadOlder()}>
          {category ? 'Search older messages' : 'Load more'}
        </button>
      )}
      {extended && (
        <p class="soft footnote">
          New messages are not added to this list.
          <button class="link" onClick={() => setExtended(undefined)}>
            Back to the latest
          </button>
        </p>
      )}
    </>
  );
}
