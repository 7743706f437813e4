import { useEffect, useState } from 'preact/hooks';
import { type Address, formatUnits, zeroAddress } from 'viem';
import { isEvm } from '../../clients/typescript/families.js';
import type { Chain, Deployment, NativeToken, Quote, QuoteWarning, SendStep } from '../../clients/typescript/index.js';
import { isSame, MallardError, nativeTokenOf } from '../../clients/typescript/index.js';
import { findRefusal } from '../../clients/typescript/quote.js';
import { endOn } from '../../clients/typescript/routes.js';
import { assetOn, roundDown, smallestAmount } from '../../clients/typescript/tokens.js';
import { EarlierTransfer, OptIn } from './algorand/actions.js';
import { openAlgorand, sendFromAlgorand, signerOf } from './algorand/sending.js';
import { useSmartAccountCheck } from './algorand/smart-account.js';
import { AlgorandWalletRow, chooseAlgorandWallet } from './algorand/wallet-choice.js';
import { algorandConnection } from './algorand/wallets.js';
import { bridge, deploymentError, toError, useAnswer } from './bridge.js';
import { Cell, useCell } from './cell.js';
import { type Fields, readAmount, readFields, readRecipient, routeName } from './fields.js';
import { Findings } from './findings.js';
import { addressOn, amountOf, coinsOf, nameOf, namesOf, roughly, roundedUp, shorten, tokenChainsOf, withChainNames } from './format.js';
import { buyGasFor, GasChoice, NO_GAS, reserveFor } from './gas.js';
import { noteSent } from './own.js';
import { Account, Notice, Trouble, Waiting } from './parts.js';
import { Recent } from './recent.js';
import { noteQuery, replaceRoute, route } from './route.js';
import { Carrier, TokenField, Trust } from './token-choice.js';
import { chooseWallet } from './wallet-button.js';
import { connected } from './wallets.js';

const QUOTE_MILLIS = 6_000;
const TYPING_MILLIS = 250;
/** A longer amount needs a smaller font to fit on a phone. */
const LARGE_DIGITS_MAX = 6;
/** Nobody sends what he has had in view for less than that. */
const LOOK_MILLIS = 1_000;
/** Warnings that mean nothing until an amount is typed. */
const AMOUNT_WARNINGS = ['balance', 'recipient-below-minimum'];
/** Warnings after which a transfer could wait indefinitely, the gravest first. */
const OBSTACLES: Partial<Record<QuoteWarning['code'], string>> = {
  'stream-halted': 'this route is halted',
  'stream-diverged': 'the two chains disagree about this route',
  'destination-unchecked': 'the destination is unreachable',
  'destination-stalled': 'the destination makes no blocks',
  overdue: 'earlier messages are overdue',
  'no-quorum': 'too few validators are reachable',
  paused: 'transfers are paused',
  'route-untracked': 'this node does not serve the route',
};

type Step = SendStep | 'asking' | 'submitting';

/** What became of the transaction that was sent last, for the view that follows it. */
export const sendingError = new Cell<{ sentAs: string; error: MallardError } | undefined>(undefined);

export function Transfer() {
  const { deployment } = useCell(bridge);
  const error = useCell(deploymentError);
  return (
    <div class="split">
      <section aria-labelledby="title">
        <h1 id="title">Transfer tokens</h1>
        {deployment.chains.length > 1 ? (
          <Form deployment={{ ...deployment, chains: tokenChainsOf(deployment) }} />
        ) : error && error.kind !== 'node-away' ? (
          <Trouble error={error} what="Transfer" />
        ) : (
          <Waiting rows={5} label="Loading chains and tokens" />
        )}
      </section>
      <Recent />
    </div>
  );
}

