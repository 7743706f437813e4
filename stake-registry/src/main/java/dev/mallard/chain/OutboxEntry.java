package dev.mallard.chain;

import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * One entry of a stream: a dapp's message, a receipt or a validator set update ([OUT-1]). The entry
 * hash covers all fields.
 *
 * @param index the entry's position in its stream, starting at 1
 * @param sender the sending account on the source, 20 bytes on EVM chains
 * @param recipient the receiving account on the destination
 * @param gasLimit the gas given to the recipient, bounded by the Outbox
 * @param flags a bit set of {@link #RECEIPT}, {@link #REFUND}, {@link #ANSWER}, {@link #ASK},
 *     {@link #KEEP} and {@link #SYSTEM}; between ledgers also {@link PayloadHash#flag}
 * @param deadlineSeconds the latest destination block time at which the entry may execute; 0 for no
 *     deadline
 * @param fee the delivery fee in wei, which is credited for executing the entry
 * @param payload the application's data, opaque to the bridge and bounded by the Outbox
 */
public record OutboxEntry(
    long index,
    Bytes sender,
    Bytes recipient,
    long gasLimit,
    int flags,
    long deadlineSeconds,
    BigInteger fee,
    Bytes payload) {

  /** The flag that requests a receipt with the entry's outcome ([DLV-4]). */
  public static final int RECEIPT = 0x01;

  /**
   * The flag that requests a notification of the sender only if the entry fails or expires
   * ([DLV-4]).
   */
  public static final int REFUND = 0x02;

  /**
   * The flag that requests a response to the sender, with the outcome and the recipient's return
   * data. It implies a receipt.
   */
  public static final int ANSWER = 0x04;

  /** The flag for a read-only call of the recipient. It implies {@link #ANSWER}. */
  public static final int ASK = 0x08;

  /** The flag that makes the Inbox keep a failed entry, so that any account may retry it. */
  public static final int KEEP = 0x10;

  /**
   * The flag of entries that the bridge contracts write themselves, such as receipts and validator
   * set updates.
   */
  public static final int SYSTEM = 0x80;

  /** Returns whether any of the given flags is set. */
  public boolean has(int anyFlag) {
    return (flags & anyFlag) != 0;
  }

  /** Returns a copy with index {@code place}, and with {@code moreFlags} set in addition. */
  public OutboxEntry at(long place, int moreFlags) {
    return new OutboxEntry(
        place, sender, recipient, gasLimit, flags | moreFlags, deadlineSeconds, fee, payload);
  }

  /** Returns a copy with the given payload. */
  public OutboxEntry withPayload(Bytes other) {
    return new OutboxEntry(index, sender, recipient, gasLimit, flags, deadlineSeconds, fee, other);
  }
}
