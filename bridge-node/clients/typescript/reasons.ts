import { type Abi, decodeErrorResult, type Hex, parseAbi } from 'viem';
import { MallardError } from './errors.js';

const ASK_ISSUER = 'Ask the token’s issuer.';

/** What people can do about an error of the contracts; docs/integrate/DAPPS.md has more for developers. */
const SENTENCES: Record<string, [text: string, remedy: string]> = {
  IsPaused: ['The bridge is paused on this route.', 'Try again when the pause has ended.'],
  UnknownPeer: ['The bridge does not support this route yet.', 'Choose another chain.'],
  UnknownDestination: ['The bridge does not support this route yet.', 'Choose another chain.'],
  NoPrice: ['The bridge does not support this route yet.', 'Choose another chain.'],
  UnknownToken: ['The bridge does not know this token.', 'Its administrators can register it.'],
  FeeTooLow: ['The fee has risen since the quote.', 'Try again for a new quote.'],
  ValueTooLow: ['The fee has risen since the quote.', 'Try again for a new quote.'],
  BacklogTooLarge: ['Too many messages are queued on this route.', 'Try again in a few minutes.'],
  ReplacementPending: [
    'The bridge takes no deposits while a replacement of a validator set is announced on either chain.',
    'Wait until the announcement is used or withdrawn. Wrapped tokens can still return to their origin chain.',
  ],
  RemoteSetExpired: [
    'The validator set of the other chain has expired, so nothing could come back.',
    'Wait until the administrator has replaced it.',
  ],
  OwnSetExpired: [
    'The last validator set of this chain that the other chain has confirmed has expired, so nothing might arrive.',
    'Wait until the other chain has confirmed a later set. Wrapped tokens can still be sent to their origin chain.',
  ],
  TableEnded: [
    'The validator set of the other chain has expired, so no transfer or refund can be retried or claimed.',
    'Try again when the administrator has replaced it.',
  ],
  AlreadyAnswered: ['A forged copy of this transfer has failed, so the other chain would skip it.', 'Change the amount.'],
  NoticeLapsed: ['The announcement of this replacement has lapsed.', 'Announce it again, or withdraw it.'],
  InsideDelivery: ['Governance cannot execute inside a delivery.', 'Send it in a transaction of its own.'],
  RecipientNotAllowed: [
    'Tokens sent to this address would be locked permanently.',
    'Enter a wallet address, or a contract that accepts tokens.',
  ],
  RefundToMissing: ['A transfer from a contract needs a refund address.', 'Set refundTo.'],
  DeadlineOutside: ['The deadline has passed, or is too far ahead.', 'Choose another one.'],
  GasLimitOutside: ['The call’s gas limit is out of range.', 'Keep to the limits in docs/reference/LIMITS.md.'],
  PayloadTooLong: ['The message is too long.', 'Send less at once.'],
  NothingSent: ['The amount is zero.', 'Enter a larger amount.'],
  NotReady: ['The payout is still delayed.', 'Wait until its release time.'],
  NotDelayed: ['This has been paid out already.', 'Check the recipient’s balance.'],
  PaymentFailed: ['The account does not accept the native token.', 'Name another recipient or refund address.'],
  EntryIsVoid: ['This message was forged, and is void.', 'It cannot run again.'],
  Unwinding: ['The bridge is recovering from a forgery on this route.', 'Try again when the recovery has ended.'],
  NotKept: ['This message cannot be retried.', 'It has already been executed, or was not sent as retryable.'],
  DeadlinePassed: ['Its deadline has passed.', 'Send it again.'],
  InsufficientGas: ['Insufficient gas.', 'Raise the gas limit.'],
  TooLittleGas: ['Insufficient gas.', 'Raise the gas limit.'],
  OnlyPlainAccount: [
    'Only an externally owned account (EOA) may do this.',
    'Use one: a smart account, or an account with EIP-7702 code, cannot.',
  ],
  NotLinked: ['The token route does not reach this chain.', 'Choose another chain.'],
  LinkIsClosed: ['The token route takes no new transfer between these chains.', ASK_ISSUER],
  AboveRefundLimit: ['This chain could not refund so much if it failed.', 'Choose a smaller amount.'],
  NotCancellable: ['Only its recipient can cancel this payout yet.', 'Try again seven days after its first refusal.'],
  PayoutVoid: ['This payout is void.', 'If its transfer was genuine, request a refund.'],
  NotBacked: ['The route’s reserve takes back only as much as it has paid.', 'Send less.'],
  InexactTransfer: ['The token charges a fee on transfers, which a route does not support.', 'Ask its issuer.'],
  NotConfirmed: ['The route’s verifier has not confirmed this yet.', 'Wait. If it takes long, ask the token’s issuer.'],
  StillWaiting: ['The transfer’s payout still waits, so it cannot be refunded.', 'Release it once it is due.'],
  IsRefund: ['A refund cannot be cancelled.', 'It stays claimable: release it once the token allows that.'],
  NotDelivered: ['The transfer has not arrived yet.', 'Wait for its outcome.'],
  AlreadyPaid: ['The transfer has been paid, so it cannot be refunded.', 'Check the recipient’s balance.'],
  NoOffer: ['The gas pool’s rate has expired.', 'Try again later for a new offer.'],
  PriceAbove: ['The price of gas has risen since the offer.', 'Try again for a new offer.'],
  AbovePurchaseCap: ['The purchase exceeds the gas pool’s cap.', 'Try again for a new offer.'],
  ERC20InsufficientBalance: ['Insufficient token balance.', 'Send less.'],
  ERC20InsufficientAllowance: ['Insufficient token allowance.', 'Approve the amount, then try again.'],
  AccessControlUnauthorizedAccount: ['The caller lacks a role that the token requires.', ASK_ISSUER],
  AccessManagedUnauthorized: ['The token does not authorize the caller.', ASK_ISSUER],
  OwnableUnauthorizedAccount: ['The token does not authorize the caller.', ASK_ISSUER],
  Unauthorized: ['The token does not authorize the caller.', ASK_ISSUER],
  EnforcedPause: ['The token is paused.', 'Try again when its issuer has ended the pause.'],
  ERC20ExceededCap: ['The token’s supply would exceed its cap.', ASK_ISSUER],
  IXERC20_NotHighEnoughLimits: ['The amount exceeds the token’s limit for minting or burning.', 'Try again later.'],
};

