import type { JSX } from 'preact';
import { zeroAddress } from 'viem';
import type { Deployment, EscrowCover, NativeToken } from '../../clients/typescript/index.js';
import { bridge, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { amountOf, coinOf, coinsOf, nameOf } from './format.js';
import { Notice, Trouble, Waiting } from './parts.js';

const POLL_MILLIS = 15_000;

const EXPLANATIONS: Record<EscrowCover['basis'], (here: string, there: string) => string> = {
  bonds: (_, there) => `This is the least that a quorum of the validators of ${there} has bonded.`,
  staking_module: (_, there) => `The validators of ${there} post no bonds, so the bridge can slash nothing.`,
  ledger: (_, there) => `${there} is a ledger, which has no bonds.`,
  not_reportable: (here) => `A forgery can be slashed only after ${here} has confirmed a validator set update.`,
  foreign_set: (here, there) => `${here} trusts a validator set that is not in the registry of ${there}. Do not send.`,
  no_trusted_set: (here, there) => `${here} trusts no validator set of ${there} now, and accepts nothing from it.`,
  unknown: (_, there) => `This node has no chain file of ${there}.`,
};

/** Shows each chain's escrow beside the stake that can be slashed for it. */
export function Escrow(): JSX.Element {
  const mallard = useCell(bridge);
  const { value, error } = useAnswer((signal) => mallard.escrow(signal), [mallard], POLL_MILLIS);
  return (
    <section class="escrow" aria-labelledby="title">
      <h1 id="title">Escrow</h1>
      <p class="lead">
        A quorum of one chain’s validators could forge a message and take the tokens that are locked for their chain.
        They would lose their slashable stake, which compensates no holder.
      </p>
      {error && error.kind !== 'node-away' && <Trouble error={error} what="The escrow" />}
      {!value && (!error || error.kind === 'node-away') && <Waiting rows={6} label="Reading the chains" />}
      {value?.isComplete === false && (
        <Notice mood="waits" title="Chains or tokens may be missing.">
          A chain is unreachable, or the node is still reading its logs.
        </Notice>
      )}
      <div class="chains">
        {value?.connections.map((cover) => (
          <Connection key={[cover.chain, cover.remote].join()} cover={cover} deployment={mallard.deployment} />
        ))}
      </div>
    </section>
  );
}

function Connection({ cover, deployment }: { cover: EscrowCover; deployment: Deployment }): JSX.Element {
  const here = nameOf(deployment, cover.chain);
  const there = nameOf(deployment, cover.remote);
  const id = ['escrow', cover.chain, cover.remote].join('-');
  return (
    <section class="chain" aria-labelledby={id}>
      <h2 id={id}>{`Locked on ${here} for ${there}`}</h2>
      <dl class="facts">
        {cover.escrow.map(({ address, symbol, decimals, amount }) => {
          const isNative = address === zeroAddress;
          return (
            <div key={address}>
              <dt>{isNative ? 'Native token' : 'Token'}</dt>
              <dd>{`${amountOf(amount, decimals)} ${isNative ? coinOf(deployment, cover.chain).symbol : symbol}`}</dd>
            </div>
          );
        })}
        <div>
          <dt>{`Slashable on ${there}`}</dt>
          <dd>
            <b>{slashableOf(cover, deployment)}</b>
          </dd>
        </div>
      </dl>
      <p class="soft">{EXPLANATIONS[cover.basis](here, there)}</p>
      {cover.basis === 'bonds' && <Comparison cover={cover} deployment={deployment} />}
    </section>
  );
}

/** Stake has 18 decimals on every chain, also where the native token has fewer. */
function stakeOf(units: string, token: NativeToken): string {
  return coinsOf(units, { ...token, decimals: 18 });
}

function slashableOf({ slashableStake, remote, basis }: EscrowCover, deployment: Deployment): string {
  if (slashableStake === undefined) return basis === 'unknown' ? 'Unknown' : 'No quorum';
  return slashableStake === '0' ? 'None' : stakeOf(slashableStake, coinOf(deployment, remote));
}

function Comparison({ cover, deployment }: { cover: EscrowCover; deployment: Deployment }): JSX.Element {
  const { comparison } = cover;
  if (!comparison) return <p class="soft">No exchange rate is known, so the escrow is not compared with the stake.</p>;
  const own = coinOf(deployment, cover.chain);
  const other = coinOf(deployment, cover.remote);
  const there = nameOf(deployment, cover.remote);
  const rate = comparison.rate.toLocaleString('en', { maximumSignificantDigits: 6 });
  const hasOthers = cover.escrow.some(({ address }) => address !== zeroAddress);
  return (
    <div class={comparison.isCovered ? 'notice good' : 'notice waits'}>
      <strong>
        {`The locked ${own.symbol} is worth ${stakeOf(comparison.escrowValue, other)} on ${there}: `}
        {comparison.isCovered ? 'within the slashable stake.' : 'more than the slashable stake.'}
      </strong>
      <p>
        {`The rate of ${rate} ${other.symbol} for 1 ${own.symbol} comes from the message prices that the administrators `}
        set, not from a market.
        {hasOthers && ' Other tokens have no known rate, and are not counted.'}
      </p>
    </div>
  );
}
