// The transfer form's choice of a token, and what it says about the contract that carries it.
import type { JSX } from 'preact';
import { zeroAddress } from 'viem';
import type { Quote, RouteEnd, TokenRoute } from '../../clients/typescript/index.js';
import type { ListedToken } from '../../clients/typescript/tokens.js';
import { bridge } from './bridge.js';
import { useCell } from './cell.js';
import { crosses, routeName } from './fields.js';
import { addressOn, isClosed, labelOf, nameOf, tokensOf, withChainNames } from './format.js';
import { Hex } from './parts.js';

interface Chosen {
  token: ListedToken | undefined;
  from: number;
  to: number;
}

/** Lists the tokens that can cross. The TokenBridge and a route may carry the same token, so they form two groups. */
export function TokenField({
  token,
  from,
  to,
  onChange,
}: Chosen & { onChange: (token: ListedToken | undefined) => void }): JSX.Element {
  const { deployment } = useCell(bridge);
  const valueOf = (one: ListedToken) => (one.route ? `route:${routeName(one, from)}` : addressOn(one, from));
  const tokens = tokensOf(deployment, from).filter(
    (one) => crosses(one, from, to) && (!isClosed(one, from, to) || (token && valueOf(one) === valueOf(token))),
  );
  const [bridged = [], routed = []] = [false, true].map((isRouted) =>
    tokens
      .filter(({ route }) => !!route === isRouted)
      .map((one) => (
        <option key={valueOf(one)} value={valueOf(one)}>
          {labelOf(deployment, one, from)}
        </option>
      )),
  );
  return (
    <select
      aria-label="Token"
      class={token?.route && 'long'}
      value={(token && valueOf(token)) ?? ''}
      onChange={(event) => onChange(tokens.find((one) => valueOf(one) === event.currentTarget.value))}
    >
      {!token && <option value="">–</option>}
      {routed.length > 0 && bridged.length > 0 ? <optgroup label="TokenBridge">{bridged}</optgroup> : bridged}
      {routed.length > 0 && <optgroup label="Issuers’ token routes">{routed}</optgroup>}
    </select>
  );
}

/** Names the contract that carries the token, which no symbol can fake. */
export function Carrier({ token }: { token: ListedToken }): JSX.Element {
  return (
    <div>
      <dt>Via</dt>
      <dd>{token.route ? 'The issuer’s token route' : 'The TokenBridge'}</dd>
    </div>
  );
}

/** Says whom a route's holders trust and how a failed transfer is refunded, with each chain's accounts folded below. */
export function Trust({ route, terms }: { route: TokenRoute; terms: NonNullable<Quote['route']> }): JSX.Element {
  const { deployment } = useCell(bridge);
  return (
    <section class="notice trust" aria-label="Whom you trust">
      <strong>Whom you trust</strong>
      <p>{withChainNames(deployment, terms.trust)}</p>
      <p>{withChainNames(deployment, terms.refund)}</p>
      <details>
        <summary>Contracts and roles</summary>
        {route.at.map((end) => (
          <Roles key={end.chain} end={end} />
        ))}
      </details>
    </section>
  );
}

function Roles({ end: { chain, address, token, issuer, guardian, verifier } }: { end: RouteEnd }): JSX.Element {
  const { deployment } = useCell(bridge);
  const accounts = {
    Route: address,
    Token: token !== zeroAddress && token,
    Issuer: issuer,
    Guardian: guardian,
    Verifier: verifier,
  };
  return (
    <>
      <b>{nameOf(deployment, chain)}</b>
      <dl class="facts">
        {Object.entries(accounts).map(
          ([role, account]) =>
            account && (
              <div key={role}>
                <dt>{role}</dt>
                <dd>
                  <Hex value={account} chain={chain} />
                </dd>
              </div>
            ),
        )}
      </dl>
    </>
  );
}
