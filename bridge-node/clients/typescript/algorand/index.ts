// The entry point `mallard-client/algorand`. Only this folder imports algosdk.
import type { Algodv2, Transaction } from 'algosdk';
import { bytesToBigInt, concat, type Hex, numberToHex, sha256, zeroAddress } from 'viem';
import { guardMethods, MallardError, rethrow } from '../errors.js';
import { isEvm } from '../families.js';
import type { Mallard } from '../index.js';
import { checkFields, readAddress, readAlgorandAddress, readChainId, readTransfer, readUint64 } from '../input.js';
import { SentMessage, sleep } from '../message.js';
import { obey } from '../quote.js';
import { assetAddress, decimalsOn, findToken, roundDown, smallestAmount } from '../tokens.js';
import { checkAmount, fitToDestination } from '../transfer-checks.js';
import type { Chain, CheckOptions, Message, Quote, Token } from '../types.js';
import { Algod } from './algod.js';
import { type GroupContext, networkFeeOf, optInGroup, releaseGroup, transferGroup } from './groups.js';
import { boxName, decodeRecord, originOf, ticketOf, type TransferRecord } from './records.js';
import { type AlgorandWallet, sign, type UnsignedGroup } from './signing.js';

export type { AlgorandWallet, UnsignedGroup, WalletTransaction } from './signing.js';

/** Applications see the previous block's time. */
const CLOCK_LAG_SECONDS_MAX = 15;

/** An asset's id; 0 for ALGO. */
export type AssetId = number | bigint | string;

export interface AlgorandTransferRequest {
  sender: string;
  /** The destination's chain id. */
  to: number | bigint;
  asset: AssetId;
  /** In the asset's smallest unit. */
  amount: bigint;
  /** In the destination's notation. */
  recipient: string;
  /** From `newNonce()`. Store it before sending, and repeat it in every retry: a sender can use each nonce once. */
  nonce: bigint;
  /** The latest time of arrival. A later transfer is refunded. */
  deadline?: Date;
  /** The owner of a refund; by default the sender. */
  refundTo?: string;
}

export type AlgorandTransferOptions = CheckOptions;

export function newNonce(): bigint {
  return bytesToBigInt(crypto.getRandomValues(new Uint8Array(8)));
}

/**
 * Connects to one of a bridge's Algorand networks, and checks algod's genesis hash.
 *
 * @param options.algod replaces the public algod that the node names
 */
export async function connectAlgorand(
  mallard: Mallard,
  chainId: number | bigint,
  options: { algod?: Algodv2 } = {},
): Promise<AlgorandBridge> {
  try {
    checkFields('third argument', options, ['algod']);
    const id = readChainId('chainId', chainId);
    const chain = mallard.deployment.chains.find((one) => one.id === id);
    if (chain?.family !== 'algorand')
      throw new MallardError('refused', `Chain ${id} is no Algorand network.`, 'Choose one of `deployment.chains`.');
    if (!chain.display?.bridge)
      throw new MallardError('node-refused', `The node names no TokenBridge on ${chain.name}.`, 'Connect again later.');
    const algod = new Algod(chain, options.algod);
    await algod.params();
    return new AlgorandBridge(mallard, chain, BigInt(chain.display.bridge), algod);
  } catch (cause) {
    return rethrow(cause);
  }
}

/** Builds and sends the groups of one Algorand network's TokenBridge. */
export class AlgorandBridge {
  static {
    guardMethods(this.prototype);
  }

  readonly #mallard: Mallard;
  readonly #chain: Chain;
  readonly #bridge: bigint;
  readonly #algod: Algod;