function Form({ deployment }: { deployment: Deployment }) {
  const { query, changes } = useCell(route);
  const fields = readFields(deployment, query);
  const [isAskedWhom, setAskedWhom] = useState(!!fields.recipient);
  const [step, setStep] = useState<Step>();
  const [error, setError] = useState<MallardError>();
  const [isChecked, setChecked] = useState(false);
  const wallet = useCell(connected);
  const { from, to, token, amount, recipient, unknown } = fields;
  const algorand = useCell(algorandConnection);
  const [fromAlgorand, toAlgorand] = [from, to].map((id) => deployment.chains.find((one) => one.id === id && !isEvm(one)));
  const algorandEnd = fromAlgorand ?? toAlgorand;
  const [account, accountThere] = [fromAlgorand, toAlgorand].map((end) => (end ? algorand : wallet)?.account);
  const lacksAccountThere = !!algorandEnd && !accountThere;
  const isOther = isAskedWhom || !!recipient || lacksAccountThere;
  const { isSeen, isChanged } = useLook(changes, !!(amount || recipient));
  const [names, namesThere] = [from, to].map((id) => token && namesOf(deployment, token, id));
  const { units, problem } = readAmount(amount, names);
  const smallest = smallestAmount(token, from, to);
  const { address: other, problem: recipientProblem, isTyped } = readRecipient(recipient, !!toAlgorand);
  const isRecipientWrong = isOther && !other;
  // Not while it is being typed.
  const isRecipientBlamed = isRecipientWrong && (isChecked || isTyped);
  // Between EVM chains, the recipient is the sender by default.
  const payee = isOther ? other : algorandEnd && accountThere;
  const address = token && addressOn(token, from);
  const routeEnd = token?.route && endOn(token.route, from);
  const request = address && {
    from,
    to,
    token: address,
    amount: units ?? smallest,
    ...(payee && { recipient: payee }),
    ...(routeEnd && { route: routeEnd.address }),
  };
  const algorandRequest = { sender: account ?? '', to, asset: BigInt(address ?? 0), recipient: payee ?? '' };
  const { quote, lastQuote, isQuoted, parties, quoteError, refreshQuote } = useQuote(request, account);
  // A choice lapses when the chains, the token or an account change, or when a link changes the form.
  const subject = `${parties} ${changes}`;
  const [gasChosenFor, chooseGasFor] = useState<string>();
  const [risks, setRisks] = useState<{ subject: string; accepted: string[] }>();
  useEffect(() => setRisks(undefined), [subject]);
  const accepted = risks?.subject === subject ? risks.accepted : [];
  const offer = gasChosenFor === subject ? lastQuote?.gas : undefined;
  const gasReserve = offer && address === zeroAddress ? reserveFor(offer) : 0n;
  const isIncomplete = deployment.isComplete === false;
  const there = nameOf(deployment, to);
  const isOwnEvmAccount = !!fromAlgorand && !!wallet && isSame(payee ?? '', wallet.account);
  const mayLackCodeThere = !!lastQuote && !lastQuote.warnings.some(({ code }) => code === 'recipient-is-a-contract');
  const ownFindings = useSmartAccountCheck(isOwnEvmAccount && mayLackCodeThere ? wallet : undefined, there);

  // Whoever wants to name somebody types at once.
  useEffect(() => {
    if (isAskedWhom && !recipient) document.getElementById('recipient')?.focus();
  }, [isAskedWhom]);

  const change = (next: Partial<Fields>) => {
    const { from, to, token, amount, recipient } = { ...fields, ...next };
    const named = (key: string) => query.get(key) ?? '';
    const isChosen = token || next.from || next.to;
    noteQuery('transfer', {
      from: isChosen ? `${from}` : named('from'),
      to: isChosen ? `${to}` : named('to'),
      token: token ? (addressOn(token, from) ?? (token.route ? '' : token.home.address)) : named('token'),
      route: token ? routeName(token, from) : named('route'),
      amount,
      recipient,
    });
    setError(undefined);
  };
  const submit = async (event: Event) => {
    event.preventDefault();
    setChecked(!!account);
    if (!account) return chooseWalletFor(fromAlgorand);
    if (!request || !units || isRecipientWrong) return document.getElementById(units ? 'recipient' : 'amount')?.focus();
    setError(undefined);
    setStep('asking');
    const accept = warnings.map(({ code }) => code).filter((code) => accepted.includes(code));
    let sentAs: string | undefined;
    const onStep = (next: SendStep) => {
      setStep(next);
      if (next.step !== 'sent') return;
      sentAs = next.transaction;
      sendingError.value = undefined;
      location.hash = `#/message/${next.transaction}?from=${request.from}&account=${account}`;
    };
    try {
      if (fromAlgorand && algorand) {
        const signer = signerOf(algorand, fromAlgorand, (now) => setStep(now === 'signing' ? { step: 'confirm' } : now));
        return await sendFromAlgorand(fromAlgorand, { ...algorandRequest, amount: units }, signer, { accept });
      }
      const message = await bridge.value.withWallet(wallet?.wallet.provider).transfer(request, { onStep, accept });
      const { id, transaction = '' } = message;
      noteSent(account, id, transaction);
      const purchase = offer && { from, to, offer, recipient: (payee ?? account) as Address };
      if (purchase) void buyGasFor({ id, sourceTransaction: transaction }, purchase, accept);
      if (route.value.view === 'message' && route.value.name === sentAs)
        replaceRoute(`#/message/${id}?tx=${transaction}`);
    } catch (thrown) {
      const failure = toError(thrown);
      if (sentAs) sendingError.value = { sentAs, error: failure };
      else if (!failure.warning) setError(failure);
      else {
        // The new quote shows the remedy and any choice.
        setError(new MallardError('refused', 'Nothing was sent.', withChainNames(deployment, failure.warning.text)));
        refreshQuote();
      }
    } finally {
      setStep(undefined);
    }
  };
  const takeMax = async () => {
    if (!account || !request || !names) return;
    if (algorandEnd && !payee)
      return setError(new MallardError('refused', 'The recipient is missing.', 'Enter it first, then press Max.'));
    setStep('asking');
    try {
      const all = fromAlgorand
        ? await (await openAlgorand(fromAlgorand)).maxAmount(algorandRequest)
        : await bridge.value.withWallet(wallet?.wallet.provider).maxAmount(request);
      const most = all > gasReserve ? roundDown(all - gasReserve, smallest) : 0n;
      if (most === 0n && BigInt(quote?.balance ?? 0) < smallest) {
        const least = `${amountOf(smallest, names.decimals, true)} ${names.symbol}`;
        throw new MallardError('balance', `Your balance is below ${least}.`, 'That is the minimum transfer.');
      }
      if (most === 0n)
        throw new MallardError('balance', 'Your balance does not cover the fee and gas.', 'Fund the account first.');
      if (route.value.changes === changes) change({ amount: formatUnits(most, names.decimals) });
    } catch (thrown) {
      setError(toError(thrown));
    } finally {
      setStep(undefined);
    }
  };
  const toggleRecipient = () => {
    setAskedWhom(!isOther);
    change({ recipient: '' });
    if (lacksAccountThere) chooseWalletFor(toAlgorand);
  };

  const rounded = units && names ? amountOf(roundDown(units, smallest), names.decimals, true) : '';
  const what = `${rounded} ${names?.symbol ?? ''}`.trim();
  const isWrapped = !token?.route && token?.home.chain !== to;
  const warnings = (quote?.warnings ?? []).filter(
    ({ code }) => code !== NO_GAS && (units || !AMOUNT_WARNINGS.includes(code)) && (payee || code !== 'recipient-incomplete'),
  );
  const findings = [...warnings, ...(ownFindings ?? [])];
  const ownOptIn = payee === accountThere && warnings.find(({ code }) => code === 'recipient-not-opted-in');
  const assetThere = token && assetOn(token, to)?.id;
  const lacksGasPrice = !!units && gasReserve > 0n && !!quote?.balance && BigInt(quote.balance) < BigInt(quote.value ?? 0) + gasReserve;
  // Nothing is sent before its check is on the page. An incomplete form only moves the focus.
  const isComplete = !!account && !!units && !isRecipientWrong;
  const isStopped = isComplete && (!isQuoted || !ownFindings || !!findRefusal(findings, accepted) || lacksGasPrice);
  const fieldError = isChecked && problem;
  return (
    <form class="transfer" onSubmit={(event) => void submit(event)} noValidate>
      <fieldset disabled={!!step}>
        <div class="ends">
          <ChainField
            id="from"
            label="From"
            value={from}
            deployment={deployment}
            onChange={(id) => change(id === to ? { from: id, to: from } : { from: id })}
          />
          <button
            type="button"
            class="swap"
            aria-label="Swap the chains"
            onClick={() => change({ from: to, to: from })}
          >
            <svg viewBox="0 0 24 24" width="22" height="22" aria-hidden="true">
              <path d="M4 8.5h15m-4-4 4 4-4 4M20 15.5H5m4 4-4-4 4-4" />
            </svg>
          </button>
          <ChainField
            id="to"
            label="To"
            value={to}
            deployment={deployment}
            onChange={(id) => change(id === from ? { from: to, to: id } : { to: id })}
          />
        </div>
        <div class="amount">
          <label for="amount">Amount</label>
          <input
            id="amount"
            class={amount.length > LARGE_DIGITS_MAX ? 'long' : undefined}
            inputMode="decimal"
            autocomplete="off"
            placeholder="0"
            value={amount}
            aria-invalid={!!fieldError}
            aria-describedby="amount-note"
            onInput={(e) => change({ amount: e.currentTarget.value })}
          />
          <TokenField token={token} from={from} to={to} onChange={(next) => change({ token: next })} />
          <p id="amount-note" class={fieldError ? 'wrong' : 'soft'}>
            {fieldError ||
              (unknown || (isIncomplete && !token) ? (
                'Select a token.'
              ) : (
                <Balance quote={quote} token={names} onMax={() => void takeMax()} />
              ))}
          </p>
        </div>
        <dl class="facts">
          {algorandEnd && <AlgorandWalletRow chain={algorandEnd} />}
          <div>
            <dt>Recipient</dt>
            <dd>
              {isOther ? (
                <input
                  id="recipient"
                  class="recipient"
                  aria-label={`Recipient address on ${there}`}
                  placeholder={toAlgorand ? 'Algorand address' : '0x…'}
                  autocomplete="off"
                  spellcheck={false}
                  value={recipient}
                  aria-invalid={isRecipientBlamed}
                  onInput={(e) => (setAskedWhom(true), change({ recipient: e.currentTarget.value }))}
                />
              ) : (
                <span>{accountThere ? `${shorten(accountThere)} (you)` : 'Your wallet'}</span>
              )}
              <button type="button" class="link" onClick={toggleRecipient}>
                {isOther ? 'Use my wallet' : 'Edit'}
              </button>
              {other && <Account value={other} />}
            </dd>
          </div>
          <div>
            <dt>Receive (est.)</dt>
            <dd>
              {namesThere ? `${rounded} ${namesThere.symbol}${isWrapped ? ' (wrapped)' : ''} on ${there}`.trim() : '–'}
              {namesThere && quote?.balanceThere && (
                <small class="soft">Recipient’s balance: {coinsOf(quote.balanceThere, namesThere)}</small>
              )}
              {assetThere && assetThere !== '0' && <small class="soft">Asset {assetThere}</small>}
            </dd>
          </div>
          {token && !!deployment.routes?.length && <Carrier token={token} />}
          <div>
            <dt>Fee</dt>
            <dd>
              <Costs quote={quote} coin={nativeTokenOf(deployment, from)} hasGas={!fromAlgorand} />
            </dd>
          </div>
          <div>
            <dt>Estimated time</dt>
            <dd>{tellTime(quote, warnings)}</dd>
          </div>
        </dl>
      </fieldset>
      {isRecipientBlamed && (
        <Notice mood="bad" title="Invalid recipient address.">
          {recipientProblem}
        </Notice>
      )}
      {unknown && (
        <Notice mood="bad" title={unknown}>
          Select a token, then check the amount and the recipient.
        </Notice>
      )}
      {isIncomplete && (
        <Notice mood="waits" title="The token list may be incomplete.">
          A chain is unreachable, or the node is still reading its tokens. This page retries automatically.
        </Notice>
      )}
      {isChanged && (
        <Notice mood="waits" title="A link has changed this form.">
          Check the amount and the recipient before you send.
        </Notice>
      )}
      <Findings
        findings={findings.filter((one) => one !== ownOptIn || one.isAcceptable)}
        accepted={accepted}
        isDisabled={!!step}
        onChange={(next) => setRisks({ subject, accepted: next })}
      />
      {token?.route && lastQuote?.route && <Trust route={token.route} terms={lastQuote.route} />}
      {lastQuote && (
        <GasChoice
          quote={lastQuote}
          from={from}
          to={to}
          isChosen={!!offer}
          isDisabled={!!step}
          onChange={(isChosen) => chooseGasFor(isChosen ? subject : undefined)}
        />
      )}
      {lacksGasPrice && (
        <Notice mood="bad" title="Your balance does not cover both the transfer and the gas purchase.">
          Send less, or press Max.
        </Notice>
      )}
      {ownOptIn && toAlgorand && assetThere && names && (
        <OptIn chain={toAlgorand} asset={assetThere} symbol={names.symbol} onDone={refreshQuote} />
      )}
      {fromAlgorand && account && !step && <EarlierTransfer chain={fromAlgorand} account={account} />}
      {(error ?? quoteError) && <Trouble error={(error ?? quoteError) as MallardError} what="Transfer" />}
      <button class="main" disabled={!!step || isStopped || !token || (!!account && !isSeen)}>
        {step ? tellStep(step, names) : account ? `Send ${what}${offer ? ' and buy gas' : ''}` : 'Connect a wallet'}
      </button>
      {step && (
        <p role="status" class="soft hint">
          {tellMore(step, what, routeEnd ? 'the token route' : 'the bridge')}
        </p>
      )}
    </form>
  );
}

