import { useEffect, useState } from 'preact/hooks';
import { isHash } from 'viem';
import { algorandKindOf, isEvm } from '../client/families.js';
import type { MallardError, Message } from '../client/index.js';
import { parseAddress, trim } from '../client/input.js';
import { bridge, toError, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { isMessagesOnly } from './format.js';
import { MessageList, Notice, Trouble, Waiting } from './parts.js';
import { route } from './route.js';

const ROLES = { any: 'All', sender: 'Sent', recipient: 'Received' };

type Role = keyof typeof ROLES;

/** Finds messages by ID, transaction, sender or recipient; without a query it shows the newest. */
export function Explorer() {
  const { name, query } = useCell(route);
  const [text, setText] = useState(name);
  useEffect(() => setText(name), [name]);
  const search = (event: Event) => {
    event.preventDefault();
    const wanted = trim(text);
    location.hash = /^\d+-\d+-\d+$/.test(wanted) ? `#/message/${wanted}` : `#/explorer/${encodeURIComponent(wanted)}`;
  };
  const role = (Object.keys(ROLES) as Role[]).find((one) => one === query.get('role')) ?? 'any';
  const { deployment } = useCell(bridge);
  // A node without chain files does not list its chains, and then judges the text itself.
  const mayBeAlgorand = deployment.chains.length === 0 || !deployment.chains.every(isEvm);
  const kind = mayBeAlgorand ? algorandKindOf(trim(name)) : undefined;
  const { address: hexAddress, problem } = parseAddress(name);
  const address = kind && kind !== 'tx' ? trim(name) : hexAddress;
  const transaction = kind ? trim(name) : trim(name).toLowerCase();
  return (
    <section class="explorer" aria-labelledby="title">
      <h1 id="title">Find a message</h1>
      {isMessagesOnly(deployment) && <p class="lead">This bridge carries messages, but no tokens.</p>}
      <form role="search" class="joined" onSubmit={search}>
        <input
          type="search"
          aria-label="Message, transaction or account"
          placeholder="Message, transaction or account"
          autocomplete="off"
          spellcheck={false}
          value={text}
          onInput={(e) => setText(e.currentTarget.value)}
        />
        <button class="main">Find</button>
      </form>
      {address ? (
        <>
          <h2>{`Messages of this ${kind === 'application' ? kind : 'account'}`}</h2>
          <nav class="roles" aria-label="Role of the account">
            {Object.entries(ROLES).map(([key, label]) => (
              <a key={key} href={`#/explorer/${name}?role=${key}`} aria-current={key === role ? 'true' : undefined}>
                {label}
              </a>
            ))}
          </nav>
          {role !== 'recipient' && !kind && !isMessagesOnly(deployment) && (
            <p class="soft">A transfer counts as sent by its refund address, which any third party can name.</p>
          )}
          <Results key={`${address} ${role}`} account={address} role={role} />
        </>
      ) : kind === 'tx' || isHash(transaction) ? (
        <>
          <h2>Messages of this transaction</h2>
          <Results key={transaction} transaction={transaction} />
        </>
      ) : name ? (
        <Notice mood="waits" title="This is none of the three.">
          A message looks like 31337-31338-7, a transaction is 0x and 64 digits, an account is 0x and 40 digits.{' '}
          {mayBeAlgorand && 'On Algorand, use a transaction ID, an address or an application ID. '}
          {transaction.startsWith('0x') && transaction.length < 50 && problem}
        </Notice>
      ) : (
        <>
          <h2>Newest</h2>
          <Results key="" />
        </>
      )}
    </section>
  );
}

interface Page {
  messages: Message[];
  next?: string | undefined;
}

function Results({ account, role = 'any', transaction }: { account?: string; role?: Role; transaction?: string }) {
  const mallard = useCell(bridge);
  const [older, setOlder] = useState<Page>();
  const [olderError, setOlderError] = useState<MallardError>();
  const find = async (signal?: AbortSignal, before?: string): Promise<Page> => {
    const page = { limit: 20, ...(before && { before }) };
    if (account) return mallard.search(account, { ...page, role }, signal);
    if (transaction) return mallard.messages({ ...page, tx: transaction }, signal);
    // Half of all messages are the contracts' own: receipts and validator sets. A search finds those too.
    const { messages, next } = await mallard.messages({ ...page, limit: 60 }, signal);
    return { messages: messages.filter(({ isSystem }) => !isSystem), next };
  };
  const { value, error } = useAnswer(find, [mallard], 3_000);
  if (error && !value) return <Trouble error={error} what="The explorer" />;
  if (!value) return <Waiting rows={6} label="Looking for messages" />;
  const all = [...value.messages, ...(older?.messages ?? [])];
  const messages = all.filter(({ id }, i) => all.findIndex((one) => one.id === id) === i);
  const { next } = older ?? value;
  const showMore = async () => {
    try {
      const page = await find(undefined, next);
      setOlder({ messages: [...messages, ...page.messages], next: page.next });
      setOlderError(undefined);
    } catch (thrown) {
      setOlderError(toError(thrown));
    }
  };
  return (
    <>
      {messages.length ? (
        <MessageList messages={messages} label="Messages" />
      ) : (
        <p class="soft empty">
          {account || transaction
            ? 'This node knows none. Nodes keep the newest only; a transaction shows up once its block has been seen.'
            : 'Nothing has crossed yet. The first message shows up here.'}
        </p>
      )}
      {olderError && <Trouble error={olderError} what="The explorer" />}
      {next && (
        <button class="quiet" onClick={() => void showMore()}>
          Older ones
        </button>
      )}
    </>
  );
}
