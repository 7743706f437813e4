package dev.mallard.guide;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What something would cost now, and what it would meet.
 *
 * @param price empty if it would be refused; a warning says why
 * @param arrives the token that the recipient gets, by its address there; empty for messages
 * @param balance what the sender has of the token
 * @param allowance what the bridge may take of it; empty if it needs no leave
 * @param balanceThere what the recipient, or else the sender, has of it on the other chain
 * @param limitSeconds how long the destination's rate limit would delay the payout; 0 for no delay
 */
public record Quote(
    Optional<Price> price,
    Optional<BridgeAddress> arrives,
    Optional<BigInteger> balance,
    Optional<BigInteger> allowance,
    Optional<BigInteger> balanceThere,
    long limitSeconds,
    List<Warning> warnings) {
  public Quote {
    warnings = List.copyOf(warnings);
  }

  /**
   * In wei.
   *
   * @param value what is to be sent along: the fee with a reserve, which comes back, and the coins
   *     that are carried
   */
  public record Price(BigInteger fee, BigInteger value) {}

  /**
   * What the sender should know before.
   *
   * @param code for programs
   * @param isFatal whether it would fail
   */
  public record Warning(String code, String text, String remedy, boolean isFatal) {
    /** The code for a stream that a node has halted. */
    public static final String STREAM_HALTED = "stream-halted";

    /** The code for a node that fails a health check. */
    public static final String NODE_UNWELL = "node-unwell";

    /**
     * Warns that a new message would queue behind one that is overdue.
     *
     * @param cause a clause that any client may read
     */
    public static Warning overdue(StreamId stream, long waitedSeconds, String cause) {
      String waited =
          waitedSeconds < 120 ? waitedSeconds + " seconds" : waitedSeconds / 60 + " minutes";
      return new Warning(
          "overdue",
          String.format(
              Locale.ROOT,
              "A message from chain %s to chain %s is overdue after %s: %s.",
              stream.source(),
              stream.destination(),
              waited,
              cause),
          "Yours would wait behind it for an unknown time. If it is urgent, do not send it now.",
          false);
    }
  }
}