function chooseWalletFor(algorandChain: Chain | undefined): void {
  if (algorandChain) chooseAlgorandWallet(algorandChain);
  else chooseWallet();
}

function Costs({ quote, coin, hasGas }: { quote: Quote | undefined; coin: NativeToken; hasGas: boolean }) {
  if (!quote?.fee) return <>{quote ? '–' : '…'}</>;
  const { fee, storageDeposit } = quote;
  return (
    <>
      {`${coinsOf(fee, coin)} + ${hasGas ? 'gas' : 'network fee'}`}
      {storageDeposit && <small class="soft">Includes {coinsOf(storageDeposit, coin)} for permanent storage.</small>}
      <small class="soft">Your wallet adds a reserve. Excess fee is returned at once.</small>
    </>
  );
}

/**
 * Whether the person has had a moment to see what others have written into the form, and whether they did so after it
 * was shown. The site that opened this page may change its address just before a click.
 */
function useLook(changes: number, isFilled: boolean): { isSeen: boolean; isChanged: boolean } {
  const first = useState(changes)[0];
  const [seen, setSeen] = useState(-1);
  const [isChanged, setChanged] = useState(false);
  useEffect(() => {
    setChanged(changes !== first && isFilled);
    const timer = setTimeout(() => setSeen(changes), LOOK_MILLIS);
    return () => clearTimeout(timer);
  }, [changes]);
  return { isSeen: seen === changes, isChanged };
}

