import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { AlgorandBridge, UnsignedGroup } from '../../../clients/typescript/algorand/index.js';
import type { Chain, MallardError, Message } from '../../../clients/typescript/index.js';
import { assetOn } from '../../../clients/typescript/tokens.js';
import { bridge, toError, useAnswer } from '../bridge.js';
import { useCell } from '../cell.js';
import { symbolOf, tokenOf } from '../format.js';
import { Notice, Trouble } from '../parts.js';
import { findEarlier, openAlgorand, showSent, signerOf } from './sending.js';
import { AlgorandWalletRow, chooseAlgorandWallet } from './wallet-choice.js';
import { algorandConnection } from './wallets.js';

const POLL_MILLIS = 15_000;
const STAGES = { checking: 'Checking…', signing: 'Confirm in your wallet', submitting: 'Sending…', done: 'Confirmed' };

interface GroupButtonProps {
  chain: Chain;
  label: string;
  build: (algorand: AlgorandBridge, account: string) => Promise<UnsignedGroup>;
  onDone?: () => void;
}

/** Builds a group for the connected account, has it signed, and sends it. */
function GroupButton({ chain, label, build, onDone }: GroupButtonProps): JSX.Element {
  const [stage, setStage] = useState<keyof typeof STAGES>();
  const [error, setError] = useState<MallardError>();
  const connection = useCell(algorandConnection);
  const send = async () => {
    if (!connection) return chooseAlgorandWallet(chain);
    setError(undefined);
    setStage('checking');
    try {
      const algorand = await openAlgorand(chain);
      await algorand.send(await build(algorand, connection.account), signerOf(connection, chain, setStage));
      setStage('done');
      onDone?.();
    } catch (thrown) {
      setStage(undefined);
      setError(toError(thrown));
    }
  };
  return (
    <div class="action">
      <button type="button" class="main" disabled={!!stage} onClick={() => void send()}>
        {stage ? STAGES[stage] : label}
      </button>
      {error && <Trouble error={error} what={label} />}
    </div>
  );
}

/** Offers the connected account an opt-in. */
export function OptIn(props: { chain: Chain; asset: string; symbol: string; onDone: () => void }): JSX.Element {
  const { chain, asset, symbol, onDone } = props;
  return (
    <>
      <Notice mood="waits" title={`Your account must opt in to ${symbol} first.`}>
        {`It is asset ${asset} on ${chain.name}. Opting in raises your minimum balance by 0.1 ALGO.`}
      </Notice>
      <GroupButton
        key={asset}
        chain={chain}
        label={`Opt in to ${symbol}`}
        build={(algorand, account) => algorand.buildOptIn(account, asset)}
        onDone={onDone}
      />
    </>
  );
}

/** Offers the release of a payout that waits on Algorand, and to its owner the opt-in that it may need first. */
export function Release({ chain, message }: { chain: Chain; message: Message }): JSX.Element {
  const { deployment } = useCell(bridge);
  const account = useCell(algorandConnection)?.account;
  const [optIns, setOptIns] = useState(0);
  const { display, waits } = message.transfer ?? {};
  const owner = message.stream.startsWith(`${chain.id}-`) ? display?.refundTo : display?.recipient;
  const token = tokenOf(deployment, message);
  const asset = token && assetOn(token, chain.id)?.id;
  const ask = async () =>
    !!asset && !!account && account === owner && !(await (await openAlgorand(chain)).isOptedIn(account, asset));
  const { value: needsOptIn } = useAnswer(ask, [account, owner, asset, optIns], POLL_MILLIS);
  return (
    <div class="help">
      {needsOptIn && asset ? (
        <OptIn chain={chain} asset={asset} symbol={symbolOf(deployment, token)} onDone={() => setOptIns(optIns + 1)} />
      ) : (
        <GroupButton
          key={waits?.untilMillis}
          chain={chain}
          label="Release tokens"
          build={(algorand, sender) => algorand.buildRelease(message, sender)}
        />
      )}
      <dl class="facts">
        <AlgorandWalletRow chain={chain} />
      </dl>
    </div>
  );
}

/** Reports that an attempt was sent after all, although a reload or an error hid its outcome. */
export function EarlierTransfer({ chain, account }: { chain: Chain; account: string }): JSX.Element | null {
  const { value } = useAnswer(() => findEarlier(chain, account), [chain.id, account], POLL_MILLIS);
  if (!value) return null;
  return (
    <Notice mood="waits" title="Your earlier transfer was sent.">
      Check it before you send another.
      <button type="button" class="link" onClick={() => showSent(chain, account, value, false)}>
        Show it
      </button>
    </Notice>
  );
}
