import { type Address, type Hex, isHex, stringToHex, zeroAddress } from 'viem';
import type { Call, Entry } from './calls.js';
import { entryIn, gatewayRetryCall, messageCall, releaseCall, retryCall, transferCall } from './calls.js';
import { guardMethods, MallardError, rethrow } from './errors.js';
import { isEvm, readParty } from './families.js';
import {
  checkFields,
  isSame,
  readAccount,
  readChainId,
  readMessage,
  readMessageId,
  readOptionalAccount,
  readOptionalAddress,
  readTransfer,
} from './input.js';
import { fallbackFor } from './lookup.js';
import { endsOf, isToGateway, namesAsSender, SentMessage, sleep } from './message.js';
import { NodeApi, noNode, type Query } from './node.js';
import { withStatus } from './status.js';
import { findToken, roundDown, smallestAmount } from './tokens.js';
import { checkAmount, checkWarnings, fitToDestination } from './transfer-checks.js';
import type {
  Chain,
  Deployment,
  Escrow,
  Governance,
  Message,
  MessageDetails,
  MessageRequest,
  NativeToken,
  Peers,
  Quote,
  QuoteWarning,
  SendStep,
  Status,
  Token,
  TransferRequest,
  Unknown,
} from './types.js';
import { type Wallet, WalletChain } from './wallet.js';

export { MallardError, type ErrorKind } from './errors.js';
export { applicationAddress } from './families.js';
export { isSame } from './input.js';
export { fromKey } from './key.js';
export { type FollowOptions, SentMessage } from './message.js';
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

const NO_DETAILS_YET = 'urn:mallard:problem:no-details-yet';

const ETHER = { symbol: 'ETH', name: 'Ether', decimals: 18 };

export interface ConnectOptions {
  /** A browser's wallet (EIP-1193), or `fromKey(…)`. Whoever only reads needs none. */
  wallet?: Wallet | ((chains: Chain[]) => Wallet);
  /** The node's token, if it wants one. */
  token?: string;
  /** Further nodes, which are asked about a message if the first does not know its status or is unreachable. */
  fallbacks?: (string | { url: string; token?: string })[];
}

export interface SendOptions {
  /** Hears what happens until the message is in a block. */
  onStep?: (step: SendStep) => void;
  /** Receives each warning that does not block, such as `overdue`, before the wallet signs. Throw to send nothing. */
  onWarning?: (warning: QuoteWarning) => void | Promise<void>;
}

