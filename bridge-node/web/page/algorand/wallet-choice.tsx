import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Chain, MallardError } from '../../../clients/typescript/index.js';
import { readAlgorandAddress } from '../../../clients/typescript/input.js';
import { Cell, useCell } from '../cell.js';
import { shorten } from '../format.js';
import { Account, Dialog, Trouble } from '../parts.js';
import type { Connection, WalletAdapter } from './wallets.js';
import {
  algorandConnection,
  allowedMobileWallets,
  availableWallets,
  mobileRequest,
  notConnected,
  popupRequest,
  setConnection,
} from './wallets.js';

/** A new object for each request, which replaces a dialog that still waits for its wallet. */
const choosingFor = new Cell<{ chain: Chain } | undefined>(undefined);

export function chooseAlgorandWallet(chain: Chain): void {
  choosingFor.value = { chain };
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

export function AlgorandDialogs(): JSX.Element {
  const choice = useCell(choosingFor);
  return (
    <>
      {choice && <WalletChoice key={choice} chain={choice.chain} />}
      <LuteRequest />
      <MobileRequest />
    </>
  );
}

/** Not modal, because that would disable the dialogs of the wallet's library. */
function Waiting({ onCancel, children }: { onCancel?: () => void; children: ComponentChildren }): JSX.Element {
  return (
    <aside class="wallet-request" aria-label="Wallet request">
      <p role="status">{children}</p>
      {onCancel && (
        <button class="quiet" onClick={onCancel}>
          Cancel
        </button>
      )}
    </aside>
  );
}

function MobileRequest(): JSX.Element | null {
  const request = useCell(mobileRequest);
  if (!request) return null;
  return (
    <Waiting onCancel={request.cancel}>
      <strong>Confirm in {request.name}.</strong> If it shows no request, cancel and connect it again.
    </Waiting>
  );
}

function LuteRequest(): JSX.Element | null {
  const popup = useCell(popupRequest);
  if (!popup) return null;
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
  const [mobile, setMobile] = useState<WalletAdapter[]>();
  const [pairing, setPairing] = useState<WalletAdapter>();
  const [offered, setOffered] = useState<Connection[]>();
  const [error, setError] = useState<MallardError>();
  const current = useCell(algorandConnection);
  useEffect(() => void allowedMobileWallets().then(setMobile, (cause) => setError(notConnected(cause))), []);
  const close = () => (choosingFor.value = undefined);
  const finish = (connection: Connection | undefined) => {
    setConnection(connection);
    close();
  };
  const connect = async (wallet: WalletAdapter) => {
    setError(undefined);
    if (wallet.hasOwnDialog) setPairing(wallet);
    try {
      const accounts = (await wallet.accounts(chain)).map((one) => readAlgorandAddress('account', one).address);
      const connections = accounts.map((account) => ({ wallet, account }));
      if (connections.length === 0) throw new Error('it shares no account');
      if (connections.length === 1) finish(connections[0]);
      else setOffered(connections);
    } catch (cause) {
      setError(notConnected(cause));
    }
    setPairing(undefined);
  };
  if (pairing) return <Waiting>Connecting to {pairing.name}…</Waiting>;
  const wallets = [...availableWallets(), ...(mobile ?? [])];
  const choices = offered
    ? offered.map((one) => ({ key: one.account, label: <Account value={one.account} />, choose: () => finish(one) }))
    : wallets.map((one) => ({ key: one.id, label: one.name, choose: () => void connect(one) }));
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
      {!offered && mobile?.length === 0 && <p class="soft">This node’s operator has not enabled Pera or Defly.</p>}
      {current && (
        <button class="link" onClick={() => finish(undefined)}>
          Disconnect
        </button>
      )}
      {error && <Trouble error={error} what="The wallet" />}
    </Dialog>
  );
}
