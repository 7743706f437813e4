import { type Address, type Hex, isHex, stringToHex, zeroAddress } from 'viem';
import type { Call, Entry } from './calls.js';
import { entryIn, gatewayRetryCall, messageCall, releaseCall, retryCall, transferCall } from './calls.js';
import { guardMethods, MallardError, rethrow, toMallardError, unknownOutcome } from './errors.js';
import { isEvm, readParty } from './families.js';
import {
  type CheckedTransfer,
  checkFields,
  isSame,
  readAccount,
  readChainId,
  readMessage,
  readMessageId,
  readOptionalAccount,
  readOptionalAddress,
  readPurchase,
  readPurchaseAmount,
  readTransfer,
} from './input.js';
import { endsOf, isToGateway, namesAsSender, SentMessage, sleep } from './message.js';
import { NodeApi, noNode } from './node.js';
import { obey, readQuote } from './quote.js';
import { purchaseCall, routeTransferCall } from './route-calls.js';
import { notCancellable, RouteTransfer } from './route-transfer.js';
import { findPair, isPurchase, isUnrecognizedTransfer, purchaseIn, requirePool } from './routes.js';
import { decimalsOn, roundDown, routeToken, smallestAmount } from './tokens.js';
import { checkAmount, checkToken, fitToDestination } from './transfer-checks.js';
import type {
  Chain,
  CheckOptions,
  Deployment,
  Escrow,
  GasRequest,
  Governance,
  Message,
  MessageDetails,
  MessageRequest,
  NativeToken,
  Peers,
  PurchaseRequest,
  Quote,
  SendStep,
  Status,
  Token,
  TokenRoute,
  TransferRequest,
  Unknown,
} from './types.js';
import { type Wallet, WalletChain } from './wallet.js';

export { MallardError, type ErrorKind } from './errors.js';
export { applicationAddress } from './families.js';
export { isSame } from './input.js';
export { fromKey } from './key.js';
export { type FollowOptions, SentMessage } from './message.js';
export { needsRejection } from './routes.js';
export { assetAddress } from './tokens.js';
export type { Wallet } from './wallet.js';
export type * from './types.js';

/** What is known of a bridge before its node has answered. */
export const EMPTY: Deployment = { chains: [], tokens: [], abi: { outbox: [], inbox: [], bridge: [] } };

/** How far a chain's clock may be behind: it moves only with its blocks. */
const CLOCK_SECONDS_MAX = 15;
/** Within it the other chain's nodes have told what only they know. */
const TOLD_SECONDS_MAX = 10;

/** The rows of a page at most. */
const PAGE_MAX = 200;

/** The longest data of a call that fits a quote's URL. The node simulates no longer one. */
const QUOTED_DATA_BYTES_MAX = 768;

const NO_DETAILS_YET = 'urn:mallard:problem:no-details-yet';

const SEND_OPTIONS = ['onStep', 'onWarning', 'accept'];

const ETHER = { symbol: 'ETH', name: 'Ether', decimals: 18 };

export interface ConnectOptions {
  /** A browser's wallet (EIP-1193), or `fromKey(…)`. Whoever only reads needs none. */
  wallet?: Wallet | ((chains: Chain[]) => Wallet);
  /** The node's token, if it wants one. */
  token?: string;
  /** Further nodes, which are asked about a message if the first does not know its status or is unreachable. */
  fallbacks?: (string | { url: string; token?: string })[];
}

export interface SendOptions extends CheckOptions {
  /** Hears what happens until the message is in a block. */
  onStep?: (step: SendStep) => void;
}

export interface RefundOptions extends Pick<SendOptions, 'onStep'> {
  /** Sends the request even if there has been one before, as after a cancelled refund. Each costs a fee. */
  again?: boolean;
}

/** Connects to the bridge by way of one of its nodes. */
export function connect(url: string, options?: ConnectOptions): Promise<Mallard> {
  return open(url, options).catch(rethrow);
}

