import { useEffect, useState } from 'preact/hooks';
import { isHash } from 'viem';
import { algorandKindOf, isEvm } from '../../clients/typescript/families.js';
import { parseAddress, trim } from '../../clients/typescript/input.js';
import { Activity } from './activity.js';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import { explorerLink, Filters, readFilter } from './filters.js';
import { isMessagesOnly } from './format.js';
import { Notice } from './parts.js';
import { Results } from './results.js';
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
    location.hash = /^\d+-\d+-\d+$/.test(wanted) ? `#/message/${wanted}` : explorerLink(wanted, { role: '' });
  };
  const role = (Object.keys(ROLES) as Role[]).find((one) => one === query.get('role')) ?? 'any';
  const filter = readFilter(query);
  const resultsKey = [name, role, filter.stream, filter.category].join();
  const { deployment } = useCell(bridge);
  // A node without chain files does not list its chains, and then judges the text itself.
  const mayBeAlgorand = deployment.chains.length === 0 || !deployment.chains.every(isEvm);
  const kind = mayBeAlgorand ? algorandKindOf(trim(name)) : undefined;
  const { address: hexAddress, problem } = parseAddress(name);
  const address = kind && kind !== 'tx' ? trim(name) : hexAddress;
  const transaction = kind ? trim(name) : trim(name).toLowerCase();
  return (
    <section class="explorer" aria-labelledby="title">
      <h1 id="title">Explorer</h1>
      {isMessagesOnly(deployment) && <p class="lead">This bridge carries messages, but no tokens.</p>}
      <form role="search" class="joined" onSubmit={search}>
        <input
          type="search"
          aria-label="Message ID, transaction or address"
          placeholder="Message ID, transaction or address"
          autocomplete="off"
          spellcheck={false}
          value={text}
          onInput={(e) => setText(e.currentTarget.value)}
        />
        <button class="main">Search</button>
      </form>
      <Filters />
      {address ? (
        <>
          <h2>{`Messages of this ${kind === 'application' ? kind : 'account'}`}</h2>
          <nav class="roles" aria-label="Role of the account">
            {Object.entries(ROLES).map(([key, label]) => (
              <a key={key} href={explorerLink(name, { role: key })} aria-current={key === role ? 'true' : undefined}>
                {label}
              </a>
            ))}
          </nav>
          {role !== 'recipient' && !kind && !isMessagesOnly(deployment) && (
            <p class="soft">A transfer counts as sent by its refund address, which any third party can name.</p>
          )}
          <Results key={resultsKey} {...filter} account={address} role={role} />
        </>
      ) : kind === 'tx' || isHash(transaction) ? (
        <>
          <h2>Messages of this transaction</h2>
          <Results key={resultsKey} {...filter} transaction={transaction} />
        </>
      ) : name ? (
        <Notice mood="waits" title="Not a message ID, transaction or address.">
          A message ID looks like 31337-31338-7. A transaction hash is 0x and 64 hex digits, and an address 0x and 40.{' '}
          {mayBeAlgorand && 'On Algorand, use a transaction ID, an address or an application ID. '}
          {transaction.startsWith('0x') && transaction.length < 50 && problem}
        </Notice>
      ) : (
        <>
          <Activity stream={filter.stream} />
          <h2>Latest messages</h2>
          <Results key={resultsKey} {...filter} />
        </>
      )}
    </section>
  );
}
