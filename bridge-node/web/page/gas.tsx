// Warns of a recipient without gas, and offers a gas pool's purchase: in the transfer form, and on the transfer's page.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { type Address, type Hex, isHash } from 'viem';
import type {
  GasOffer,
  MallardError,
  Message,
  PurchaseRequest,
  Quote,
  QuoteWarning,
  SendStep,
} from '../../clients/typescript/index.js';
import { isSame, nativeTokenOf } from '../../clients/typescript/index.js';
import { isPurchase, needsRejection, sellsGas } from '../../clients/typescript/routes.js';
import { bridge, toError, useAnswer } from './bridge.js';
import { Cell, useCell } from './cell.js';
import { Findings } from './findings.js';
import { FollowUpNotice } from './follow-up-notice.js';
import { forgetUnconfirmed, noteFollowUp, type TransferName, useFollowUp } from './follow-ups.js';
import { coinsOf, endsOf, nameOf, shorten, smallestLike, withChainNames } from './format.js';
import { Notice } from './parts.js';
import { isReleasable, isWorthGas } from './route-actions.js';
import { connected } from './wallets.js';
import type { Shown } from './words.js';

export const NO_GAS = 'recipient-without-gas';
const QUOTE_MILLIS = 6_000;
const SEARCH_MILLIS = 2_000;

/** This tab's latest purchase, until it is in a block. It outlives the form that began it. */
const attempt = new Cell<
  { transferId: string; recipient?: Address | undefined; state: 'confirm' | 'sent' | MallardError } | undefined
>(undefined);

/** Returns the wei that a purchase needs in the account: its value with the margin, and twice its estimated gas. */
export function reserveFor({ value, total, price, fee }: GasOffer): bigint {
  return BigInt(value) + 2n * (BigInt(total) - BigInt(price) - BigInt(fee));
}

/** Buys gas with the connected wallet. The transfer's page shows the progress and any error. */
export async function buyGasFor(
  transfer: TransferName,
  request: PurchaseRequest,
  accept: QuoteWarning['code'][],
): Promise<void> {
  const report = (state: 'confirm' | 'sent' | MallardError) => {
    attempt.value = { transferId: transfer.id, recipient: request.recipient, state };
  };
  let isSent = false;
  const onStep = (next: SendStep) => {
    isSent ||= next.step === 'sent';
    if (next.step === 'sent') noteFollowUp('purchase', transfer, { id: '', transaction: next.transaction });
    report(next.step === 'sent' ? 'sent' : 'confirm');
  };
  report('confirm');
  // Neither another tab nor a reload may offer a purchase while the wallet can still send this one.
  noteFollowUp('purchase', transfer, { id: '', transaction: '0x' });
  try {
    const mallard = bridge.value.withWallet(connected.value?.wallet.provider);
    noteFollowUp('purchase', transfer, await mallard.buyGas(request, { onStep, accept }));
    if (attempt.value?.transferId === transfer.id) attempt.value = undefined;
  } catch (thrown) {
    const error = toError(thrown);
    const hasFailed = isSent
      ? ['refused', 'balance'].includes(error.kind)
      : !['unknown', 'unexpected'].includes(error.kind);
    if (hasFailed) forgetUnconfirmed('purchase', transfer);
    report(error);
  }
}

function useTerms(offer: GasOffer, from: number, to: number): { summary: string; breakdown: string } {
  const { deployment } = useCell(bridge);
  const here = (wei: string | bigint) => coinsOf(`${wei}`, nativeTokenOf(deployment, from));
  const { pool, amount, price, fee, total } = offer;
  const sponsor = deployment.gasPools?.find(({ chain, address }) => chain === from && isSame(address, pool))?.sponsor;
  return {
    summary: `${coinsOf(amount, nativeTokenOf(deployment, to))} on ${nameOf(deployment, to)} for about ${here(total)} on ${nameOf(deployment, from)}`,
    breakdown:
      `That is a price of ${here(price)}, a bridge fee of ${here(fee)}, and about ${here(BigInt(total) - BigInt(price) - BigInt(fee))} of gas ` +
      `for a transaction of its own. The gas pool of sponsor ${shorten(sponsor ?? pool)} sells it, and refunds the price if it cannot pay.`,
  };
}

