import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type Hex as HexText, hexToBytes, slice } from 'viem';
import type { MallardError, Message, MessageDetails, NativeToken } from '../../clients/typescript/index.js';
import { isSame } from '../../clients/typescript/index.js';
import { sleep } from '../../clients/typescript/message.js';
import { isPurchase, purchaseIn } from '../../clients/typescript/routes.js';
import { bridge, toError, useAnswer } from './bridge.js';
import { useCell } from './cell.js';
import { amountOf, chainOf, clock, coinOf, coinsOf, count, endsOf, nameOf, namesOf, recipientOf, symbolOf, tokenOf } from './format.js';
import { Hex } from './parts.js';
import { outcomeOf, type Shown } from './words.js';

const PAUSE_MILLIS_MIN = 1_000;
const PAUSE_MILLIS_MAX = 8_000;
/** Details may never come from an algod, which searches its last 1,000 blocks for each request. */
const ALGOD_PAUSE_MILLIS_MAX = 600_000;
const HELD_MILLIS = 3_000;
/** Longer data, such as a transfer's payload, is folded. */
const OPEN_BYTES_MAX = 96;

export interface Detailed {
  details?: MessageDetails;
  error?: MallardError;
}

/** Polls the route while it holds a transfer's tokens, because no event of the message reports a pause. */
export function useHeld({ id, transfer }: Message): Shown['held'] {
  const mallard = useCell(bridge);
  const isHeld = !!transfer?.route && (!!transfer.waits || transfer.claim === 'delayed');
  const holder = isHeld && (transfer.waits?.chain ?? 'source');
  const [lateHolder, setLateHolder] = useState<typeof holder>();
  useEffect(() => {
    const timer = setTimeout(() => setLateHolder(holder), HELD_MILLIS);
    return () => clearTimeout(timer);
  }, [holder]);
  const ask = async (signal: AbortSignal): Promise<Shown['held']> => {
    if (!isHeld) return undefined;
    const { held, hasHoldEnded } = await mallard.details(id, signal);
    return held ?? (hasHoldEnded ? 'ended' : 'unread');
  };
  const { value, error } = useAnswer(ask, [id, holder], HELD_MILLIS);
  if (!isHeld) return undefined;
  // After an error the last response may be outdated, and must not hide a release.
  return error || (!value && lateHolder === holder) ? 'unread' : value;
}

/** Asks again when the message has new transactions, until the chains have shown them all. */
export function useDetails(message: Message): Detailed {
  const mallard = useCell(bridge);
  const [known, setKnown] = useState<Detailed>({});
  const { id, sourceTransaction, deliveryTransaction, isRetryable } = message;
  const needsDelivery = !!deliveryTransaction;
  const pauseMax = message.sourceFamily || message.destinationFamily ? ALGOD_PAUSE_MILLIS_MAX : PAUSE_MILLIS_MAX;
  useEffect(() => {
    const end = new AbortController();
    void (async () => {
      if (!sourceTransaction && !needsDelivery) return;
      for (let pause = PAUSE_MILLIS_MIN; ; pause = Math.min(2 * pause, pauseMax)) {
        const next: Detailed = await mallard.details(id, end.signal).then(
          (details) => ({ details }),
          (error) => ({ error: toError(error) }),
        );
        if (end.signal.aborted) return;
        setKnown((last) => (next.details ? next : { ...last, ...next }));
        if (next.details && (next.details.delivery || !needsDelivery)) return;
        await sleep(pause, end.signal);
      }
    })();
    return () => end.abort();
  }, [id, sourceTransaction, deliveryTransaction, needsDelivery, isRetryable, pauseMax, mallard]);
  return known;
}