function tellTime(quote: Quote | undefined, warnings: QuoteWarning[]): string {
  const [, obstacle] = Object.entries(OBSTACLES).find(([code]) => warnings.some((one) => one.code === code)) ?? [];
  if (obstacle) return `unknown: ${obstacle}`;
  if (!quote) return '…';
  const { seconds, limitSeconds } = quote;
  if (quote.route?.awaitsVerifier) return 'unknown: the payout waits for the route’s verifier';
  if (limitSeconds && limitSeconds >= 60) {
    const delivery = seconds && seconds >= 60 ? `, plus ${roughly(seconds)} for delivery` : '';
    return `${roundedUp(limitSeconds)}, because of the rate limit${delivery}`;
  }
  if (limitSeconds) return `${roughly(limitSeconds + (seconds ?? 0))}, because of the rate limit`;
  return seconds ? roughly(seconds) : 'a few seconds after finality';
}

function tellStep(step: Step, token: NativeToken | undefined): string {
  if (step === 'asking') return 'Checking…';
  if (step === 'submitting') return 'Sending…';
  if (step.isReset) return step.step === 'allow' ? 'Reset the allowance in your wallet' : 'Resetting…';
  return {
    allow: `Approve ${token?.symbol} in your wallet`,
    allowing: 'Approving…',
    confirm: 'Confirm in your wallet',
    sent: 'Sending…',
  }[step.step];
}

