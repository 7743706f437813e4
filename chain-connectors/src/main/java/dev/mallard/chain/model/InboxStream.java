package dev.mallard.chain.model;

import java.math.BigInteger;

/**
 * The state of a stream in its destination's Inbox.
 *
 * @param sequence the number of the last accepted bundle
 * @param pending the number of entries that are accepted but not settled ([AVM-3])
 * @param epoch the epoch of the trusted validator set, or zero if none is registered
 */
public record InboxStream(StreamPosition accepted, long sequence, long pending, BigInteger epoch) {
  /** The state of a stream whose source is not registered. */
  public static final InboxStream NONE =
      new InboxStream(StreamPosition.START, 0, 0, BigInteger.ZERO);

  /**
   * Returns whether the Inbox has registered the source. Only the epoch shows this: no Inbox adopts
   * a set of epoch zero, whereas a forged set may have any expiry.
   */
  public boolean isConnected() {
    return epoch.signum() != 0;
  }
}
