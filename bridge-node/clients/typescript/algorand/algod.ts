import { Algodv2, bytesToBase64, modelsv2, SignedTransaction, type SuggestedParams, type Transaction } from 'algosdk';
import { MallardError, unknownOutcome } from '../errors.js';
import { sleep } from '../message.js';
import type { Chain } from '../types.js';
import { type UnsignedGroup, unsignedGroup } from './signing.js';

const TIMEOUT_MILLIS = 10_000;
const POLL_MILLIS = 1_000;
/** Counted, not timed: a suspended page must not use them up. */
const POLLS_MAX = 60;
const REASON_CHARS_MAX = 300;

interface AlgodRequest<T> {
  do(headers?: Record<string, string>, options?: Record<string, unknown>): Promise<T>;
}

type Confirmed = modelsv2.PendingTransactionResponse;

/** Makes the requests to one network's algod. Throws only `MallardError`. */
export class Algod {
  readonly #chain: Chain;
  readonly #client: Algodv2;

  constructor(chain: Chain, client = new Algodv2({}, chain.rpc)) {
    [this.#chain, this.#client] = [chain, client];
  }

  /** Returns parameters that are valid for 1,000 rounds, after checking the genesis hash. */
  async params(): Promise<SuggestedParams> {
    const params = await this.#read(this.#client.getTransactionParams());
    const { name, genesisHash } = this.#chain;
    const found = bytesToBase64(params.genesisHash);
    if (found === genesisHash) return params;
    const text = `Algod is on another network than ${name}: its genesis hash is ${found}, not ${genesisHash}.`;
    throw new MallardError('wrong-chain', text, 'Use an algod of that network, or tell the node’s operator.');
  }

  /** Returns undefined only for algod's own message, because a proxy's 404 proves no absence. */
  box(application: bigint, name: Uint8Array): Promise<Uint8Array | undefined> {
    return run(this.#client.getApplicationBoxByName(application, name)).then(
      ({ value }) => value,
      (cause) => (reasonOf(cause).endsWith('box not found') ? undefined : this.#unreachable(cause)),
    );
  }

  isOptedIn(account: string, asset: bigint): Promise<boolean> {
    return run(this.#client.accountAssetInformation(account, asset)).then(
      ({ assetHolding }) => !!assetHolding,
      (cause) => (reasonOf(cause).endsWith('account asset info not found') ? false : this.#unreachable(cause)),
    );
  }

  /**
   * Looks up the sender's signer, and simulates the group.
   *
   * @param remedy what to do if an application refuses the group
   */
  async prepare(sender: string, group: Transaction[], remedy: string): Promise<UnsignedGroup> {
    const { authAddr } = await this.#read(this.#client.accountInformation(sender).exclude('all'));
    const txns = group.map((txn) => new SignedTransaction({ txn, ...(authAddr && { sgnr: authAddr }) }));
    const txnGroups = [new modelsv2.SimulateRequestTransactionGroup({ txns })];
    const request = new modelsv2.SimulateRequest({ txnGroups, allowEmptySignatures: true });
    const failure = await run(this.#client.simulateTransactions(request)).then(
      (result) => result.txnGroups[0]?.failureMessage,
      (cause) => (statusOf(cause) === 400 ? reasonOf(cause) : this.#unreachable(cause)),
    );
    if (failure) throw this.#refusal(failure, remedy);
    return unsignedGroup(group, authAddr?.toString());
  }

  /** Submits a group, and returns its transaction with the given id once that is in a block. */
  async submit(signed: Uint8Array[], id: string): Promise<Confirmed> {
    const post = () => run(this.#client.sendRawTransaction(signed));
    await post().catch((cause) => {
      // After any other failure, algod may have the group.
      if (statusOf(cause) === 400 && !reasonOf(cause).includes('already in ledger'))
        throw this.#refusal(reasonOf(cause), 'Try again: prices and limits may have changed meanwhile.');
    });
    for (let poll = 0; poll < POLLS_MAX; poll++) {
      const known = await run(this.#client.pendingTransactionInformation(id)).catch(() => undefined);
      if (known?.confirmedRound) return known;
      if (known?.poolError) throw unknownOutcome(`This algod has dropped transaction ${id}, but others may have it.`);
      // Algod loses its pool in a restart. The same group cannot run twice.
      if (!known) await post().catch(() => undefined);
      await sleep(POLL_MILLIS);
    }
    throw unknownOutcome(`Algod shows transaction ${id} in no block yet.`);
  }

  #read<T>(request: AlgodRequest<T>): Promise<T> {
    return run(request).catch((cause) => this.#unreachable(cause));
  }

  #unreachable(cause: unknown): never {
    const needsToken = [401, 403].includes(statusOf(cause));
    throw new MallardError(
      'chain-away',
      `The algod of ${this.#chain.name} ${needsToken ? 'demands an API token' : 'is unreachable'}.`,
      `${needsToken ? 'The' : 'Try again. If this lasts, the'} node’s operator must set public-rpc in the chain ` +
        'file to a public algod that needs no token.',
      { cause },
    );
  }

  #refusal(reason: string, remedy: string): MallardError {
    if (/overspend|below min|underflow on subtracting/.test(reason)) {
      const text = 'The account’s balance does not cover this, with the fees and its minimum balance.';
      return new MallardError('balance', text, 'Fund the account first.', { cause: reason });
    }
    // Algod may print a whole transaction before the reason, and a program's opcodes after it.
    const brief = reason.replace(/, opcodes=.*/s, '').slice(-REASON_CHARS_MAX);
    return new MallardError('refused', `${this.#chain.name} refuses this: ${brief}`, remedy, { cause: reason });
  }
}

function run<T>(request: AlgodRequest<T>): Promise<T> {
  return request.do(undefined, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
}

function statusOf(cause: unknown): number {
  return (cause as { response?: { status?: number } } | undefined)?.response?.status ?? 0;
}

function reasonOf(cause: unknown): string {
  return String((cause as Error | undefined)?.message).replace(/^Network request error\.[^:]*: /, '');
}
