import { type Abi, type Address, decodeFunctionResult, encodeFunctionData, erc20Abi, type Hex, numberToHex } from 'viem';
import { approveCall, type Call, type Log } from './calls.js';
import { MallardError, unknownOutcome } from './errors.js';
import { sleep } from './message.js';
import { isContractCode, type Mined, PendingCall, type Rpc } from './pending.js';
import { explain, isUnsupported, mayLackApproval } from './reasons.js';
import type { Chain, NativeToken } from './types.js';

/** Some wallets never respond to a method that they do not know. */
const CAPABILITIES_MILLIS_MAX = 3_000;
/** For a transfer whose gas the chain cannot estimate, if `SLOT_TRIAL` returns `SLOT_GAS`, as it does before Amsterdam. */
const TRANSFER_GAS = 300_000n;
/** Creation code that returns the gas of filling a new storage slot. */
const SLOT_TRIAL = '0x5a60016000555a900360005260206000f3';
const SLOT_GAS = 22_108n;
/** Wallets raise both the estimated gas and its price, and the balance must cover their product. */
const GAS_MARGIN = 4n;
/** The margin for gas that has to be bought, which is smaller because gas pools cap their purchases. */
const SHORTFALL_MARGIN = 3n;

/** EIP-1193: what browsers' wallets offer. */
export interface Wallet {
  request(args: { method: string; params?: unknown }): Promise<unknown>;
}

/** How to report on calls that are sent. */
export interface Sending {
  /** Called when the wallet is asked for a call, and then with its ID. A batch counts as its last call. */
  onStep?: (place: number, id?: string) => void;
  /** Looks for the last call's transaction without the wallet, which may have switched chains. */
  findElsewhere?: (transaction: Hex) => Promise<Mined | undefined>;
}

/** A wallet on one chain, with errors that people understand. */
export class WalletChain implements Rpc {
  readonly #wallet: Wallet;
  readonly #chain: Chain;
  readonly #coin: NativeToken;
  readonly #abi: Abi;