interface ChoiceProps {
  quote: Quote;
  from: number;
  to: number;
  isChosen: boolean;
  isDisabled: boolean;
  onChange: (isChosen: boolean) => void;
}

/** Warns in the form that the recipient has no gas. If a pool can sell, the user may add the purchase. */
export function GasChoice(props: ChoiceProps): JSX.Element | null {
  const { deployment } = useCell(bridge);
  const { warnings, gas } = props.quote;
  const warning = warnings.find(({ code }) => code === NO_GAS);
  if (!warning) return null;
  return (
    <Notice mood="waits" title={withChainNames(deployment, warning.text)}>
      {gas ? <Checkbox {...props} offer={gas} /> : withChainNames(deployment, warning.remedy)}
    </Notice>
  );
}

function Checkbox({ offer, from, to, isChosen, isDisabled, onChange }: ChoiceProps & { offer: GasOffer }): JSX.Element {
  const { summary, breakdown } = useTerms(offer, from, to);
  return (
    <>
      <label class="choice">
        <input
          type="checkbox"
          checked={isChosen}
          disabled={isDisabled}
          onChange={(event) => onChange(event.currentTarget.checked)}
        />
        Also buy {summary}
      </label>
      <small>{breakdown} Your wallet asks for it after the transfer.</small>
    </>
  );
}

interface ArrivalProps {
  message: Shown;
  isRefundRequested: boolean;
  /** The wei that the account lacked for its last action. A transfer's quote only knows the cost of sending tokens back. */
  shortfall: bigint | undefined;
  onFunded: () => void;
  now: number;
}

/** Shows a transfer's gas purchase. Offers one to a connected account that needs gas to act on the destination. */
export function GasOnArrival({ message, isRefundRequested, shortfall, onFunded, now }: ArrivalProps): JSX.Element {
  const mallard = useCell(bridge);
  const account = useCell(connected)?.account;
  const latest = useCell(attempt);
  const purchase = useFollowUp('purchase', message);
  const lastId = useRef(purchase.id);
  const own = latest?.transferId === message.id ? latest : undefined;
  const refusal = typeof own?.state === 'object' ? own.state.warning : undefined;
  const [accepted, setAccepted] = useState<QuoteWarning['code'][]>([]);
  useEffect(() => setAccepted([]), [account]);
  const [from, to] = endsOf(message);
  // A shortfall follows a successful simulation, so it outweighs a wait in the status.
  const canRelease = shortfall ? isReleasable(message, now) : isWorthGas(message, now);
  const mustAct = needsRejection(message)
    ? !isRefundRequested
    : message.transfer?.waits?.chain === to &&
      (message.transfer.route ? canRelease : (message.transfer.waits.untilMillis ?? 0) <= now);
  const hasReceived = message.status === 'delivered' && isSame(message.transfer?.recipient ?? '', account ?? '');
  // Any sender can name this account as its refund address, so gas for another recipient is offered only after an own attempt.
  const recipient = mustAct ? account : (own?.recipient ?? (hasReceived ? account : undefined));
  const isAttempting = typeof own?.state === 'string';
  const isBuying = isAttempting || !!purchase.unconfirmed || (purchase.isAlive && purchase.message?.status !== 'delivered');
  const request =
    recipient &&
    !isBuying &&
    !message.sourceFamily &&
    !message.destinationFamily &&
    smallestLike(mallard.deployment, message);
  const amount = mustAct ? shortfall : undefined;
  const ask = async (signal: AbortSignal) => {
    if (!request || !recipient) return undefined;
    if (!amount) return mallard.quote({ ...request, recipient }, account, signal);
    if (!sellsGas(mallard.deployment, from, to)) return { warnings: [] };
    return mallard.quoteGas({ from, to, amount, recipient }, signal);
  };
  const { value: quote } = useAnswer<Quote | undefined>(
    ask,
    [mallard, !!request, recipient, account, amount],
    QUOTE_MILLIS,
  );
  const lacksGas = request && quote && (!!amount || quote.warnings.some(({ code }) => code === NO_GAS));
  useEffect(onFunded, [account, purchase.message?.status === 'delivered']);
  useEffect(() => {
    // A purchase in another tab supersedes this tab's failed attempt.
    if (purchase.id && purchase.id !== lastId.current && own && !isAttempting) attempt.value = undefined;
    lastId.current = purchase.id ?? lastId.current;
  }, [purchase.id]);
  const whose = isSame(recipient ?? '', account ?? '') ? 'Your account' : 'The recipient';
  return (
    <div class="gas">
      {own ? <Attempt state={own.state} /> : <FollowUpNotice name="Gas purchase" followUp={purchase} />}
      {refusal && <Findings findings={[refusal]} accepted={accepted} isDisabled={false} onChange={setAccepted} />}
      {purchase.unconfirmed && !isAttempting && <Unconfirmed transfer={message} transaction={purchase.unconfirmed} />}
      {lacksGas && recipient && (
        <Notice mood="waits" title={`${whose} has too little gas on ${nameOf(mallard.deployment, to)}.`}>
          {quote.gas ? (
            <Offer
              offer={quote.gas}
              from={from}
              to={to}
              onBuy={(offer) => void buyGasFor(message, { from, to, offer, recipient }, accepted)}
            />
          ) : (
            `No gas pool sells enough now. Fund the account there${mustAct ? ', or ask any account with gas to open this page' : ''}.`
          )}
        </Notice>
      )}
    </div>
  );
}

