import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Mallard, MallardError } from '../../clients/typescript/index.js';
import { bridge, toError } from './bridge.js';
import { useCell } from './cell.js';
import { Notice } from './parts.js';
import { chooseWallet } from './wallet-button.js';
import { connected } from './wallets.js';

interface Props {
  label: string;
  done: string;
  isAside?: boolean;
  /** Whether the account has received gas since an attempt failed for lack of it. That error is then hidden. */
  isFunded?: boolean;
  act: (mallard: Mallard) => Promise<unknown>;
  onError?: (error: MallardError) => void;
}

/** A button for an action that the wallet has to confirm. */
export function Ask({ label, done, isAside, isFunded, act, onError }: Props): JSX.Element {
  const [state, setState] = useState<'busy' | 'done' | MallardError>();
  const wallet = useCell(connected);
  const ask = async () => {
    if (!wallet) return chooseWallet();
    setState('busy');
    try {
      await act(bridge.value.withWallet(wallet.wallet.provider));
      setState('done');
    } catch (error) {
      setState(toError(error));
      onError?.(toError(error));
    }
  };
  return (
    <div class="help">
      <button
        class={isAside ? 'quiet' : 'main'}
        disabled={state === 'busy' || state === 'done'}
        onClick={() => void ask()}
      >
        {state === 'busy' ? 'Confirm in your wallet' : state === 'done' ? done : label}
      </button>
      {state instanceof Error && !(isFunded && state.shortfall) && (
        <Notice mood="bad" title={state.message}>
          {state.remedy}
        </Notice>
      )}
    </div>
  );
}