function tellMore(step: Step, what: string, spender: string): string {
  if (step === 'asking') return 'If your wallet asks to switch networks, confirm it.';
  if (step === 'submitting') return 'Waiting for confirmation.';
  if (step.isReset) return 'This token needs its old allowance set to zero first. Then your wallet asks twice more.';
  return {
    allow: `Approve exactly ${what} for ${spender}. Then your wallet asks for the transfer.`,
    allowing: 'Waiting for confirmation. Then your wallet asks once more.',
    confirm: 'Nothing is sent before you confirm.',
    sent: '',
  }[step.step];
}

function ChainField(props: {
  id: string;
  label: string;
  value: number;
  deployment: Deployment;
  onChange: (id: number) => void;
}) {
  const { id, label, value, deployment, onChange } = props;
  return (
    <div>
      <label for={id}>{label}</label>
      <select id={id} value={value} onChange={(e) => onChange(Number(e.currentTarget.value))}>
        {deployment.chains.map((chain) => (
          <option key={chain.id} value={chain.id}>
            {chain.name}
          </option>
        ))}
      </select>
    </div>
  );
}

function Balance(props: { quote: Quote | undefined; token: NativeToken | undefined; onMax: () => void }) {
  const { quote, token, onMax } = props;
  if (!token || quote?.balance === undefined) return <>{token?.name ?? 'No token is supported on this route.'}</>;
  const units = BigInt(quote.balance);
  return (
    <>
      Balance: {amountOf(units, token.decimals)} {token.symbol}
      {units > 0n && (
        <button type="button" class="link" onClick={onMax}>
          Max
        </button>
      )}
    </>
  );
}