  constructor(wallet: Wallet, chain: Chain, coin: NativeToken, abi: Abi) {
    [this.#wallet, this.#chain, this.#coin, this.#abi] = [wallet, chain, coin, abi];
  }

  async ask<T>(method: string, ...params: unknown[]): Promise<T> {
    try {
      return (await this.#wallet.request({ method, params })) as T;
    } catch (error) {
      throw explain(error, this.#abi);
    }
  }

  async account(): Promise<Address> {
    // A Safe App's provider may know only eth_accounts.
    const accounts = await this.ask<Address[] | null>('eth_requestAccounts').catch((error: MallardError) => {
      if (error.kind !== 'chain-away') throw error;
      return this.ask<Address[] | null>('eth_accounts');
    });
    if (accounts?.[0]) return accounts[0].toLowerCase() as Address;
    throw new MallardError(
      'no-wallet',
      'The wallet shows no account.',
      'Choose one in the wallet and allow this page to see it.',
    );
  }

  async isHere(): Promise<boolean> {
    return Number(await this.ask('eth_chainId')) === this.#chain.id;
  }

  /** Switches the wallet to this chain, and adds the chain if the wallet does not know it. */
  async comeHere(): Promise<void> {
    if (await this.isHere()) return;
    const chainId = numberToHex(this.#chain.id);
    const go = () => this.ask('wallet_switchEthereumChain', { chainId });
    const { name, rpc, explorer } = this.#chain;
    let cause: unknown;
    try {
      await go().catch(async (error: MallardError) => {
        if (error.kind === 'rejected') throw error;
        await this.ask('wallet_addEthereumChain', {
          chainId,
          chainName: name,
          rpcUrls: [rpc],
          nativeCurrency: this.#coin,
          // Wallets refuse the whole chain for an explorer without TLS.
          ...(explorer?.startsWith('https://') && { blockExplorerUrls: [explorer] }),
        });
        if (!(await this.isHere())) await go();
      });
    } catch (error) {
      cause = error;
    }
    await this.#requireHere(cause);
  }

  async #requireHere(cause?: unknown): Promise<void> {
    if (await this.isHere()) return;
    const { name } = this.#chain;
    throw new MallardError(
      'wrong-chain',
      `The wallet is not on ${name}. Nothing was sent.`,
      `Choose ${name} in the wallet, then try again.`,
      { cause },
    );
  }

  /**
   * Switches to this chain for a call that only an externally owned account may make. A simulation cannot show that,
   * because it makes any account the origin. A smart account may be unable to switch, so its own chain is asked first.
   */
  async comeHereAsEoa(account: Address): Promise<void> {
    const isContract = async () => isContractCode(await this.ask<Hex>('eth_getCode', account, 'latest'));
    if (!(await isContract().catch(() => false))) {
      await this.comeHere();
      if (!(await isContract())) return;
    }
    throw new MallardError(
      'refused',
      'Only an externally owned account (EOA) may do this, and yours is a smart account.',
      `Connect any EOA with gas on ${this.#chain.name}. The tokens still go to their owner.`,
      { contractError: 'OnlyPlainAccount' },
    );
  }

  /** Adds a token to the wallet's list, under the contract's own symbol: wallets compare the two. */
  async show(address: Address, token: NativeToken): Promise<void> {
    const call = { abi: erc20Abi, functionName: 'symbol' } as const;
    const symbol = await this.ask<Hex>('eth_call', { to: address, data: encodeFunctionData(call) }, 'latest')
      .then((data) => decodeFunctionResult({ ...call, data }))
      .catch(() => token.symbol);
    const params = { type: 'ERC20', options: { address, symbol, decimals: token.decimals } };
    try {
      await this.#wallet.request({ method: 'wallet_watchAsset', params });
    } catch (error) {
      throw explain(error);
    }
  }

  /** Simulates a call, so that a refusal costs nothing. Returns its return data. */
  tryOut(from: Address, call: Call): Promise<Hex> {
    return this.ask('eth_call', requestOf(from, call), 'latest');
  }

  /** The approvals that let a spender take exactly an amount: none, one, or a reset to zero and then one. */
  async approvals(from: Address, spender: Address, token: Address, allowance: bigint, amount: bigint): Promise<Call[]> {
    if (allowance >= amount) return [];
    const approve = approveCall(spender, from, token, amount);
    const reset = approveCall(spender, from, token, 0n);
    // USDT returns nothing; other tokens refuse by returning false.
    const check = async (call: Call) => {
      if (!/^0x0{64}$/.test(await this.tryOut(from, call))) return;
      throw new MallardError('refused', 'The token refuses the approval.', 'Ask its issuer. Nothing was sent.');
    };
    try {
      await check(approve);
      return [approve];
    } catch (error) {
      if (allowance === 0n) throw error;
      await check(reset);
      return [reset, approve];
    }
  }

  /** The wei to leave in the account for a call's gas. */
  async gasReserve(from: Address, call: Call): Promise<bigint> {
    const gas = await this.#estimate(from, call);
    return GAS_MARGIN * gas * BigInt(await this.ask<Hex>('eth_gasPrice'));
  }

  /** Refuses a call whose value and gas an externally owned account cannot pay. A contract's own refusal comes first. */
  async requireFunds(from: Address, call: Call): Promise<void> {
    await this.#check(from, call, false);
    const [gas, price, balance] = await Promise.all([
      this.#gasLimit(from, call).then((limit) => limit ?? this.#estimate(from, call)),
      this.ask<Hex>('eth_gasPrice').then(BigInt),
      this.ask<Hex>('eth_getBalance', from, 'latest').then(BigInt),
    ]);
    const { value = 0n } = call;
    if (balance >= value + gas * price) return;
    const shortfall = value + SHORTFALL_MARGIN * gas * price - balance;
    const text = `The account has too little ${this.#coin.symbol} on ${this.#chain.name} for this transaction.`;
    throw new MallardError('balance', text, 'Buy gas there, or use another account. Nothing was sent.', { shortfall });
  }

  #estimate(from: Address, call: Call): Promise<bigint> {
    return this.ask<Hex>('eth_estimateGas', requestOf(from, call)).then(BigInt, async () => {
      const slot = await this.ask<Hex>('eth_call', { data: SLOT_TRIAL }, 'latest')
        .then(BigInt)
        .catch(() => SLOT_GAS);
      return slot > SLOT_GAS ? (TRANSFER_GAS * slot) / SLOT_GAS : TRANSFER_GAS;
    });
  }

  /** For a call with a minimum: that gas, or the chain's estimate with a margin if the estimate is higher. */
  async #gasLimit(from: Address, call: Call): Promise<bigint | undefined> {
    if (!call.gasMin) return undefined;
    const needed = await this.ask<Hex>('eth_estimateGas', requestOf(from, call)).then(BigInt, () => 0n);
    return needed > call.gasMin ? needed + needed / 8n : call.gasMin;
  }

  /**
   * Sends a call after its approvals, as one atomic batch if the wallet can, and waits until it is in a block.
   */
  async send(from: Address, approvals: Call[], call: Call, sending: Sending = {}): Promise<Mined> {
    const { onStep, findElsewhere } = sending;
    const calls = [...approvals, call];
    await this.#check(from, call, approvals.length === 0);
    if (!call.needsEoa && (await this.#isAtomic(from))) {
      const pending = await this.#expect(from, call);
      onStep?.(approvals.length);
      const id = await this.#sendBatch(from, calls);
      if (id !== undefined) {
        onStep?.(approvals.length, id);
        return this.#explained(pending.wait(id, true, findElsewhere), from, call, approvals.length === 0);
      }
    }
    for (let place = 0; ; place++) {
      const next = calls[place] as Call;
      if (place > 0) await this.tryOut(from, next);
      const gas = await this.#gasLimit(from, next);
      const pending = await this.#expect(from, next);
      onStep?.(place);
      const id = await this.#submit('eth_sendTransaction', from, requestOf(from, next, gas));
      onStep?.(place, id);
      const waiting = pending.wait(id, false, next === call ? findElsewhere : undefined);
      const mined = await this.#explained(waiting, from, next, true);
      if (next === call) return mined;
    }
  }

  /** What a transaction has logged; nothing if the chain doesn't know it. */
  async logsOf(transaction: Hex): Promise<Log[]> {
    return (await this.ask<{ logs: Log[] } | null>('eth_getTransactionReceipt', transaction))?.logs ?? [];
  }

  /** Before its approval a transfer fails in the token, so only the bridge's own refusals count then. */
  async #check(from: Address, call: Call, isApproved: boolean): Promise<void> {
    await this.tryOut(from, call).catch((error: MallardError) => {
      if (isApproved || (error.contractError && !mayLackApproval(error.contractError))) throw error;
    });
  }

  /** A second simulation may say why a call failed. If it cannot run, the failure stands. */
  async #explained(waiting: Promise<Mined>, from: Address, call: Call, isApproved: boolean): Promise<Mined> {
    try {
      return await waiting;
    } catch (error) {
      if (!(error instanceof MallardError) || error.kind !== 'refused') throw error;
      const reason = await this.#check(from, call, isApproved).catch((refusal: MallardError) => refusal);
      throw reason && ['refused', 'balance'].includes(reason.kind) ? reason : error;
    }
  }