export interface TransferOptions extends SendOptions {
  /**
   * The recipient may be a contract that is not told of the tokens. Without this such a transfer is refused: most
   * contracts could never pass them on.
   */
  toContract?: boolean;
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
    const { from, to, token, amount, recipientText: recipient, callGas, callData } = readTransfer(request);
    const call = request.call && { callGas, dataBytes: (callData.length - 2) / 2 };
    const sender = readOptionalAccount('account', account)?.address;
    const query = { from, to, token, amount, account: sender, recipient, ...call };
    return this.#quote(query, signal);
  }

  async quoteMessage(request: MessageRequest, account?: Address | string): Promise<Quote> {
    const { from, to, recipient, payload, gas, flags } = readMessage(request);
    const query = { from, to, recipient, gas, flags, payloadBytes: (payload.length - 2) / 2 };
    const sender = account === undefined || account === null ? undefined : readParty('account', account);
    return this.#quote({ ...query, account: sender });
  }

  /** Drops the warning that the node cannot track a route if a fallback node can. */
  async #quote(query: Query, signal?: AbortSignal): Promise<Quote> {
    const quote = await this.#node.get<Quote>('/v1/quote', query, signal);
    const others = quote.warnings?.filter(({ code }) => code !== 'route-untracked');
    if (others?.length === quote.warnings?.length) return quote;
    return (await fallbackFor(this.#node, `${query.from}-${query.to}`, signal)) ? { ...quote, warnings: others } : quote;
  }

  /**
   * The most that the wallet's account can transfer. Of the native token that is its balance less the fee and a reserve
   * for gas; the wallet switches to the source chain to estimate it.
   */
  async maxAmount(request: Omit<TransferRequest, 'amount'>): Promise<bigint> {
    const { from, to, token } = readTransfer({ ...request, amount: 1n });
    const smallest = { ...request, amount: smallestAmount(findToken(this.deployment, from, token), from, to) };
    const transfer = fitToDestination(this.deployment, readTransfer(smallest));
    const { wallet, chain, account } = await this.#open(transfer.from);
    const quote = await this.quote(smallest, account);
    if (quote.value === undefined) checkWarnings(quote);
    const [balance, value] = [BigInt(quote.balance ?? 0), BigInt(quote.value ?? 1)];
    if (transfer.token !== zeroAddress) return roundDown(balance, smallest.amount);
    await wallet.comeHere();
    const gas = await wallet.gasReserve(account, transferCall(this.deployment, chain, account, transfer, value));
    const most = balance - (value - smallest.amount) - gas;
    return most > 0n ? roundDown(most, smallest.amount) : 0n;
  }

  /** Sends tokens, after approving exactly their amount if need be. Resolves when the transaction is in a block. */
  async transfer(request: TransferRequest, options: TransferOptions = {}): Promise<SentMessage> {
    checkFields('second argument', options, ['onStep', 'onWarning', 'toContract']);
    const transfer = fitToDestination(this.deployment, readTransfer(request));
    const sender = await this.#open(transfer.from);
    const { wallet, chain, account } = sender;
    const quote = checkWarnings(await this.quote(request, account), !!options.toContract);
    checkAmount(quote, transfer.amount);
    const { allowance, value = 0, warnings } = quote;
    for (const warning of warnings) await options.onWarning?.(warning);
    await wallet.comeHere();
    const approvals =
      allowance === undefined ? [] : await wallet.approvals(account, transfer.token, BigInt(allowance), transfer.amount);
    const call = transferCall(this.deployment, chain, account, transfer, BigInt(value));
    return this.#send(sender, approvals, call, transfer.refundTo ?? account, options);
  }

  /** Sends a message to a contract. Resolves when the transaction is in a block. */
  async send(request: MessageRequest, options: SendOptions = {}): Promise<SentMessage> {
    checkFields('second argument', options, ['onStep', 'onWarning']);
    const message = readMessage(request);
    const sender = await this.#open(message.from);
    const { wallet, chain, account } = sender;
    const { value = 0, warnings } = checkWarnings(await this.quoteMessage(request, account));
    for (const warning of warnings) await options.onWarning?.(warning);
    await wallet.comeHere();
    const call = messageCall(this.deployment, chain, account, message, BigInt(value));
    return this.#send(sender, [], call, account, options);
  }

  /** @param transaction has sent it; with it the message is found again after a reorganisation */
  message(id: string, transaction?: Hex): SentMessage {
    return new SentMessage(this.#node, readMessageId(id), transaction);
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
      found.push(...messages.map(withStatus));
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
    const page = await this.#node.get<Page<'messages'>>('/v1/messages', filter, signal);
    return { ...page, messages: page.messages.map(withStatus) };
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
    const page = await this.#node.get<Page<'transfers'>>('/v1/transfers', query, signal);
    return { ...page, transfers: page.transfers.map(withStatus) };
  }

  /** Pays out a delayed transfer to its recipient. Open to the recipient and to any externally owned account. */
  async release(message: Message | SentMessage): Promise<Hex> {
    const waits = (await newest(message)).transfer?.waits;
    if (!waits)
      throw new MallardError('refused', 'Nothing of this message waits to be paid out.', 'Look at its state.');
    const { wallet, chain, account } = await this.#open(waits.chain);
    await wallet.comeHere();
    const call = releaseCall(this.deployment, chain, BigInt(waits.id));
    for (let patience = CLOCK_SECONDS_MAX; patience > 0; patience--) {
      const error = await wallet.tryOut(account, call).catch((refused: unknown) => refused);
      if (!(error instanceof MallardError) || error.contractError !== 'NotReady') break;
      await sleep(1_000);
    }
    return (await wallet.send(account, [], call)).transaction;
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
  async showToken(token: Token, chainId: number | bigint): Promise<void> {
    const { wallet, chain } = await this.#open(readChainId('chainId', chainId));
    const address = token.at.find((place) => place.chain === chain.id)?.address;
    if (!address || address === zeroAddress) return;
    await wallet.comeHere();
    await wallet.show(address as Address, token);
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
    const abi = [...this.deployment.abi.bridge, ...this.deployment.abi.outbox, ...this.deployment.abi.inbox];
    const wallet = new WalletChain(this.#wallet, chain, nativeTokenOf(this.deployment, id), abi);
    return { wallet, chain, account: await wallet.account() };
  }

  /** @param named the account that the message names as its sender or refund address */
  async #send(
    { wallet, chain, account }: Sender,
    approvals: Call[],
    call: Call,
    named: Address,
    { onStep }: SendOptions,
  ): Promise<SentMessage> {
    const { name, transaction } = await wallet.send(account, approvals, call, {
      onStep: (place, id) => onStep?.(stepOf(approvals.length - place, id)),
      findElsewhere: async (hash) => {
        const message = await this.messageOf(hash, chain.id, undefined, account);
        return message && { name: message.id, transaction: hash };
      },
    });
    if (name) return new SentMessage(this.#node, name, transaction, named);
    throw new MallardError(
      'refused',
      `Transaction ${transaction} succeeded, but sent no such message.`,
      'Check that the wallet and the bridge node use the same chain.',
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

/** A chain's native token. An older node names it only in its list of tokens, if at all. */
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

async function newest(message: Message | SentMessage): Promise<Message> {
  if (message instanceof SentMessage) return message.now();
  readMessageId(message?.id);
  return message;
}