  constructor(mallard: Mallard, chain: Chain, bridge: bigint, algod: Algod) {
    [this.#mallard, this.#chain, this.#bridge, this.#algod] = [mallard, chain, bridge, algod];
  }

  /** Sends tokens, and resolves when they are in a block. If the nonce has sent this transfer before, returns that. */
  async transfer(
    request: AlgorandTransferRequest,
    wallet: AlgorandWallet,
    options: AlgorandTransferOptions = {},
  ): Promise<SentMessage> {
    const { call, payloadHash } = this.#read(request);
    let record = await this.#findRecord(call.record);
    if (!record) {
      try {
        const { logs } = await this.#submit(await this.buildTransfer(request, options), wallet);
        // The last log is the call's return value.
        return this.#messageOf(call.chain, bytesToBigInt((logs?.at(-1) as Uint8Array).slice(-8)));
      } catch (error) {
        // An earlier attempt may have arrived meanwhile.
        record = await this.#findRecord(call.record).catch(() => undefined);
        if (!record) throw error;
      }
    }
    const message = this.#messageOf(record.chain, record.index);
    if (record.chain === call.chain && record.payloadHash === payloadHash) return message;
    const remedy = 'Look that one up. To send this one as well, use a new nonce.';
    throw new MallardError('replaced', `This nonce has sent another transfer, ${message.id}.`, remedy);
  }

  /** Returns the transfer that a nonce has sent. If there is none, a group that is already signed may still send it. */
  async findTransfer(sender: string, nonce: bigint): Promise<SentMessage | undefined> {
    const record = await this.#findRecord(ticketOf(readAlgorandAddress('sender', sender), readUint64('nonce', nonce)));
    return record && this.#messageOf(record.chain, record.index);
  }

  async buildTransfer(request: AlgorandTransferRequest, options: AlgorandTransferOptions = {}): Promise<UnsignedGroup> {
    checkFields('last argument', options, ['onWarning', 'accept']);
    const { sender, quoted, call } = this.#read(request);
    const quote = await obey(await this.#mallard.quote(quoted, sender), options);
    checkAmount(quote, call.amount);
    const group = transferGroup(await this.#context(sender), call, feePaymentOf(quote, call));
    return this.#algod.prepare(sender, group, 'The deadline may be out of range, or the nonce already used.');
  }

  /** Returns the most that the sender can transfer. Of ALGO, it keeps the fees and its minimum balance. */
  async maxAmount(request: Omit<AlgorandTransferRequest, 'amount' | 'nonce'>): Promise<bigint> {
    const amount = smallestAmount(this.#tokenOf(request.asset), this.#chain.id, readChainId('to', request.to));
    const { sender, quoted, call } = this.#read({ ...request, amount, nonce: 0n });
    const quote = await this.#mallard.quote(quoted, sender);
    if (quote.value === undefined) await obey(quote);
    let most = BigInt(quote.balance ?? 0);
    if (call.asset === 0n) {
      const fee = feePaymentOf(quote, call);
      most -= fee + networkFeeOf(transferGroup(await this.#context(sender), { ...call, amount: most }, fee));
    }
    return most > 0n ? roundDown(most, amount) : 0n;
  }

  /** Returns whether an account can hold an asset. ALGO needs no opt-in. */
  async isOptedIn(account: string, asset: AssetId): Promise<boolean> {
    const [{ address }, id] = [readAlgorandAddress('account', account), readUint64('asset', asset)];
    return id === 0n || this.#algod.isOptedIn(address, id);
  }

  /** Builds an opt-in, which raises the account's minimum balance by 0.1 ALGO. */
  async buildOptIn(account: string, asset: AssetId): Promise<UnsignedGroup> {
    const id = readUint64('asset', asset);
    if (id === 0n) throw new MallardError('refused', 'ALGO needs no opt-in.', 'Name an asset.');
    const context = await this.#context(account);
    return this.#algod.prepare(context.sender, optInGroup(context, id), 'Check the asset’s id.');
  }

  /** Builds the release of a waiting payout. Any account may send it; only the owner may name another `receiver`. */
  async buildRelease(message: Message | SentMessage, sender: string, receiver?: string): Promise<UnsignedGroup> {
    const waits = (message instanceof SentMessage ? await message.now() : message).transfer?.waits;
    const name = waits?.chain === this.#chain.id ? waits.payout : undefined;
    const context = await this.#context(sender);
    const box = name && (await this.#algod.box(this.#bridge, boxName('payout', name)));
    if (!name || !box)
      throw new MallardError('refused', `No payout of this message waits on ${this.#chain.name}.`, 'Check its state.');
    const { asset, chain, owner, readyAt } = decodeRecord(box);
    const payee = readAlgorandAddress('receiver', receiver ?? owner).address;
    if (payee !== owner && context.sender !== owner)
      throw new MallardError('refused', 'Only the payout’s owner may name another receiver.', `Send from ${owner}.`);
    if (!(await this.isOptedIn(payee, asset)))
      throw new MallardError('refused', `${payee} has not opted in to asset ${asset}.`, 'It must opt in first.');
    const group = releaseGroup(context, { asset, chain, origin: originOf(this.#tokenOf(asset)), record: name }, payee);
    const remedy =
      'The payout keeps waiting. Its time must have come by the chain’s clock, the bridge must not be paused, and ' +
      'the receiver must be funded and not frozen.';
    for (;;) {
      try {
        return await this.#algod.prepare(context.sender, group, remedy);
      } catch (error) {
        const isJustDue = Math.abs(Date.now() / 1000 - readyAt) < CLOCK_LAG_SECONDS_MAX;
        if (!isJustDue || (error as MallardError).kind !== 'refused') throw error;
        await sleep(1_000);
      }
    }
  }

  /** Has a group signed, submits it, and returns the id of its last transaction once that is in a block. */
  async send(group: UnsignedGroup, wallet: AlgorandWallet): Promise<string> {
    await this.#submit(group, wallet);
    return lastIdOf(group);
  }

  async #submit(group: UnsignedGroup, wallet: AlgorandWallet) {
    return this.#algod.submit(await sign(group, wallet), lastIdOf(group));
  }

  async #context(account: string): Promise<GroupContext> {
    const sender = readAlgorandAddress('sender', account).address;
    const suggestedParams = await this.#algod.params();
    return { sender, suggestedParams, bridge: this.#bridge, outbox: BigInt(this.#chain.outbox) };
  }

  /** A record is a payout while its refund waits, and can move in either direction between two reads. */
  async #findRecord(ticket: Hex): Promise<TransferRecord | undefined> {
    for (const kind of ['transfer', 'payout', 'transfer'] as const) {
      const box = await this.#algod.box(this.#bridge, boxName(kind, ticket));
      if (box) return decodeRecord(box);
    }
    return undefined;
  }

  #messageOf(destination: number, index: bigint): SentMessage {
    return this.#mallard.message(`${this.#chain.id}-${destination}-${index}`);
  }

  #tokenOf(asset: AssetId): Token {
    const token = findToken(this.#mallard.deployment, this.#chain.id, assetAddress(asset));
    if (token) return token;
    throw new MallardError('refused', `The bridge does not know asset ${asset}.`, 'Choose one of `deployment.tokens`.');
  }

  /** Validates a request, and derives the quote's request, the call's arguments and the hash of its payload. */
  #read(request: AlgorandTransferRequest) {
    checkFields('transfer', request, ['sender', 'to', 'asset', 'amount', 'recipient', 'nonce', 'deadline', 'refundTo']);
    const { sender: senderText, asset, nonce: givenNonce, refundTo, ...common } = request;
    const { deployment } = this.#mallard;
    const sender = readAlgorandAddress('sender', senderText);
    const nonce = readUint64('nonce', givenNonce);
    const token = this.#tokenOf(asset);
    const quoted = { ...common, from: this.#chain.id, token: assetAddress(asset) };
    const { to, amount, deadline, callData, recipient = zeroAddress } = fitToDestination(deployment, readTransfer(quoted));
    const isToEvm = isEvm(deployment.chains.find(({ id }) => id === to));
    const call = {
      asset: BigInt(quoted.token),
      origin: originOf(token),
      chain: to,
      record: ticketOf(sender, nonce),
      amount: readUint64('amount', amount),
      recipient: isToEvm ? readAddress('recipient', request.recipient) : callData,
      refundTo: readAlgorandAddress('refundTo', refundTo ?? sender.address).address,
      nonce,
      deadline,
    };
    const originAmount = amount * 10n ** BigInt(token.decimals - decimalsOn(token, this.#chain.id));
    const head = [call.origin, numberToHex(originAmount, { size: 32 }), call.record, recipient];
    const payloadHash = sha256(concat(isToEvm ? head : [...head, sender.short, callData]));
    return { sender: sender.address, quoted, call, payloadHash };
  }
}

/** A quote's value has the fee with a reserve, and the amount if the token is ALGO. */
function feePaymentOf({ value = '0' }: Quote, { asset, amount }: { asset: bigint; amount: bigint }): bigint {
  return BigInt(value) - (asset === 0n ? amount : 0n);
}

function lastIdOf({ transactions }: UnsignedGroup): string {
  return (transactions.at(-1) as Transaction).txID();
}
