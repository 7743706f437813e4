package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.OutboxEntry;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * A client's request to send a message through the Outbox, which assigns the index. The limits are
 * those of Outbox.sol.
 *
 * @param flags 0 or {@link OutboxEntry#RECEIPT}
 * @param deadlineSeconds the time after which the message expires, or 0 for no deadline
 */
public record SendRequest(
    Bytes sender,
    Bytes recipient,
    long gasLimit,
    int flags,
    long deadlineSeconds,
    BigInteger fee,
    Bytes payload) {
  /** The largest payload that Outbox.sol accepts. */
  public static final int PAYLOAD_BYTES_MAX = 8192;

  /** The highest gas limit that Outbox.sol accepts for a message. */
  public static final long GAS_LIMIT_MAX = 2_000_000;

  public SendRequest {
    if (payload.size() > PAYLOAD_BYTES_MAX
        || gasLimit < 0
        || gasLimit > GAS_LIMIT_MAX
        || (flags & ~OutboxEntry.RECEIPT) != 0) {
      throw new IllegalArgumentException(
          "the Outbox refuses a payload of "
              + payload.size()
              + " bytes with gas limit "
              + gasLimit
              + " and flags "
              + flags);
    }
  }

  OutboxEntry entry(long index) {
    return new OutboxEntry(
        index, sender, recipient, gasLimit, flags, deadlineSeconds, fee, payload);
  }
}
