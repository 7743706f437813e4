import { type Address, encodeFunctionData, erc20Abi, type Hex, parseEventLogs, zeroAddress } from 'viem';
import { MallardError } from './errors.js';
import { SentMessage, sleep } from './message.js';
import { NodeApi, noNode } from './node.js';
import type {
  Chain,
  Deployment,
  Governance,
  Message,
  MessageRequest,
  Peers,
  Quote,
  SendStep,
  Status,
  Token,
  TransferRequest,
} from './types.js';
import { type Call, type Log, type Wallet, WalletChain } from './wallet.js';

export { MallardError, type ErrorKind } from './errors.js';
export { fromKey } from './key.js';
export { type FollowOptions, SentMessage } from './message.js';
export type { Wallet } from './wallet.js';
export type * from './types.js';

/** What is known of a bridge before its node has answered. */
export const EMPTY: Deployment = { chains: [], tokens: [], abi: { outbox: [], inbox: [], bridge: [] } };

/** How far a chain's clock may be behind: it moves only with its blocks. */
const CLOCK_SECONDS_MAX = 15;
/** Within it the other chain's nodes have told what only they know. */
const TOLD_SECONDS_MAX = 10;

/** `RETRY_GAS` of the Inbox, which leaves none of it to whoever gives less, and what it takes to get there. */
const RETRY_GAS = 2_200_000n;
/** Each byte that a transaction brings costs as much. */
const BYTE_GAS = 16n;

export interface ConnectOptions {
  /** A browser's wallet (EIP-1193), or `fromKey(…)`. Whoever only reads needs none. */
  wallet?: Wallet | ((chains: Chain[]) => Wallet);
  /** The node's token, if it wants one. */
  token?: string;
}

/** The event of the Outbox; the Inbox takes it as an entry. */
interface Sent {
  destination: bigint;
  index: bigint;
}

export interface SendOptions {
  /** Hears what happens until the message is in a block. */
  onStep?: (step: SendStep) => void;
}

export interface TransferOptions extends SendOptions {
  /**
   * The recipient may be a contract that is not told of the tokens. Without this such a transfer is refused: most
   * contracts could never pass them on.
   */
  toContract?: boolean;
}

