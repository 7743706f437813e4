import { useState } from 'preact/hooks';
import { type MallardError } from '../../clients/typescript/index.js';
import { explain } from '../../clients/typescript/reasons.js';
import { Cell, useCell } from './cell.js';
import { shorten } from './format.js';
import { Dialog, Notice } from './parts.js';
import { connected, connectWallet, forgetWallet, type FoundWallet, found } from './wallets.js';

const isChoosing = new Cell(false);

/** Opens the choice of wallets from anywhere. */
export function chooseWallet(): void {
  isChoosing.value = true;
}

export function WalletButton() {
  const now = useCell(connected);
  return (
    <>
      <button
        class="quiet wallet"
        onClick={chooseWallet}
        aria-label={now ? `Wallet ${shorten(now.account)}` : undefined}
      >
        {now ? shorten(now.account) : 'Connect wallet'}
      </button>
      {useCell(isChoosing) && <WalletChoice />}
    </>
  );
}

function WalletChoice() {
  const [error, setError] = useState<MallardError>();
  const wallets = useCell(found);
  const now = useCell(connected);
  const close = () => (isChoosing.value = false);
  const choose = async (wallet: FoundWallet) => {
    try {
      await connectWallet(wallet);
      close();
    } catch (thrown) {
      setError(explain(thrown));
    }
  };
  return (
    <Dialog title={wallets.length ? 'Choose a wallet' : 'No wallet detected'} onClose={close}>
      {wallets.length === 0 && (
        <p>
          Install a wallet extension, then reload this page. On a phone, open this page in your wallet app’s browser.
        </p>
      )}
      <ul class="wallets">
        {wallets.map((wallet) => (
          <li key={wallet.info.uuid}>
            <button class="quiet" onClick={() => void choose(wallet)}>
              {wallet.info.icon && <img src={wallet.info.icon} alt="" width="28" height="28" />}
              {wallet.info.name}
              {now?.wallet === wallet && <span class="soft">{shorten(now.account)}</span>}
            </button>
          </li>
        ))}
      </ul>
      {now && (
        <button class="link" onClick={() => (forgetWallet(), close())}>
          Disconnect
        </button>
      )}
      {error && (
        <Notice mood="bad" title={error.message}>
          {error.remedy}
        </Notice>
      )}
    </Dialog>
  );
}
