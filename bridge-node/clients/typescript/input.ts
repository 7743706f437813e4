import { type Address, getAddress, type Hex, maxUint64, maxUint256 } from 'viem';
import { type AlgorandAccount, parseAlgorandAddress } from './algorand-address.js';
import { MallardError } from './errors.js';
import type { GasRequest, MessageRequest, PurchaseRequest, TransferRequest } from './types.js';

const UINT8_MAX = 255n;
const UINT32_MAX = 2n ** 32n - 1n;
const INVISIBLE = /[\s\p{Z}\p{Cf}]/u;

/** Without the spaces and invisible characters that come along with pasted text. */
export function trim(text: string): string {
  let [start, end] = [0, text.length];
  while (start < end && INVISIBLE.test(text.charAt(start))) start++;
  while (start < end && INVISIBLE.test(text.charAt(end - 1))) end--;
  return text.slice(start, end);
}

/** An address in lower case, or why the text is none. Mixed case must be an EIP-55 checksum. */
export function parseAddress(text: string): { address?: Address; problem?: string } {
  const trimmed = trim(text);
  const digits = trimmed.slice(2);
  if (!/^0x/i.test(trimmed)) return { problem: 'It does not begin with 0x.' };
  if (/[^0-9a-f]/i.test(digits)) return { problem: 'It has a character that is not a hex digit.' };
  if (digits.length !== 40) return { problem: `It has ${digits.length} digits, not 40.` };
  const address: Address = `0x${digits.toLowerCase()}`;
  const isMixed = /[a-f]/.test(digits) && /[A-F]/.test(digits);
  if (isMixed && getAddress(address) !== `0x${digits}`)
    return { problem: 'Its checksum (EIP-55) is wrong, so it was mistyped.' };
  return { address };
}

function refused(text: string, remedy: string): MallardError {
  return new MallardError('refused', text, remedy);
}

export function readAddress(name: string, value: unknown): Address {
  const { address, problem = 'It is no string.' } = typeof value === 'string' ? parseAddress(value) : {};
  if (address) return address;
  throw refused(`“${name}” is no address. ${problem}`, 'Copy the address again: 0x and 40 hex digits.');
}

export function readAlgorandAddress(name: string, value: unknown): AlgorandAccount {
  const { account, problem = 'It is no string.' } = typeof value === 'string' ? parseAlgorandAddress(trim(value)) : {};
  if (account) return account;
  throw refused(`“${name}” is no Algorand address. ${problem}`, 'Copy the address again: 58 letters and digits.');
}

/** Reads an account of either family, and returns its own notation and its 20-byte form. */
export function readAccount(name: string, value: unknown): { address: string; short: Address } {
  // A mistyped Algorand address is still much longer than an EVM address.
  if (typeof value === 'string' && /^(?!0x)\w{50,62}$/i.test(trim(value))) return readAlgorandAddress(name, value);
  const address = readAddress(name, value);
  return { address, short: address };
}

export function readOptionalAccount(name: string, value: unknown): ReturnType<typeof readAccount> | undefined {
  return value === undefined || value === null ? undefined : readAccount(name, value);
}

/** A number beyond 2^53 has lost digits already, so only a bigint or a string may be that large. */
function readInteger(name: string, value: unknown, max: bigint): bigint {
  const isExact =
    typeof value === 'bigint' || Number.isSafeInteger(value) || (typeof value === 'string' && /^\d{1,78}$/.test(value));
  if (!isExact) throw refused(`“${name}” is no exact integer.`, 'Write a bigint, as in 25n.');
  const integer = BigInt(value as bigint);
  if (integer < 0n || integer > max) throw refused(`“${name}” is out of range.`, `Write 0 to ${max}.`);
  return integer;
}

export function readUint64(name: string, value: unknown): bigint {
  return readInteger(name, value, maxUint64);
}

export function readChainId(name: string, value: unknown): number {
  return Number(readInteger(name, value, BigInt(Number.MAX_SAFE_INTEGER)));
}

function readBytes(name: string, value: unknown): Hex {
  if (typeof value === 'string' && /^0x[0-9a-f]*$/i.test(value) && value.length % 2 === 0)
    return value.toLowerCase() as Hex;
  throw refused(`“${name}” is no byte string.`, 'Write 0x and an even number of hex digits.');
}