/** Connects to the bridge by way of one of its nodes. */
export async function connect(url: string, { wallet, token }: ConnectOptions = {}): Promise<Mallard> {
  const node = new NodeApi(url, token);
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
  async quote(request: TransferRequest, account?: Address, signal?: AbortSignal): Promise<Quote> {
    checkFields(request, TRANSFER_FIELDS);
    checkFields(request.call ?? {}, CALL_FIELDS);
    const { from, to, token, amount, recipient, call } = request;
    const callGas = call?.gas;
    const dataBytes = call?.data && (call.data.length - 2) / 2;
    return this.#node.get('/v1/quote', { from, to, token, amount, account, recipient, callGas, dataBytes }, signal);
  }

  async quoteMessage(request: MessageRequest, account?: Address): Promise<Quote> {
    checkFields(request, MESSAGE_FIELDS);
    const { from, to, recipient, payload, gas, flags = 0 } = request;
    const payloadBytes = (payload.length - 2) / 2;
    return this.#node.get('/v1/quote', { from, to, recipient, account, gas, flags, payloadBytes });
  }

  /** Sends tokens; allows the bridge to take them first, if need be. Answers when the transaction is in a block. */
  async transfer(request: TransferRequest, { onStep, toContract }: TransferOptions = {}): Promise<SentMessage> {
    const { from, to, token, amount, recipient, call, deadline, refundTo } = request;
    const { wallet, chain, account } = await this.#open(from);
    const quote = checkWarnings(await this.quote(request, account), !!toContract);
    await wallet.comeHere(this.#coinOf(from));
    if (quote.allowance !== undefined && BigInt(quote.allowance) < amount) {
      const data = encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [chain.bridge, amount] });
      await wallet.send(
        account,
        { to: token, data },
        {
          read: () => true,
          onStep: (transaction) => onStep?.(transaction ? { step: 'allowing', transaction } : { step: 'allow' }),
        },
      );
    }
    const data = encodeFunctionData({
      abi: this.deployment.abi.bridge,
      functionName: 'send',
      args: [
        token,
        BigInt(to),
        recipient ?? account,
        amount,
        seconds(deadline),
        call?.gas ?? 0,
        call?.data ?? '0x',
        refundTo ?? zeroAddress,
      ],
    });
    return this.#send(wallet, chain, account, { to: chain.bridge, data, value: BigInt(quote.value ?? 0) }, onStep);
  }

  /** Sends a message to a contract. Answers when the transaction is in a block. */
  async send(request: MessageRequest, { onStep }: SendOptions = {}): Promise<SentMessage> {
    const { from, to, recipient, payload, gas, flags = 0, deadline } = request;
    const { wallet, chain, account } = await this.#open(from);
    const quote = checkWarnings(await this.quoteMessage(request, account));
    await wallet.comeHere(this.#coinOf(from));
    const data = encodeFunctionData({
      abi: this.deployment.abi.outbox,
      functionName: 'send',
      args: [BigInt(to), recipient, gas, flags, seconds(deadline), payload],
    });
    return this.#send(wallet, chain, account, { to: chain.outbox, data, value: BigInt(quote.value ?? 0) }, onStep);
  }

  /** @param transaction has sent it; with it the message is found again after a reorganisation */
  message(id: string, transaction?: Hex): SentMessage {
    return new SentMessage(this.#node, id, transaction);
  }

  /**
   * The message that a transaction has sent; undefined if the node doesn't know any (yet).
   *
   * @param from its chain: a Byzantine chain can claim any hash
   */
  async messageOf(transaction: Hex, from: number, signal?: AbortSignal): Promise<Message | undefined> {
    const { messages } = await this.messages({ tx: transaction }, signal);
    return messages.findLast(({ stream }) => stream.startsWith(`${from}-`));
  }

  /** A page of messages, newest first. */
  messages(
    filter: { tx?: Hex; sender?: Hex; state?: string; stream?: string; limit?: number; before?: string },
    signal?: AbortSignal,
  ): Promise<{ messages: Message[]; next?: string }> {
    return this.#node.get('/v1/messages', filter, signal);
  }

  /** Token transfers that an account sends or receives, newest first. */
  async *transfers(account: Address): AsyncGenerator<Message> {
    for (let before: string | undefined; ;) {
      const { transfers, next } = await this.transferPage(account, { ...(before && { before }) });
      yield* transfers;
      if (!next) return;
      before = next;
    }
  }

  transferPage(
    account: Address,
    { limit, before }: { limit?: number; before?: string } = {},
    signal?: AbortSignal,
  ): Promise<{ transfers: Message[]; next?: string }> {
    return this.#node.get('/v1/transfers', { account, limit, before }, signal);
  }

  /** Pays out a transfer that had to wait; to its recipient, whoever asks for it. */
  async release(message: Message | SentMessage): Promise<Hex> {
    const waits = (await newest(message)).transfer?.waits;
    if (!waits)
      throw new MallardError('refused', 'Nothing of this message waits to be paid out.', 'Look at its state.');
    const { wallet, chain, account } = await this.#open(waits.chain);
    await wallet.comeHere(this.#coinOf(chain.id));
    const data = encodeFunctionData({
      abi: this.deployment.abi.bridge,
      functionName: 'release',
      args: [BigInt(waits.id)],
    });
    const call = { to: chain.bridge, data };
    for (let patience = CLOCK_SECONDS_MAX; patience > 0; patience--) {
      const error = await wallet.tryOut(account, call).catch((refused) => refused as MallardError);
      if (error?.contractError !== 'NotReady') break;
      await sleep(1_000);
    }
    return wallet.send(account, call, { read: hashOf });
  }

  /**
   * Runs a message again that has failed, with two million of gas at least: one that was sent to be kept, or the answer
   * to this one, if its application did not take it. The wallet reads it on the chain that sent it, then goes to the
   * other one.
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
    const { id, stream, index, sourceTransaction } = retried;
    const [source, destination] = stream.split('-').map(Number) as [number, number];
    const there = await this.#open(source);
    await there.wallet.comeHere(this.#coinOf(source));
    const entries = !sourceTransaction
      ? []
      : this.#readSent(there.chain, await there.wallet.logsOf(sourceTransaction as Hex));
    const sent = entries.find((one) => one.index === BigInt(index) && one.destination === BigInt(destination));
    if (!sent)
      throw new MallardError('refused', `Message ${id} is not on its chain.`, 'Ask a node that knows its transaction.');
    const { wallet, chain, account } = await this.#open(destination);
    await wallet.comeHere(this.#coinOf(destination));
    const data = encodeFunctionData({
      abi: this.deployment.abi.inbox,
      functionName: 'retry',
      args: [BigInt(source), sent],
    });
    const gas = RETRY_GAS + (BYTE_GAS * BigInt(data.length - 2)) / 2n;
    return wallet.send(account, { to: chain.inbox, data, gas }, { read: hashOf });
  }

  /** Lets the wallet list a token of a chain: it does so by itself only for those that it knows. */
  async showToken(token: Token, chainId: number): Promise<void> {
    const { wallet } = await this.#open(chainId);
    const address = token.at.find(({ chain }) => chain === chainId)?.address;
    if (!address || address === zeroAddress) return;
    await wallet.comeHere(this.#coinOf(chainId));
    await wallet.show(address as Address, token);
  }

  status(signal?: AbortSignal): Promise<Status> {
    return this.#node.get('/v1/status', {}, signal);
  }

  /** Announced replacements of validator sets, council proposals, pauses, and weaknesses of the contracts. */
  governance(signal?: AbortSignal): Promise<Governance> {
    return this.#node.get('/v1/governance', {}, signal);
  }

  peers(signal?: AbortSignal): Promise<Peers> {
    return this.#node.get('/v1/peers', {}, signal);
  }

  async #open(id: number): Promise<{ wallet: WalletChain; chain: Chain; account: Address }> {
    const chain = this.deployment.chains.find((one) => one.id === id);
    if (!chain)
      throw new MallardError('refused', `This bridge does not know chain ${id}.`, 'Choose one of `deployment.chains`.');
    if (!this.#wallet) throw new MallardError('no-wallet', 'There is no wallet.', 'Connect one first.');
    const abi = [...this.deployment.abi.bridge, ...this.deployment.abi.outbox, ...this.deployment.abi.inbox];
    const wallet = new WalletChain(this.#wallet, chain, abi);
    return { wallet, chain, account: await wallet.account() };
  }

  async #send(
    wallet: WalletChain,
    chain: Chain,
    account: Address,
    call: Call,
    onStep?: (step: SendStep) => void,
  ): Promise<SentMessage> {
    return wallet.send(account, call, {
      read: ({ logs, transactionHash }) => {
        const [sent] = this.#readSent(chain, logs);
        return this.message(`${chain.id}-${sent?.destination}-${sent?.index}`, transactionHash);
      },
      onStep: (transaction) => onStep?.(transaction ? { step: 'sent', transaction } : { step: 'confirm' }),
      findElsewhere: async (transaction) => {
        const message = await this.messageOf(transaction, chain.id);
        return message && this.message(message.id, transaction);
      },
    });
  }

  /** The messages that a transaction has sent. */
  #readSent({ outbox }: Chain, logs: Log[]): Sent[] {
    const own = logs.filter(({ address }) => isSame(address, outbox)) as never[];
    return parseEventLogs({ abi: this.deployment.abi.outbox, eventName: 'Sent', logs: own }).map(
      (log) => (log as unknown as { args: Sent }).args,
    );
  }

  #coinOf(chain: number) {
    return this.deployment.tokens.find(({ home }) => home.chain === chain && home.address === zeroAddress);
  }
}

export function isSame(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}

const TRANSFER_FIELDS = ['from', 'to', 'token', 'amount', 'recipient', 'call', 'deadline', 'refundTo'];
const CALL_FIELDS = ['gas', 'data'];
const MESSAGE_FIELDS = ['from', 'to', 'recipient', 'payload', 'gas', 'flags', 'deadline'];

/** In JavaScript a wrong name would mean nothing, and tokens would go without the call that was meant. */
function checkFields(request: object, fields: string[]): void {
  const unknown = Object.keys(request).find((field) => !fields.includes(field));
  if (unknown) throw new MallardError('refused', `There is no field “${unknown}”.`, `Write ${fields.join(', ')}.`);
}

function seconds(time: Date | undefined): bigint {
  if (time && !(time instanceof Date)) throw new MallardError('refused', 'A deadline is a Date.', 'Write new Date(…).');
  return BigInt(Math.floor((time?.getTime() ?? 0) / 1000));
}

async function newest(message: Message | SentMessage): Promise<Message> {
  return message instanceof SentMessage ? message.now() : message;
}

function hashOf({ transactionHash }: { transactionHash: Hex }): Hex {
  return transactionHash;
}

function checkWarnings(quote: Quote, toContract = true): Quote {
  const found = quote.warnings.find(
    ({ code, isFatal }) => isFatal || (!toContract && code === 'recipient-is-a-contract'),
  );
  if (!found) return quote;
  throw new MallardError(found.code === 'balance' ? 'balance' : 'refused', found.text, found.remedy);
}
