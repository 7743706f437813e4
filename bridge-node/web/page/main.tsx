import { render } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { isEvm } from '../../clients/typescript/families.js';
import { AlgorandDialogs } from './algorand/wallet-choice.js';
import { bridge, isAway, readDeployment } from './bridge.js';
import { useCell } from './cell.js';
import { Escrow } from './escrow.js';
import { Explorer } from './explorer.js';
import { isMessagesOnly } from './format.js';
import { GovernanceBanner } from './governance.js';
import { MessageView } from './message.js';
import { Network } from './network.js';
import { route } from './route.js';
import { Transfer } from './transfer.js';
import { WalletButton } from './wallet-button.js';
import { findWallets } from './wallets.js';

const VIEWS = { transfer: 'Transfer', explorer: 'Explorer', escrow: 'Escrow', network: 'Network' };

function Page() {
  const { view: wanted, name } = useCell(route);
  const { deployment } = useCell(bridge);
  const hidden = isMessagesOnly(deployment) ? ['transfer', 'escrow'] : [];
  const view = hidden.length && !['network', 'message'].includes(wanted) ? 'explorer' : wanted;
  const links = Object.entries(VIEWS).filter(([key]) => !hidden.includes(key));
  const main = useRef<HTMLElement>(null);
  const isFirst = useRef(true);
  useEffect(() => {
    document.title = `${VIEWS[view as keyof typeof VIEWS] ?? `Message ${name}`} · Mallard`;
    // Whoever hears the page hears that it is another one.
    if (!isFirst.current) main.current?.focus();
    isFirst.current = false;
  }, [view]);
  return (
    <>
      <header>
        <a class="brand" href="#/transfer">
          <img src="icon.svg" alt="" width="30" height="30" />
          Mallard
        </a>
        <nav aria-label="Views">
          {links.map(([key, label]) => (
            <a key={key} href={`#/${key}`} aria-current={view === key ? 'page' : undefined}>
              {label}
            </a>
          ))}
        </nav>
        {(deployment.chains.length === 0 || deployment.chains.some(isEvm)) && <WalletButton />}
      </header>
      <div role="status" class="away">
        {useCell(isAway) && (
          <p>
            <strong>The bridge node is unreachable.</strong> Transfers in flight do not depend on this page. Reconnecting…
          </p>
        )}
      </div>
      <AlgorandDialogs />
      <GovernanceBanner />
      <main ref={main} tabIndex={-1}>
        {view === 'explorer' ? (
          <Explorer />
        ) : view === 'escrow' ? (
          <Escrow />
        ) : view === 'network' ? (
          <Network />
        ) : view === 'message' ? (
          <MessageView id={name} />
        ) : (
          <Transfer />
        )}
      </main>
    </>
  );
}

findWallets();
void readDeployment();
render(<Page />, document.getElementById('page') as HTMLElement);
