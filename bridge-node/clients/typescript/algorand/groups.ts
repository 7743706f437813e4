// Builds transaction groups, without any request. Their references and budget do not depend on the chain's state, so
// that other accounts' transactions cannot invalidate a group while its sender signs it.
import {
  ABIMethod,
  type ABIType,
  type ABIValue,
  assignGroupID,
  getApplicationAddress,
  makeApplicationNoOpTxnFromObject,
  makeAssetTransferTxnWithSuggestedParamsFromObject,
  makePaymentTxnWithSuggestedParamsFromObject,
  type SuggestedParams,
  type Transaction,
} from 'algosdk';
import { type Hex, hexToBytes } from 'viem';
import { MallardError } from '../errors.js';
import { boxName, uint64 } from './records.js';

const SEND = 'send(pay,txn,uint64,byte[],address,uint64,uint64,uint64)uint64';
const RELEASE = 'release(byte[20],address)void';
const PAD = 'pad(uint64)void';

/**
 * Inner calls that add opcode budget. It must also suffice under a rate limit, for a recipient on Algorand, and for the
 * message that fills a stream, which appends two system entries.
 */
const SEND_BUDGET_CALLS = 4;
/** The Outbox's quote, the change, and the payment and call to the Outbox. */
const SEND_INNER_TRANSACTIONS = 4;
const RELEASE_BUDGET_CALLS = 1;
/** The check for a pause, and the payment. */
const RELEASE_INNER_TRANSACTIONS = 2;
/** The group id and the signer of a rekeyed account, which algosdk's size estimate omits. */
const UNESTIMATED_BYTES = 80n;
/** In microALGO. Without a limit, an algod could drain the sender through its suggested fee. */
const GROUP_FEE_MAX = 1_000_000n;

export interface GroupContext {
  sender: string;
  suggestedParams: SuggestedParams;
  /** Application ids. */
  bridge: bigint;
  outbox: bigint;
}

/** The token, other chain and record that a call concerns. */
export interface Subject {
  asset: bigint;
  origin: Hex;
  chain: number;
  record: Hex;
}

export interface SendArguments extends Subject {
  amount: bigint;
  recipient: Hex;
  refundTo: string;
  nonce: bigint;
  deadline: bigint;
}

/** @param fee at least the bridge fee; the change returns to the sender */
export function transferGroup(context: GroupContext, transfer: SendArguments, fee: bigint): Transaction[] {
  const { asset, amount, chain, recipient, refundTo, nonce, deadline } = transfer;
  const receiver = getApplicationAddress(context.bridge);
  // The note keeps an ALGO deposit from having the id of an equal fee payment.
  const deposit = { ...context, receiver, amount, note: hexToBytes(uint64(nonce)) };
  return finish(context, SEND_BUDGET_CALLS + SEND_INNER_TRANSACTIONS, [
    padCall(context, chain, SEND_BUDGET_CALLS),
    makePaymentTxnWithSuggestedParamsFromObject({ ...context, receiver, amount: fee }),
    asset === 0n
      ? makePaymentTxnWithSuggestedParamsFromObject(deposit)
      : makeAssetTransferTxnWithSuggestedParamsFromObject({ ...deposit, assetIndex: asset }),
    bridgeCall(context, transfer, encode(SEND, [chain, hexToBytes(recipient), refundTo, nonce, deadline, 0]), []),
  ]);
}

export function releaseGroup(context: GroupContext, payout: Subject, receiver: string): Transaction[] {
  return finish(context, RELEASE_BUDGET_CALLS + RELEASE_INNER_TRANSACTIONS, [
    padCall(context, payout.chain, RELEASE_BUDGET_CALLS),
    bridgeCall(context, payout, encode(RELEASE, [hexToBytes(payout.record), receiver]), [receiver]),
  ]);
}

export function optInGroup(context: GroupContext, assetIndex: bigint): Transaction[] {
  const optIn = { ...context, receiver: context.sender, amount: 0, assetIndex };
  return finish(context, 0, [makeAssetTransferTxnWithSuggestedParamsFromObject(optIn)]);
}

export function networkFeeOf(group: Transaction[]): bigint {
  return group.reduce((sum, { fee }) => sum + fee, 0n);
}

/** Encodes a method's arguments, except those that are transactions. */
function encode(signature: string, values: ABIValue[]): Uint8Array[] {
  const method = ABIMethod.fromSignature(signature);
  const types = method.args.slice(-values.length).map(({ type }) => type as ABIType);
  return [method.getSelector(), ...types.map((type, i) => type.encode(values[i] as ABIValue))];
}

function padCall(context: GroupContext, chain: number, calls: number): Transaction {
  return makeApplicationNoOpTxnFromObject({
    ...context,
    appIndex: context.bridge,
    appArgs: encode(PAD, [calls]),
    foreignApps: [context.outbox],
    boxes: [{ appIndex: context.outbox, name: boxName('stream', uint64(chain)) }],
  });
}

function bridgeCall(context: GroupContext, subject: Subject, appArgs: Uint8Array[], accounts: string[]): Transaction {
  const { asset, origin, chain, record } = subject;
  const names = [
    boxName('peer', uint64(chain)),
    boxName('token', origin),
    boxName('route', origin, uint64(chain)),
    boxName('transfer', record),
    boxName('payout', record),
  ];
  return makeApplicationNoOpTxnFromObject({
    ...context,
    appIndex: context.bridge,
    appArgs,
    accounts,
    foreignApps: [context.outbox],
    foreignAssets: asset === 0n ? [] : [asset],
    boxes: names.map((name) => ({ appIndex: 0, name })),
  });
}

/** Adds the inner transactions' fees to the last transaction, and sets the group id. */
function finish({ suggestedParams }: GroupContext, innerTransactions: number, group: Transaction[]): Transaction[] {
  for (const transaction of group) transaction.fee += UNESTIMATED_BYTES * BigInt(suggestedParams.fee);
  (group.at(-1) as Transaction).fee += BigInt(innerTransactions) * BigInt(suggestedParams.minFee);
  if (networkFeeOf(group) > GROUP_FEE_MAX)
    throw new MallardError('refused', 'Algod asks for a network fee of over 1 ALGO.', 'Try later, or use another algod.');
  return group.length > 1 ? assignGroupID(group) : group;
}
