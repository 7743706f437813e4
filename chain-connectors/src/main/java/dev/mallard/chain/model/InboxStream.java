package dev.mallard.chain.model;

import java.math.BigInteger;

/**
 * The state of a stream in its destination's Inbox.
 *
 * @param sequence the number of the last accepted bundle
 * @param pending the number of entries that an Algorand Inbox has accepted, but whose execution, a
 *     later step there, has no outcome yet ([AVM-3])
 * @param epoch the epoch of the source's validator set that the Inbox trusts, or zero if none is
 *     registered
 */
public record InboxStream(StreamPosition accepted, long sequence, long pending, BigInteger epoch) {
  /** The state of a stream whose source is not registered. */
  public static final InboxStream NONE =
      new InboxStream(StreamPosition.START, 0, 0, BigInteger.ZERO);

  /**
   * Returns whether the Inbox has registered a validator set of the source chain. Only the epoch
   * shows this reliably, because no Inbox accepts a set of epoch zero. The set's expiry time would
   * not, because a forged set may have any expiry.
   */
  public boolean isConnected() {
    return epoch.signum() != 0;
  }
}
