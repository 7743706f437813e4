import type { Address } from 'viem';
import { type Log, senderIn } from '../../clients/typescript/calls.js';
import { type Deployment, isSame, type Message } from '../../clients/typescript/index.js';
import { sleep } from '../../clients/typescript/message.js';
import { chainOf, endsOf } from './format.js';
import type { Connected } from './wallets.js';

const SENT_KEY = 'mallard-sent';
const SENT_MAX = 500;
/** A wallet that says nothing holds up nobody. */
const PATIENCE_MILLIS = 2_000;

const sent = readSent();
const asked = new Map<string, boolean>();

function readSent(): string[] {
  try {
    return [...JSON.parse(localStorage.getItem(SENT_KEY) ?? '[]')];
  } catch {
    return []; // damaged or blocked: the wallet is asked instead
  }
}

/** A transaction alone would not do: a bundler's carries other accounts' transfers too. */
function nameOf(account: string, id: string, transaction: string): string {
  return `${account} ${id} ${transaction}`.toLowerCase();
}

/** Remembers a transfer that an account is known to have sent. */
export function noteSent(account: string, id: string, transaction: string): void {
  const name = nameOf(account, id, transaction);
  if (sent.includes(name)) return;
  sent.push(name);
  try {
    localStorage.setItem(SENT_KEY, JSON.stringify(sent.slice(-SENT_MAX)));
  } catch {
    // Full or blocked storage must not make a sent transfer look failed.
  }
}

/**
 * Whether a transfer is this account's: it gets the tokens, or it has sent them. That it would get a refund proves
 * nothing: strangers write that into transfers to accounts that look like one that their victim knows.
 */
export async function isOwn(deployment: Deployment, message: Message, connected: Connected): Promise<boolean> {
  const { id, transfer, sourceTransaction } = message;
  const { account } = connected;
  if (!transfer) return false;
  if (isSame(transfer.recipient, account) || (transfer.hasCall && isSame(transfer.sender, account))) return true;
  if (!sourceTransaction) return false;
  const name = nameOf(account, id, sourceTransaction);
  // Earlier versions noted chain and transaction, and only for externally owned accounts.
  if (sent.includes(name) || sent.includes(`${endsOf(message)[0]}:${sourceTransaction}`)) return true;
  if (deployment.chains.length === 0) return false;
  const isSender = asked.get(name) ?? (await hasSent(deployment, message, connected));
  if (isSender !== undefined) asked.set(name, isSender);
  return !!isSender;
}

/** Undefined unless the wallet is on the transaction's chain and responds: another chain can claim any hash. */
async function hasSent(deployment: Deployment, message: Message, { wallet, account }: Connected) {
  const [source, destination] = endsOf(message);
  const ask = (method: string, params: unknown[] = []) => wallet.provider.request({ method, params });
  const answer = (async () => {
    const chain = chainOf(deployment, source);
    if (!chain || Number(await ask('eth_chainId')) !== source) return undefined;
    const receipt = (await ask('eth_getTransactionReceipt', [message.sourceTransaction])) as { logs: Log[] } | null;
    const route = message.transfer?.route as Address | undefined;
    return senderIn(deployment, chain, route, receipt?.logs ?? [], destination, message.index);
  })().catch(() => undefined);
  const sender = await Promise.race([answer, sleep(PATIENCE_MILLIS)]);
  return sender ? isSame(sender, account) : undefined;
}