/** Errors of common tokens, which pass through the bridge's contracts although their ABIs do not declare them. */
const TOKEN_ERRORS = parseAbi([
  'error AccessControlUnauthorizedAccount(address account, bytes32 role)',
  'error AccessManagedUnauthorized(address caller)',
  'error OwnableUnauthorizedAccount(address account)',
  'error Unauthorized()',
  'error EnforcedPause()',
  'error ERC20ExceededCap(uint256 supply, uint256 cap)',
  'error ERC20InsufficientAllowance(address spender, uint256 allowance, uint256 needed)',
  'error ERC20InsufficientBalance(address sender, uint256 balance, uint256 needed)',
  'error ERC20InvalidReceiver(address receiver)',
  'error ERC20InvalidSender(address sender)',
  'error IXERC20_NotHighEnoughLimits()',
]);

/** Whether a token may report a missing allowance with the error of that name. */
export const mayLackApproval = (name: string): boolean =>
  /ERC20|^Panic$/.test(name) || (name !== 'EnforcedPause' && TOKEN_ERRORS.some((error) => error.name === name));

/** Control characters, line separators, and those that reorder or hide text. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;
const FOREIGN_CHARACTERS_MAX = 300;

/** A contract's or an RPC's text, on one short line that is safe for terminals and cannot end its quotes. */
export function printable(text: string, charactersMax = FOREIGN_CHARACTERS_MAX): string {
  const shown = text.slice(0, charactersMax).replace(UNPRINTABLE, '?').replace(/[“”]/g, '"');
  return text.length > charactersMax ? `${shown}…` : shown;
}

interface RpcError {
  code?: number;
  message?: string;
  data?: unknown;
}

/** Makes one of whatever a wallet or its chain says that went wrong. */
export function explain(cause: unknown, abi: Abi = []): MallardError {
  if (cause instanceof MallardError) return cause;
  const all = unfold(cause);
  const text = all.map(({ message }) => message ?? '').join(' ');
  const data = all
    .map((error) => error.data)
    .find((value): value is Hex => typeof value === 'string' && /^0x[0-9a-f]{8}/i.test(value));
  // The text of a revert has the contract's own words in it.
  const saysNo = !data && !/revert/i.test(text) && /user (rejected|denied|cancel)/i.test(text);
  if (saysNo || all.some(({ code }) => code === 4001 || code === 5000)) {
    return new MallardError(
      'rejected',
      'The request was rejected in the wallet. Nothing was sent.',
      'Try again when you are ready.',
    );
  }
  if (all.some(({ code }) => code === -32002)) {
    return new MallardError('no-wallet', 'The wallet has a pending request.', 'Confirm or reject that one first.');
  }
  if (data) return explainRevert(data, abi);
  if (/insufficient funds|exceeds (the )?balance/i.test(text)) {
    return new MallardError(
      'balance',
      'The account has insufficient funds.',
      'It needs the amount, the fee and some gas.',
    );
  }
  if (/revert|invalid ?(fe)?opcode/i.test(text)) {
    return new MallardError(
      'refused',
      'The call reverted without a reason.',
      'Check the amount and the recipient. A call may need more gas.',
    );
  }
  return new MallardError(
    'chain-away',
    `The wallet request failed: ${printable(String(all.find(({ message }) => message)?.message ?? 'it gives no reason'))}`,
    'Check that the wallet reaches its network, then try again.',
    { cause },
  );
}

/** Codes of JSON-RPC, EIP-1193 and EIP-5792 for a method, parameter, capability, chain or batch that is not supported. */
const UNSUPPORTED = [-32601, -32602, 4200, 5700, 5710, 5740, 5760];

export function isUnsupported(cause: unknown): boolean {
  return unfold(cause).some(({ code = 0 }) => UNSUPPORTED.includes(code));
}

function explainRevert(data: Hex, abi: Abi): MallardError {
  const refused = (text: string, remedy = 'Nothing was sent.', contractError?: string) =>
    new MallardError('refused', text, remedy, { data, ...(contractError && { contractError }) });
  try {
    const known: Abi = [...abi, ...TOKEN_ERRORS];
    const { errorName, args } = decodeErrorResult({ abi: known, data });
    if (errorName === 'Error') return refused(`The call reverted: “${printable(String(args?.[0]))}”`);
    const [text, remedy] = SENTENCES[errorName] ?? [
      `The call reverted: ${errorName}(${printable(args?.join(', ') ?? '')}).`,
    ];
    return refused(text, remedy, errorName);
  } catch {
    return refused(
      `The call reverted with a custom error: ${data.slice(0, 10)}.`,
      'Nothing was sent. Look up the error in that contract’s ABI.',
    );
  }
}

/** Wallets wrap what a chain has answered, each in its own way. */
function unfold(cause: unknown, depth = 0): RpcError[] {
  if (typeof cause !== 'object' || cause === null || depth > 5) return [];
  const error = cause as RpcError & Record<string, unknown>;
  return [
    error,
    ...['data', 'error', 'cause', 'originalError', 'info'].flatMap((key) => unfold(error[key], depth + 1)),
  ];
}
