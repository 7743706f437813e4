import { base64ToBytes, bytesToBase64, decodeSignedTransaction, type Transaction } from 'algosdk';
import { MallardError, unknownOutcome } from '../errors.js';
import { networkFeeOf } from './groups.js';

// ARC-1's error codes.
const USER_REJECTED = 4001;
const UNAUTHORIZED = 4100;
const UNSUPPORTED = 4200;
const TOO_MANY_TRANSACTIONS = 4201;

/** ARC-1: a transaction in base64, and the signer of a rekeyed account. */
export interface WalletTransaction {
  txn: string;
  authAddr?: string;
}

/** An ARC-1 wallet. It may return the signed transactions in base64 or as bytes. */
export interface AlgorandWallet {
  signTxns(transactions: WalletTransaction[]): Promise<(string | Uint8Array | null)[]>;
}

/** A group that has passed a simulation. The sender signs all of it. */
export interface UnsignedGroup {
  transactions: Transaction[];
  /** The same transactions, as the argument of `signTxns`. */
  walletTransactions: WalletTransaction[];
  /** The sum of the transactions' fees, in microALGO. */
  networkFee: bigint;
}

export function unsignedGroup(transactions: Transaction[], authAddr: string | undefined): UnsignedGroup {
  const encode = (one: Transaction) => ({ txn: bytesToBase64(one.toByte()), ...(authAddr && { authAddr }) });
  return { transactions, walletTransactions: transactions.map(encode), networkFee: networkFeeOf(transactions) };
}

/** Has the wallet sign, and verifies that it returns the same transactions. */
export async function sign(group: UnsignedGroup, wallet: AlgorandWallet): Promise<Uint8Array[]> {
  if (typeof wallet?.signTxns !== 'function')
    throw new MallardError('no-wallet', 'There is no Algorand wallet.', 'Pass an object with ARC-1’s `signTxns`.');
  const returned = await requestSignatures(wallet, group.walletTransactions);
  return group.transactions.map((transaction, i) => {
    const signed = readSigned(returned?.[i], transaction);
    if (signed) return signed;
    const remedy = 'The group was not submitted. Use another wallet or account.';
    throw new MallardError('refused', 'The wallet has changed a transaction, or has not signed it.', remedy);
  });
}

/** Returns the bytes if they are the expected transaction with a signature, which algod then verifies. */
function readSigned(item: string | Uint8Array | null | undefined, expected: Transaction): Uint8Array | undefined {
  if (!item) return undefined;
  try {
    const bytes = typeof item === 'string' ? base64ToBytes(item) : item;
    const { txn, sig, msig, lsig } = decodeSignedTransaction(bytes);
    return (sig ?? msig ?? lsig) && txn.txID() === expected.txID() ? bytes : undefined;
  } catch {
    return undefined;
  }
}

async function requestSignatures(
  wallet: AlgorandWallet,
  transactions: WalletTransaction[],
): ReturnType<AlgorandWallet['signTxns']> {
  try {
    return await wallet.signTxns(transactions);
  } catch (cause) {
    if (cause instanceof MallardError) throw cause;
    const { code, message = 'no reason' } = (cause ?? {}) as { code?: number; message?: string };
    // Support for `authAddr` is optional, and a wallet may know its account's signer without it.
    if (code === UNSUPPORTED && transactions.some(({ authAddr }) => authAddr))
      return requestSignatures(wallet, transactions.map(({ txn }) => ({ txn })));
    const text = `The wallet says: ${message}`;
    if (code === USER_REJECTED)
      throw new MallardError('rejected', 'The request was rejected in the wallet.', 'Nothing was sent.', { cause });
    if (code === UNAUTHORIZED)
      throw new MallardError('rejected', text, 'Check that the wallet shares this account, and try again.', { cause });
    if (code === UNSUPPORTED || code === TOO_MANY_TRANSACTIONS)
      throw new MallardError('refused', text, 'Nothing was sent. Use another wallet.', { cause });
    // Some wallets submit a group themselves, and then report an error.
    throw unknownOutcome(text, { cause });
  }
}