/**
 * Requests a quote when the request changes, and periodically. `lastQuote` stays while only the amount changes, and
 * always belongs to the current `parties`: the chains, the token and the accounts. `isQuoted` says that `quote` is for
 * the current request, and has a price.
 */
function useQuote(request: Parameters<typeof bridge.value.quote>[0] | undefined, account: string | undefined) {
  const key = request && JSON.stringify({ ...request, amount: `${request.amount}`, account });
  const [settled, setSettled] = useState(key);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(key), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [key]);
  const mallard = useCell(bridge);
  const parties = JSON.stringify({ ...request, amount: undefined, account });
  const [last, setLast] = useState<{ key: string | undefined; parties: string; quote: Quote }>();
  const ask = async (signal: AbortSignal) => {
    const quote = request && (await mallard.quote(request, account, signal));
    // A quote that refuses the amount may lack the route's terms and the offer.
    const isUsable = quote && !signal.aborted && quote.fee !== undefined;
    if (isUsable) setLast({ key, parties, quote });
    return quote;
  };
  const [refreshes, setRefreshes] = useState(0);
  const { value, error } = useAnswer(ask, [settled, mallard, refreshes], QUOTE_MILLIS);
  const refreshQuote = () => setRefreshes(refreshes + 1);
  const lastQuote = last?.parties === parties ? last.quote : undefined;
  const isQuoted = last?.key === key && value?.fee !== undefined;
  return { quote: value, lastQuote, isQuoted, parties, quoteError: error?.kind === 'node-away' ? undefined : error, refreshQuote };
}
