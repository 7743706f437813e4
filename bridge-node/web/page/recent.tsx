import type { Mallard, Message } from '../../clients/typescript/index.js';
import { algorandConnection } from './algorand/wallets.js';
import { bridge, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { Incomplete } from './history.js';
import { isOwn } from './own.js';
import { MessageList, Waiting } from './parts.js';
import { type Connected, connected } from './wallets.js';

const RECENT_MAX = 8;

/** Lists an account's transfers, and those among them that it has really sent or received. */
async function readTransfers(mallard: Mallard, holder: Connected | string, signal: AbortSignal) {
  const account = typeof holder === 'string' ? holder : holder.account;
  const { transfers, unknown } = await mallard.transferPage(account, { limit: 50 }, signal);
  const isHolders = (message: Message) =>
    typeof holder === 'string'
      ? [message.transfer?.display?.sender, message.transfer?.display?.recipient].includes(holder)
      : isOwn(mallard.deployment, message, holder);
  const areOwn = await Promise.all(transfers.map(isHolders));
  return { account, transfers, unknown, own: transfers.filter((_, i) => areOwn[i]) };
}

/** Shows the connected accounts' transfers, in both directions. */
export function Recent() {
  const wallet = useCell(connected);
  const mallard = useCell(bridge);
  const hasAlgorand = mallard.deployment.chains.some(({ family }) => family === 'algorand');
  const algorandAccount = useCell(algorandConnection)?.account;
  const holders = [wallet, hasAlgorand && algorandAccount].flatMap((holder) => holder || []);
  const ask = async (signal: AbortSignal) => {
    const lists = await Promise.all(holders.map((holder) => readTransfers(mallard, holder, signal)));
    const all = [...new Map(lists.flatMap((list) => list.own).map((one) => [one.id, one])).values()];
    if (lists.length > 1) all.sort((one, other) => (other.stages[0]?.millis ?? 0) - (one.stages[0]?.millis ?? 0));
    const own = all.slice(0, RECENT_MAX);
    const isHidden = ({ id }: Message) => !own.some((one) => one.id === id);
    const unknown = lists.find((list) => list.unknown)?.unknown;
    return { own, unknown, longer: lists.filter(({ transfers }) => transfers.some(isHidden)) };
  };
  const { value, error } = useAnswer(ask, [wallet?.account, algorandAccount, mallard], 4_000);
  return (
    <aside aria-labelledby="recent">
      <h2 id="recent">Your transfers</h2>
      {holders.length === 0 ? (
        <p class="soft">Connect a wallet to see your transfer history.</p>
      ) : value?.own.length ? (
        <MessageList messages={value.own} label="Your transfers" />
      ) : value ? (
        <p class="soft">{value.unknown ? 'No transfers found.' : 'No transfers yet.'}</p>
      ) : error ? (
        <p class="soft">{error.message}</p>
      ) : (
        <Waiting label="Loading your transfers" />
      )}
      <Incomplete unknown={value?.unknown} />
      {value?.longer.map(({ account }) => (
        <p key={account} class="hint">
          <a href={`#/explorer/${account}`}>All messages of your {account === algorandAccount && 'Algorand '}account</a>
        </p>
      ))}
    </aside>
  );
}