function readUrl(url: unknown): string {
  // Only a web page can resolve a relative URL.
  if (typeof url !== 'string' || !('location' in globalThis || /^\W*https?:\/\//i.test(url)))
    throw new MallardError('refused', 'The node’s address is no HTTP URL.', 'Write it as in http://127.0.0.1:8080.');
  return url;
}

function openFallback(node: string | { url: string; token?: string }): NodeApi {
  if (typeof node === 'string') return new NodeApi(readUrl(node));
  checkFields('fallback node', node, ['url', 'token']);
  return new NodeApi(readUrl(node.url), node.token);
}

async function open(url: string, options: ConnectOptions = {}): Promise<Mallard> {
  checkFields('second argument', options, ['wallet', 'token', 'fallbacks']);
  const { wallet, token, fallbacks = [] } = options;
  if (!Array.isArray(fallbacks)) throw new MallardError('refused', '`fallbacks` is not an array.', 'List the nodes’ URLs.');
  const node = new NodeApi(readUrl(url), token, fallbacks.map(openFallback));
  const mallard = await new Mallard(node, EMPTY).load().catch(async (error) => {
    if (!(await node.isChain())) throw error;
    throw new MallardError(
      'node-refused',
      `${url} is an endpoint of a chain, not a bridge node.`,
      'Give the address of a bridge node: the one where it serves its page.',
    );
  });
  return mallard.withWallet(typeof wallet === 'function' ? wallet(mallard.deployment.chains) : wallet);
}

export class Mallard {
  static {
    guardMethods(this.prototype);
  }

  readonly #node: NodeApi;
  readonly #wallet: Wallet | undefined;

  constructor(
    node: NodeApi,
    readonly deployment: Deployment,
    wallet?: Wallet,
  ) {
    [this.#node, this.#wallet] = [node, wallet];
  }

  /** The same bridge with the deployment as its node knows it now. */
  async load(): Promise<Mallard> {
    const deployment = await this.#node.get<Deployment>('/v1/deployment');
    if (!deployment?.chains) throw noNode();
    return new Mallard(this.#node, deployment, this.#wallet);
  }

  /** The same bridge with another wallet. */
  withWallet(wallet: Wallet | undefined): Mallard {
    return new Mallard(this.#node, this.deployment, wallet);
  }

  /** Price, time and balances of a transfer, and what stands in its way. */
  async quote(request: TransferRequest, account?: Address | string, signal?: AbortSignal): Promise<Quote> {
    const transfer = readTransfer(request);
    const { from, to, token, amount, route, recipientText: recipient, callGas, callData } = transfer;
    checkToken(this.deployment, transfer);
    const dataBytes = (callData.length - 2) / 2;
    const data = dataBytes > 0 && dataBytes <= QUOTED_DATA_BYTES_MAX ? { data: callData } : { dataBytes };
    const call = request.call && { callGas, ...data };
    const sender = readOptionalAccount('account', account)?.address;
    const query = { from, to, token, amount, route, account: sender, recipient, ...call };
    return readQuote(this.#node, '/v1/quote', query, signal);
  }

  async quoteMessage(request: MessageRequest, account?: Address | string): Promise<Quote> {
    const { from, to, recipient, payload, gas, flags } = readMessage(request);
    const query = { from, to, recipient, gas, flags, payloadBytes: (payload.length - 2) / 2 };
    const sender = account === undefined || account === null ? undefined : readParty('account', account);
    return readQuote(this.#node, '/v1/quote', { ...query, account: sender });
  }

  /** Quotes a purchase of `amount` wei of the destination's native token. Without a `gas`, its warnings say why. */
  async quoteGas(request: GasRequest, signal?: AbortSignal): Promise<Quote> {
    const query = readPurchaseAmount(request);
    requirePool(this.deployment, query.from, query.to);
    return readQuote(this.#node, '/v1/gas', query, signal);
  }

  /**
   * The most that the wallet's account can transfer. Of the native token that is its balance less the fee and a reserve
   * for gas; the wallet switches to the source chain to estimate it.
   */
  async maxAmount(request: Omit<TransferRequest, 'amount'>): Promise<bigint> {
    const any = readTransfer({ ...request, amount: 1n });
    const smallest = { ...request, amount: smallestAmount(checkToken(this.deployment, any), any.from, any.to) };
    const transfer = fitToDestination(this.deployment, readTransfer(smallest));
    const { wallet, chain, account } = await this.#open(transfer.from);
    const quote = await this.quote(smallest, account);
    if (quote.value === undefined) await obey(quote);
    const [balance, value] = [BigInt(quote.balance ?? 0), BigInt(quote.value ?? 1)];
    if (transfer.token !== zeroAddress) return roundDown(balance, smallest.amount);
    await wallet.comeHere();
    const gas = await wallet.gasReserve(account, this.#transferCall(chain, account, transfer, value));
    const most = balance - (value - smallest.amount) - gas;
    return most > 0n ? roundDown(most, smallest.amount) : 0n;
  }

  /** Sends tokens, after approving exactly their amount if need be. Resolves when the transaction is in a block. */
  async transfer(request: TransferRequest, options: SendOptions = {}): Promise<SentMessage> {
    checkFields('second argument', options, SEND_OPTIONS);
    const transfer = fitToDestination(this.deployment, readTransfer(request));
    const sender = await this.#open(transfer.from);
    const { wallet, chain, account } = sender;
    const quote = await obey(await this.quote(request, account), options);
    checkAmount(quote, transfer.amount);
    const end = transfer.route && findPair(this.deployment, transfer.from, transfer.to, transfer.route)?.source;
    const allowance = !end ? quote.allowance : end.needsApproval ? (quote.allowance ?? 0) : undefined;
    const spender = transfer.route ?? chain.bridge;
    await wallet.comeHere();
    const approvals =
      allowance === undefined ? [] : await wallet.approvals(account, spender, transfer.token, BigInt(allowance), transfer.amount);
    const call = this.#transferCall(chain, account, transfer, BigInt(quote.value ?? 0));
    return this.#send(sender, approvals, call, transfer.refundTo ?? account, options);
  }

  #transferCall(chain: Chain, account: Address, transfer: CheckedTransfer, value: bigint): Call {
    return transfer.route
      ? routeTransferCall(this.deployment, transfer.route, account, transfer, value)
      : transferCall(this.deployment, chain, account, transfer, value);
  }

  /**
   * Buys the gas that a quote offers. Resolves when the transaction is in a block. The purchase is a message of its own:
   * `delivered` means that the recipient has the gas, and otherwise its receipt refunds the price.
   */
  async buyGas(request: PurchaseRequest, options: SendOptions = {}): Promise<SentMessage> {
    checkFields('second argument', options, SEND_OPTIONS);
    const purchase = readPurchase(request);
    const { from, to, pool, amount, recipient } = purchase;
    requirePool(this.deployment, from, to, pool);
    const sender = await this.#open(from);
    const { wallet, account } = sender;
    await obey(await this.quoteGas({ from, to, amount, recipient: recipient ?? account }), options);
    await wallet.comeHere();
    const find = async (tx: Hex) => {
      for (const message of (await this.messages({ tx, stream: `${from}-${to}` })).messages) {
        if (isPurchase(this.deployment, message) && isSame(purchaseIn((await this.details(message)).payload).buyer, account))
          return message;
      }
      return undefined;
    };
    const call = purchaseCall(this.deployment, account, purchase);
    return this.#send(sender, [], call, pool, options, find).catch((error: MallardError) => {
      if (error.contractError !== 'IsPaused') throw error;
      throw new MallardError('refused', 'The gas pool is paused.', error.remedy, { contractError: 'IsPaused', cause: error });
    });
  }

  /** Sends a message to a contract. Resolves when the transaction is in a block. */
  async send(request: MessageRequest, options: SendOptions = {}): Promise<SentMessage> {
    checkFields('second argument', options, SEND_OPTIONS);
    const message = readMessage(request);
    const sender = await this.#open(message.from);
    const { wallet, chain, account } = sender;
    const { value = 0 } = await obey(await this.quoteMessage(request, account), options);
    await wallet.comeHere();
    const call = messageCall(this.deployment, chain, account, message, BigInt(value));
    return this.#send(sender, [], call, account, options);
  }

  /** @param transaction has sent it; with it the message is found again after a reorganisation */
  message(id: string, transaction?: Hex): SentMessage {
    return this.#follow(readMessageId(id), transaction);
  }

  #follow(id: string, transaction?: Hex, account?: Address): SentMessage {
    return new SentMessage(this.#node, id, transaction, account, (one) => isUnrecognizedTransfer(this.deployment, one));
  }

  /**
   * The first message that a transaction has sent; undefined if the node doesn't know any (yet).
   *
   * @param from its chain: a Byzantine chain can claim any hash
   * @param account only a message of this account: a bundler's transaction carries other accounts' too
   */
  async messageOf(
    transaction: Hex,
    from: number | bigint,
    signal?: AbortSignal,
    account?: Address,
  ): Promise<Message | undefined> {
    const [source, sender] = [readChainId('from', from), readOptionalAddress('account', account)];
    const { messages } = await this.messages({ tx: transaction, limit: PAGE_MAX }, signal);
    for (const message of messages.toReversed()) {
      if (message.stream.startsWith(`${source}-`) && (!sender || (await this.#isFrom(message, sender, signal))))
        return message;
    }
    return undefined;
  }

  /** A message's payload, result, gas, fee and retry deadline, which the node reads from the chains. */
  async details(message: string | Message | SentMessage, signal?: AbortSignal): Promise<MessageDetails> {
    const id = readMessageId(typeof message === 'string' ? message : message?.id);
    return this.#node.get(`/v1/messages/${id}/details`, {}, signal);
  }

  /** An account's messages and transfers, newest first: `limit` or more of them, unless there are no older ones. */
  async search(
    account: Address | string,
    options: { role?: 'sender' | 'recipient' | 'any'; limit?: number; before?: string } = {},
    signal?: AbortSignal,
  ): Promise<{ messages: Message[]; next?: string; unknown?: Unknown }> {
    checkFields('second argument', options, ['role', 'limit', 'before']);
    const query = { ...options, limit: options.limit ?? 50, account: readParty('account', account) };
    const found: Message[] = [];
    let unknown: Unknown | undefined;
    for (let { before } = options; ;) {
      const page = await this.#node.get<Page<'messages'>>('/v1/messages/search', { ...query, before }, signal);
      const { messages, next } = page;
      found.push(...messages);
      unknown ??= page.unknown;
      if (!next || found.length >= query.limit) return { messages: found, ...(next && { next }), ...(unknown && { unknown }) };
      before = next;
    }
  }

  /** A page of messages, newest first. */
  async messages(
    filter: { tx?: Hex | string; sender?: Hex | string; state?: string; stream?: string; limit?: number; before?: string },
    signal?: AbortSignal,
  ): Promise<{ messages: Message[]; next?: string; unknown?: Unknown }> {
    return this.#node.get<Page<'messages'>>('/v1/messages', filter, signal);
  }

  /** Token transfers that an account sends or receives, newest first. */
  async *transfers(account: Address | string): AsyncGenerator<Message> {
    for (let before: string | undefined; ;) {
      const { transfers, next } = await this.transferPage(account, { ...(before && { before }) });
      yield* transfers;
      if (!next) return;
      before = next;
    }
  }

  async transferPage(
    account: Address | string,
    { limit, before }: { limit?: number; before?: string } = {},
    signal?: AbortSignal,
  ): Promise<{ transfers: Message[]; next?: string; unknown?: Unknown }> {
    const query = { account: readAccount('account', account).address, limit, before };
    return this.#node.get<Page<'transfers'>>('/v1/transfers', query, signal);
  }

  /** Pays out a delayed transfer to its recipient. Open to the recipient and to any externally owned account. */
  async release(message: Message | SentMessage): Promise<Hex> {
    const known = await newest(message);
    if (known.transfer?.route) return this.#releaseOnRoute(new RouteTransfer(this.deployment, known));
    const waits = known.transfer?.waits;
    if (!waits)
      throw new MallardError('refused', 'Nothing of this message waits to be paid out.', 'Look at its state.');
    const { wallet, chain, account } = await this.#open(waits.chain);
    await wallet.comeHere();
    const call = releaseCall(this.deployment.abi.bridge, chain.bridge, BigInt(waits.id));
    await simulateWhenDue(wallet, account, call);
    return (await wallet.send(account, [], call)).transaction;
  }

  async #releaseOnRoute(transfer: RouteTransfer): Promise<Hex> {
    const { wallet, account } = await this.#open(transfer.holder.chain);
    await wallet.comeHere();
    const call = await transfer.release(wallet);
    const refusal = await simulateWhenDue(wallet, account, call);
    if (refusal) throw transfer.explainRelease(refusal);
    await requireFundsOfEoa(wallet, account, call);
    return (await wallet.send(account, [], call)).transaction;
  }

  /**
   * Ends a route's due payout: pays it or, if the token or the recipient refuses, cancels it. `requestRefund` then
   * returns the tokens. The recipient cancels at once. For any other externally owned account, the call throws until
   * the error's `cancellableAt`, and the first one records the refusal.
   */
  async releaseOrCancel(message: Message | SentMessage): Promise<{ transaction: Hex; isPaid: boolean }> {
    const transfer = new RouteTransfer(this.deployment, await newest(message));
    const { wallet, account } = await this.#open(transfer.holder.chain);
    await (transfer.isFor(account) ? wallet.comeHere() : wallet.comeHereAsEoa(account));
    const release = await transfer.release(wallet);
    const refusal = await simulateWhenDue(wallet, account, release);
    const call = refusal ? await transfer.cancel(wallet, account, refusal) : release;
    await requireFundsOfEoa(wallet, account, call);
    const { transaction, name } = await wallet.send(account, [], call);
    if (!refusal || name === 'released' || name === 'cancelled') return { transaction, isPaid: name !== 'cancelled' };
    throw name ? notCancellable(BigInt(name), true) : unknownOutcome('Its receipt shows no event of the route.');
  }

  /**
   * Has a route's failed, expired or cancelled transfer refunded, by rejecting it on its destination. Any externally
   * owned account may, and pays a message fee there. Returns the message that carries the rejection to the source.
   */
  async requestRefund(message: Message | SentMessage, options: RefundOptions = {}): Promise<SentMessage> {
    checkFields('second argument', options, ['onStep', 'again']);
    const transfer = new RouteTransfer(this.deployment, await newest(message));
    if (transfer.isRefund)
      throw new MallardError('refused', 'This transfer’s refund has reached its source.', 'If it is delayed, release it.');
    const { chain, address } = transfer.holder;
    const sender = await this.#open(chain);
    await sender.wallet.comeHereAsEoa(sender.account);
    const call = await transfer.reject(sender.wallet, !!options.again);
    await sender.wallet.requireFunds(sender.account, call);
    return this.#send(sender, [], call, address, options, (hash) => this.messageOf(hash, chain, undefined, address));
  }

  /**
   * Runs a failed message again, with at least two million gas: a retryable one, one that the ERC-7786 gateway stores,
   * or the response to this one if its callback reverted. Only an externally owned account may.
   */
  async retry(message: Message | SentMessage): Promise<Hex> {
    const known = await newest(message);
    const { untakenAnswer } = known;
    let retried = untakenAnswer ? await this.message(untakenAnswer).now() : known;
    // Its chain's nodes are asked for the transaction only now, because somebody reads it.
    for (let patience = TOLD_SECONDS_MAX; !retried.sourceTransaction && patience > 0; patience--) {
      await sleep(1_000);
      retried = await this.message(retried.id).now();
    }
    const [source, destination] = endsOf(retried);
    const { wallet, chain, account } = await this.#open(destination);
    // The source chain's log can replace the details for the Inbox, but not for the gateway.
    const details = await this.details(retried).catch((error) =>
      isToGateway(this.deployment, retried) ? rethrow(error) : undefined,
    );
    const call =
      details?.gatewayFailure && chain.gateway
        ? gatewayRetryCall(chain.gateway, source, retried.index, details.gatewayFailure.entryHash, details.payload)
        : retryCall(this.deployment, chain, source, await this.#entryOf(retried, details));
    await wallet.comeHere();
    return (await wallet.send(account, [], call)).transaction;
  }

  /** Lets the wallet list a token of a chain: it does so by itself only for those that it knows. */
  async showToken(token: Token | TokenRoute, chainId: number | bigint): Promise<void> {
    const { wallet, chain } = await this.#open(readChainId('chainId', chainId));
    const listed = 'home' in token ? token : routeToken(token, chain.id);
    const address = listed.at.find((place) => place.chain === chain.id)?.address;
    if (!address || address === zeroAddress) return;
    await wallet.comeHere();
    await wallet.show(address as Address, { ...listed, decimals: decimalsOn(listed, chain.id) });
  }

  status(signal?: AbortSignal): Promise<Status> {
    return this.#node.get('/v1/status', {}, signal);
  }

  /** Announced replacements of validator sets, council proposals, pauses, and weaknesses of the contracts. */
  governance(signal?: AbortSignal): Promise<Governance> {
    return this.#node.get('/v1/governance', {}, signal);
  }

  /** Each chain's escrow, beside the stake that can be slashed for it. */
  escrow(signal?: AbortSignal): Promise<Escrow> {
    return this.#node.get('/v1/escrow', {}, signal);
  }

  peers(signal?: AbortSignal): Promise<Peers> {
    return this.#node.get('/v1/peers', {}, signal);
  }

  async #open(id: number): Promise<Sender> {
    const chain = this.deployment.chains.find((one) => one.id === id);
    if (!chain)
      throw new MallardError('refused', `This bridge does not know chain ${id}.`, 'Choose one of `deployment.chains`.');
    if (!isEvm(chain))
      throw new MallardError('refused', `This client cannot sign on ${chain.name}.`, 'Use mallard-client/algorand.');
    if (typeof this.#wallet?.request !== 'function') {
      const remedy = this.#wallet ? 'Give an EIP-1193 provider, or a private key through `fromKey`.' : 'Connect one first.';
      throw new MallardError('no-wallet', 'There is no wallet.', remedy);
    }
    const { bridge, outbox, inbox, route = [], gasPool = [] } = this.deployment.abi;
    const abi = [...bridge, ...outbox, ...inbox, ...route, ...gasPool];
    const wallet = new WalletChain(this.#wallet, chain, nativeTokenOf(this.deployment, id), abi);
    return { wallet, chain, account: await wallet.account() };
  }

  /**
   * @param named the account that the message names as its sender or refund address
   * @param find asks the node for the call's message in a transaction
   */
  async #send(
    { wallet, chain, account }: Sender,
    approvals: Call[],
    call: Call,
    named: Address,
    { onStep }: SendOptions,
    find = (hash: Hex) => this.messageOf(hash, chain.id, undefined, account),
  ): Promise<SentMessage> {
    const { name, transaction } = await wallet.send(account, approvals, call, {
      onStep: (place, id) => onStep?.(stepOf(approvals.length - place, id)),
      findElsewhere: async (hash) => {
        const message = await find(hash);
        return message && { name: message.id, transaction: hash };
      },
    });
    if (name) return this.#follow(name, transaction, named);
    throw new MallardError(
      'unknown',
      `Transaction ${transaction} succeeded, but its receipt shows no such message.`,
      'Look it up before you repeat it, and check that the wallet and the bridge node use the same chain.',
    );
  }

  /** Only the chain knows the sender of a transfer without a call. A node without details has to be taken at its word. */
  async #isFrom(message: Message, account: Address, signal?: AbortSignal): Promise<boolean> {
    const { transfer } = message;
    if (!transfer || transfer.hasCall) return isSame(transfer?.sender ?? message.sender, account);
    try {
      return isSame((await this.details(message, signal)).transferSender ?? '', account);
    } catch (error) {
      const { status, problem } = error as MallardError;
      if (status !== 404) throw error;
      return problem !== NO_DETAILS_YET && namesAsSender(message, account);
    }
  }

  /** From the node, or else through the wallet, which has to switch to the source chain for that. */
  async #entryOf(message: Message, details: MessageDetails | undefined): Promise<Entry> {
    const { id, index, sourceTransaction } = message;
    const [source, destination] = endsOf(message);
    if (details) {
      const [sender, recipient] = [message.sender as Address, message.recipient as Address];
      const numbers = { index: BigInt(index), deadline: BigInt(details.deadline), fee: BigInt(details.fee) };
      return { ...details, ...numbers, sender, recipient };
    }
    const { wallet, chain } = await this.#open(source);
    await wallet.comeHere();
    const logs = sourceTransaction ? await wallet.logsOf(sourceTransaction as Hex) : [];
    const entry = entryIn(this.deployment, chain, logs, destination, index);
    if (entry) return entry;
    throw new MallardError('refused', `Message ${id} is not on its chain.`, 'Ask a node that knows its transaction.');
  }
}

type Page<Field extends string> = Record<Field, Message[]> & { next?: string; unknown?: Unknown };

interface Sender {
  wallet: WalletChain;
  chain: Chain;
  account: Address;
}

/** A chain's native token. If the deployment does not list the chain, its tokens may still name it. */
export function nativeTokenOf(deployment: Deployment, chainId: number | bigint): NativeToken {
  const id = readChainId('chainId', chainId);
  const { symbol, name, decimals } =
    deployment?.chains?.find((chain) => chain.id === id)?.nativeToken ??
    deployment?.tokens?.find(({ home }) => home.chain === id && home.address === zeroAddress) ??
    ETHER;
  return { symbol, name, decimals };
}

/** @param callsAfter how many calls follow this one */
function stepOf(callsAfter: number, id: string | undefined): SendStep {
  const reset = callsAfter > 1 && { isReset: true as const };
  if (id === undefined) return { step: callsAfter ? 'allow' : 'confirm', ...reset };
  return { step: callsAfter ? 'allowing' : 'sent', transaction: isHex(id) ? id : stringToHex(id), ...reset };
}

/** Simulates a release until the chain's clock has reached its time. Returns the last refusal, if there is one. */
async function simulateWhenDue(wallet: WalletChain, account: Address, call: Call): Promise<MallardError | undefined> {
  for (let seconds = 0; ; seconds++) {
    const refusal = await wallet.tryOut(account, call).then(() => undefined, toMallardError);
    if (refusal?.contractError !== 'NotReady' || seconds === CLOCK_SECONDS_MAX) return refusal;
    await sleep(1_000);
  }
}

/** Another account may pay a smart account's gas. */
async function requireFundsOfEoa(wallet: WalletChain, account: Address, call: Call): Promise<void> {
  if ((await wallet.ask<Hex>('eth_getCode', account, 'latest')) === '0x') await wallet.requireFunds(account, call);
}

async function newest(message: Message | SentMessage): Promise<Message> {
  if (message instanceof SentMessage) return message.now();
  readMessageId(message?.id);
  return message;
}