  async #expect(from: Address, call: Call): Promise<PendingCall> {
    return new PendingCall(this, from, call, BigInt(await this.ask<Hex>('eth_blockNumber')));
  }

  /** EIP-5792. The status `ready` does not count: the wallet would ask to upgrade the account first. */
  async #isAtomic(from: Address): Promise<boolean> {
    type Capabilities = Record<string, { atomic?: { status?: string } } | null> | null;
    const timeout = new AbortController();
    const capabilities = await Promise.race([
      this.ask<Capabilities>('wallet_getCapabilities', from, [numberToHex(this.#chain.id)]).catch(() => null),
      sleep(CAPABILITIES_MILLIS_MAX, timeout.signal),
    ]);
    timeout.abort();
    return Object.entries(capabilities ?? {}).some(
      ([chain, own]) => [0, this.#chain.id].includes(Number(chain)) && own?.atomic?.status === 'supported',
    );
  }

  /** The batch's ID; undefined if the wallet refuses this kind of request, and so has sent nothing. */
  async #sendBatch(from: Address, all: Call[]): Promise<string | undefined> {
    const calls = all.map(({ to, data, value = 0n }) => ({ to, data, value: numberToHex(value) }));
    const batch = { version: '2.0.0', atomicRequired: true, calls };
    return this.#submit('wallet_sendCalls', from, batch).catch((error: MallardError) => {
      if (error.kind === 'wrong-chain' || !isUnsupported(error.cause)) throw error;
      return undefined;
    });
  }

  /**
   * Makes every sending request. Each names its chain and its account, because the user can switch either at any time,
   * and the bridge's address on another chain may be any account. viem's `sendTransaction` would drop the `chainId`.
   * Returns the wallet's ID for the request.
   */
  async #submit(method: string, from: Address, fields: object): Promise<string> {
    await this.#requireHere(); // Some wallets ignore `chainId`.
    const params = [{ ...fields, chainId: numberToHex(this.#chain.id), from }];
    try {
      const result = (await this.#wallet.request({ method, params })) as string | { id: string };
      return typeof result === 'string' ? result : String(result.id);
    } catch (error) {
      if (isUnsupported(error)) await this.#requireHere(error);
      return failSending(explain(error, this.#abi));
    }
  }
}

/** An error that is not a refusal, such as a timeout, may come after the wallet has broadcast the transaction. */
function failSending(error: MallardError): never {
  if (error.kind === 'balance' && !error.contractError) {
    // geth 1.15.0 to 1.15.3 keep a transaction that they refused for insufficient funds.
    const caution = 'Some RPCs still send it once the account is funded: look it up before you repeat it.';
    throw new MallardError(error.kind, error.message, `${error.remedy} ${caution}`, { cause: error });
  }
  throw error.kind === 'chain-away' ? unknownOutcome(error.message, { cause: error.cause }) : error;
}

function requestOf(from: Address, { to, data, value = 0n }: Call, gas?: bigint) {
  return { from, to, data, value: numberToHex(value), ...(gas && { gas: numberToHex(gas) }) };
}
