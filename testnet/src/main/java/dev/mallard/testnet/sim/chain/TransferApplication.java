package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.apache.tuweni.bytes.Bytes;

/**
 * The simulated token bridge application ([DLV-4]). It locks tokens on the source, mints them on
 * the destination, and refunds them if the receipt reports failure or expiry.
 *
 * <p>A transfer's payload is the amount in 8 bytes, padded with zeros to the requested size; a
 * shorter payload means an amount of 0. Like the real contract, the application relies on the Inbox
 * to deliver each message only once. Its only state is the {@link TokenLedger}, which a reorg rolls
 * back. Mutants override its methods.
 */
public class TransferApplication {
  private static final Bytes SENDER = account(1);
  private static final Bytes GOOD = account(2);
  private static final Bytes REVERTING = account(3);
  private static final long GAS_LIMIT = 100_000;

  /** Returns a transfer that succeeds. */
  public static SendRequest good(long amount, int payloadBytes) {
    return request(GOOD, 0, amount, payloadBytes);
  }

  /** Returns a transfer whose recipient reverts. */
  public static SendRequest reverting(long amount, int payloadBytes) {
    return request(REVERTING, 0, amount, payloadBytes);
  }

  /** Returns a transfer that expires once the destination chain's time is past the deadline. */
  public static SendRequest expiring(long amount, int payloadBytes, long deadlineSeconds) {
    return request(GOOD, deadlineSeconds, amount, payloadBytes);
  }

  /** Returns the amount that an entry transfers, or 0 if it is not a transfer. */
  public static long amountOf(OutboxEntry entry) {
    return isTransfer(entry) && entry.payload().size() >= Long.BYTES
        ? entry.payload().getLong(0)
        : 0;
  }

  /** Returns whether this application sent the entry. */
  public static boolean isTransfer(OutboxEntry entry) {
    return (entry.flags() & OutboxEntry.SYSTEM) == 0 && entry.sender().equals(SENDER);
  }

  /** Locks the amount of a transfer that the Outbox has appended. */
  public void onSend(OutboxEntry entry, TokenLedger ledger) {
    if (isTransfer(entry)) {
      ledger.lock(entry.index(), amountOf(entry));
    }
  }

  /**
   * Executes an incoming entry. Returns false if it reverts, in which case the caller undoes any
   * balance changes that it made.
   */
  public boolean onMessage(OutboxEntry entry, TokenLedger ledger) {
    if (entry.recipient().equals(REVERTING)) {
      return false;
    }
    if (isTransfer(entry)) {
      ledger.mint(entry.index(), amountOf(entry));
    }
    return true;
  }

  /** Handles the receipt for a sent entry, and returns whether the transfer was refunded. */
  public boolean onReceipt(OutboxEntry sent, Outcome outcome, TokenLedger ledger) {
    if (outcome == Outcome.EXECUTED || !isTransfer(sent)) {
      return false;
    }
    ledger.refund(sent.index(), amountOf(sent));
    return true;
  }

  private static SendRequest request(Bytes recipient, long deadline, long amount, int size) {
    byte[] payload = new byte[size];
    if (size >= Long.BYTES) {
      ByteBuffer.wrap(payload).putLong(amount);
    }
    return new SendRequest(
        SENDER,
        recipient,
        GAS_LIMIT,
        OutboxEntry.RECEIPT,
        deadline,
        BigInteger.ZERO,
        Bytes.wrap(payload));
  }

  private static Bytes account(int number) {
    byte[] address = new byte[20];
    address[19] = (byte) number;
    return Bytes.wrap(address);
  }
}