/** In seconds; 0 for none. */
function readDeadline(time: unknown): bigint {
  if (!time) return 0n;
  if (time instanceof Date && time.getTime() >= 1000) return BigInt(Math.floor(time.getTime() / 1000));
  throw refused('A deadline is a Date.', 'Write new Date(…) with a valid time.');
}

/** In JavaScript a misspelt field would be ignored, and tokens would go without the call that was meant. */
export function checkFields(name: string, value: unknown, fields: string[]): void {
  const remedy = `Write an object with ${fields.join(', ')}.`;
  if (typeof value !== 'object' || value === null) throw refused(`The ${name} is no object.`, remedy);
  const unknown = Object.keys(value).find((field) => !fields.includes(field));
  if (unknown) throw refused(`There is no field “${unknown}”.`, remedy);
}

/** Only a missing address means the default: an empty string is a form that was not filled in. */
export function readOptionalAddress(name: string, value: unknown): Address | undefined {
  return value === undefined || value === null ? undefined : readAddress(name, value);
}

export type CheckedTransfer = ReturnType<typeof readTransfer>;

export function readTransfer(request: TransferRequest) {
  checkFields('transfer', request, ['from', 'to', 'token', 'amount', 'recipient', 'call', 'deadline', 'refundTo', 'route']);
  const { call } = request;
  if (call) checkFields('call', call, ['gas', 'data']);
  const recipient = readOptionalAccount('recipient', request.recipient);
  return {
    from: readChainId('from', request.from),
    to: readChainId('to', request.to),
    token: readAddress('token', request.token),
    amount: readInteger('amount', request.amount, maxUint256),
    recipient: recipient?.short,
    recipientText: recipient?.address,
    callGas: call ? Number(readInteger('call.gas', call.gas, UINT32_MAX)) : 0,
    callData: readBytes('call.data', call?.data ?? '0x'),
    deadline: readDeadline(request.deadline),
    refundTo: readOptionalAddress('refundTo', request.refundTo),
    route: readOptionalAddress('route', request.route),
  };
}

export function readPurchaseAmount(request: GasRequest) {
  checkFields('purchase', request, ['from', 'to', 'amount', 'recipient']);
  const recipient = readOptionalAddress('recipient', request.recipient);
  const amount = readInteger('amount', request.amount, maxUint256);
  return { from: readChainId('from', request.from), to: readChainId('to', request.to), amount, recipient };
}

export type CheckedPurchase = ReturnType<typeof readPurchase>;

export function readPurchase(request: PurchaseRequest) {
  checkFields('purchase', request, ['from', 'to', 'offer', 'recipient']);
  const { offer } = request;
  if (!offer) throw refused('There is no offer of gas.', 'Pass a quote’s `gas`, which it has only if a pool can sell.');
  return {
    from: readChainId('from', request.from),
    to: readChainId('to', request.to),
    recipient: readOptionalAddress('recipient', request.recipient),
    pool: readAddress('offer.pool', offer.pool),
    amount: readInteger('offer.amount', offer.amount, maxUint256),
    price: readInteger('offer.price', offer.price, maxUint256),
    value: readInteger('offer.value', offer.value, maxUint256),
  };
}

export type CheckedMessage = ReturnType<typeof readMessage>;

export function readMessage(request: MessageRequest) {
  checkFields('message', request, ['from', 'to', 'recipient', 'payload', 'gas', 'flags', 'deadline']);
  return {
    from: readChainId('from', request.from),
    to: readChainId('to', request.to),
    recipient: readAddress('recipient', request.recipient),
    payload: readBytes('payload', request.payload),
    gas: Number(readInteger('gas', request.gas, UINT32_MAX)),
    flags: Number(readInteger('flags', request.flags ?? 0, UINT8_MAX)),
    deadline: readDeadline(request.deadline),
  };
}

export function readMessageId(id: unknown): string {
  if (typeof id === 'string' && /^\d+-\d+-\d+$/.test(id)) return id;
  throw refused('This is no message ID.', 'Write SOURCE-DESTINATION-INDEX, as in 31337-31338-7.');
}

/** Compares addresses or hashes, whatever their case. */
export function isSame(one: string, other: string): boolean {
  return String(one).toLowerCase() === String(other).toLowerCase();
}