export function Details({ message, details, error }: { message: Shown } & Detailed) {
  const { deployment } = useCell(bridge);
  const [source, destination] = endsOf(message);
  const [here, there] = [nameOf(deployment, source), nameOf(deployment, destination)];
  const { transfer, display, sourceFamily, destinationFamily } = message;
  const token = tokenOf(deployment, message);
  const coin = coinOf(deployment, source);
  const hex = (value: string | false | undefined, chain: number) => value && <Hex value={value} chain={chain} />;
  // Without a call, only the source chain says who has sent a transfer.
  const sender = transfer ? (transfer.hasCall ? transfer.sender : details?.transferSender) : message.sender;
  const nativeSender = transfer ? transfer.display?.sender : (details?.display?.sender ?? display?.sender);
  // Only EVM chains have gas.
  const deliveryCost = !destinationFamily && details?.delivery;
  const isOfGateway = isSame(message.sender, chainOf(deployment, source)?.gateway ?? '');
  // A gateway's payload begins with the two applications.
  const application = (place: number) => isOfGateway && details && slice(details.payload, 20 * place, 20 * place + 20);
  const data = details?.result ?? (outcomeOf(message) === 'failed' ? message.error?.data : undefined);
  const purchase = details && isPurchase(deployment, message) ? purchaseIn(details.payload) : undefined;
  const namesThere = token?.route && namesOf(deployment, token, destination);
  const rows: [string, ComponentChildren][] = [
    ['Message ID', message.id],
    ['Amount', transfer && token && `${amountOf(transfer.amount, token.decimals, true)} ${symbolOf(deployment, token)}`],
    [`Token on ${there}`, namesThere && `${namesThere.symbol}, with ${count(namesThere.decimals, 'decimal')}`],
    ['Token route', hex(transfer?.route, source)],
    ['Gas', purchase && `${coinsOf(`${purchase.amount}`, coinOf(deployment, destination), true)} on ${there}`],
    ['Price', purchase && `${coinsOf(`${purchase.price}`, coin, true)} on ${here}`],
    ['Buyer', hex(purchase?.buyer, source)],
    ['Gas recipient', hex(purchase?.recipient, destination)],
    [sourceFamily && !nativeSender && !message.isSystem ? 'Sender (hashed)' : 'Sender', hex(nativeSender ?? sender, source)],
    ['Refund address', hex(sourceFamily ? transfer?.display?.refundTo : transfer?.refundTo, source)],
    ['Recipient', hex(recipientOf(message), destination)],
    ['Sending application', hex(application(0), source)],
    ['Receiving application', hex(application(1), destination)],
    ['Deadline', message.deadlineAt && clock(Date.parse(message.deadlineAt))],
    ['Payload', details && <Data value={details.payload} />],
    ['Result', resultOf(message)],
    [details?.result ? 'Return data' : 'Revert data', data && <Data value={data} />],
    ['Gas limit', details && !message.isSystem && details.gasLimit.toLocaleString('en')],
    ['Bridge fee before surcharge', details && !message.isSystem && coinsOf(details.fee, coin, true)],
    [`Transaction on ${here}`, hex(display?.sourceTransaction ?? message.sourceTransaction, source)],
    [`Gas used on ${here}`, !sourceFamily && details && costOf(details.source, coin)],
    [`Transaction on ${there}`, hex(display?.deliveryTransaction ?? message.deliveryTransaction, destination)],
    [`Gas used on ${there}`, deliveryCost && costOf(deliveryCost, coinOf(deployment, destination))],
    ['Receipt transaction', hex(display?.receiptTransaction ?? message.receiptTransaction, source)],
  ];
  return (
    <section aria-labelledby="details">
      <h2 id="details">Details</h2>
      <dl class="facts">
        {rows.map(
          ([label, value]) =>
            value && (
              <div key={label}>
                <dt>{label}</dt>
                <dd>{value}</dd>
              </div>
            ),
        )}
      </dl>
      {details && !message.isSystem && (
        <p class="soft">If the route was congested, the sender also paid a surcharge, which the chain does not log.</p>
      )}
      {error && !details && <p class="soft">Payload, gas and fee are unavailable. {error.message}</p>}
    </section>
  );
}

function resultOf(message: Message): string | undefined {
  const outcome = outcomeOf(message);
  const name = message.error?.name !== 'Error' && message.error?.name;
  return outcome && { executed: 'Executed', failed: name ? `Failed: ${name}` : 'Failed', expired: 'Expired' }[outcome];
}

function costOf({ gasUsed, gasFee, messages }: MessageDetails['source'], coin: NativeToken): string {
  const shared = messages > 1 ? `, for ${count(messages, 'message')}` : '';
  return `${gasUsed.toLocaleString('en')}${gasFee ? ` (${coinsOf(gasFee, coin)})` : ''}${shared}`;
}

/** Bytes in hex, and as text if they are printable ASCII. Their author chose them. */
function Data({ value }: { value: HexText }) {
  const bytes = hexToBytes(value);
  if (bytes.length === 0) return <>Empty</>;
  const isText = bytes.every((byte) => byte >= 0x20 && byte < 0x7f);
  return (
    <details class="data" open={bytes.length <= OPEN_BYTES_MAX}>
      <summary>{count(bytes.length, 'byte')}</summary>
      <code>{value}</code>
      {isText && <q>{new TextDecoder().decode(bytes)}</q>}
    </details>
  );
}
