import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chain, MallardError } from '../../client/index.js';
import { readAlgorandAddress } from '../../client/input.js';
import { Cell, useCell } from '../cell.js';
import { shorten } from '../format.js';
import { Account, Dialog, Trouble } from '../parts.js';
import type { Connection, WalletAdapter } from './wallets.js';
import { algorandConnection, availableWallets, notConnected, popupRequest, setConnection } from './wallets.js';

const choosingFor = new Cell<Chain | undefined>(undefined);

export function chooseAlgorandWallet(chain: Chain): void {
  choosingFor.value = chain;
}

/** Shows the connected account as a row of a list of facts. */
export function AlgorandWalletRow({ chain }: { chain: Chain }): JSX.Element {
  const connection = useCell(algorandConnection);
  return (
    <div>
      <dt>Algorand wallet</dt>
      <dd>
        {connection && <span title={connection.account}>{shorten(connection.account)}</span>}
        <button type="button" class="link" onClick={() => chooseAlgorandWallet(chain)}>
          {connection ? 'Change' : 'Connect'}
        </button>
      </dd>
    </div>
  );
}

export function AlgorandDialogs(): JSX.Element | null {
  const chain = useCell(choosingFor);
  const popup = useCell(popupRequest);
  if (!popup) return chain ? <WalletChoice chain={chain} /> : null;
  return (
    <Dialog title="Sign with Lute" onClose={popup.cancel}>
      <p role="status">
        {popup.open
          ? 'Lute opens in a window of its own, at lute.app.'
          : 'If Lute shows no request, close its window and this dialog, allow pop-ups, and try again.'}
      </p>
      <ul class="wallets">
        <li>
          <button class="main" disabled={!popup.open} onClick={popup.open}>
            {popup.open ? 'Open Lute' : 'Confirm in Lute'}
          </button>
        </li>
      </ul>
    </Dialog>
  );
}

function WalletChoice({ chain }: { chain: Chain }): JSX.Element {
  const [offered, setOffered] = useState<Connection[]>();
  const [error, setError] = useState<MallardError>();
  const current = useCell(algorandConnection);
  const close = () => (choosingFor.value = undefined);
  const finish = (connection: Connection | undefined) => {
    setConnection(connection);
    close();
  };
  const connect = async (wallet: WalletAdapter) => {
    setError(undefined);
    try {
      const accounts = (await wallet.accounts(chain)).map((one) => readAlgorandAddress('account', one).address);
      const connections = accounts.map((account) => ({ wallet, account }));
      if (connections.length === 0) throw new Error('it shares no account');
      if (connections.length === 1) finish(connections[0]);
      else setOffered(connections);
    } catch (cause) {
      setError(notConnected(cause));
    }
  };
  const choices = offered
    ? offered.map((one) => ({ key: one.account, label: <Account value={one.account} />, choose: () => finish(one) }))
    : availableWallets().map((one) => ({ key: one.id, label: one.name, choose: () => void connect(one) }));
  return (
    <Dialog title={offered ? 'Choose an account' : 'Choose an Algorand wallet'} onClose={close}>
      <ul class="wallets">
        {choices.map(({ key, label, choose }) => (
          <li key={key}>
            <button class="quiet" onClick={choose}>
              {label}
            </button>
          </li>
        ))}
      </ul>
      {!offered && <p class="soft">Wallets that connect by QR code, such as Pera and Defly, cannot sign on this page.</p>}
      {current && (
        <button class="link" onClick={() => finish(undefined)}>
          Disconnect
        </button>
      )}
      {error && <Trouble error={error} what="The wallet" />}
    </Dialog>
  );
}