/** Looks for the message of a purchase that this tab does not follow through the wallet. */
function Unconfirmed({ transfer, transaction }: { transfer: Message; transaction: Hex }): JSX.Element {
  const mallard = useCell(bridge);
  const search = async (signal: AbortSignal) => {
    if (!isHash(transaction)) return;
    const { messages } = await mallard.messages({ tx: transaction, stream: transfer.stream }, signal);
    const found = messages.find((one) => isPurchase(mallard.deployment, one));
    if (!found || signal.aborted) return;
    noteFollowUp('purchase', transfer, { id: found.id, transaction });
    if (attempt.value?.transferId === transfer.id) attempt.value = undefined;
  };
  useAnswer(search, [mallard, transaction], SEARCH_MILLIS);
  return (
    <Notice mood="waits" title="A gas purchase may still be pending.">
      Check it in your wallet.<small>A second purchase would be charged too.</small>
      <button class="quiet" onClick={() => forgetUnconfirmed('purchase', transfer)}>
        It was dropped or cancelled
      </button>
    </Notice>
  );
}

function Attempt({ state }: { state: 'confirm' | 'sent' | MallardError }): JSX.Element {
  if (state === 'confirm') return <Notice mood="waits" title="Confirm the gas purchase in your wallet." />;
  if (state === 'sent') return <Notice mood="waits" title="The gas purchase is waiting for confirmation." />;
  const isUnknown = ['unknown', 'replaced', 'unexpected'].includes(state.kind);
  const reason = state.kind === 'rejected' ? 'The purchase was rejected in the wallet.' : `${state.message} ${state.remedy}`;
  return (
    <Notice mood="bad" title={isUnknown ? 'The outcome of the gas purchase is unknown.' : 'No gas was bought.'}>
      {!state.warning && reason} The transfer is not affected.
    </Notice>
  );
}

function Offer({
  offer,
  from,
  to,
  onBuy,
}: {
  offer: GasOffer;
  from: number;
  to: number;
  onBuy: (offer: GasOffer) => void;
}): JSX.Element {
  const { summary, breakdown } = useTerms(offer, from, to);
  return (
    <>
      You can buy {summary}.<small>{breakdown}</small>
      <button class="quiet" onClick={() => onBuy(offer)}>
        Buy gas
      </button>
    </>
  );
}
