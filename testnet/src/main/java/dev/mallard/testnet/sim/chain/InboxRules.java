package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.Delivery;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.stake.Epoch;

/**
 * The individual checks that Inbox.sol applies to a delivery ([DLV-1], [DLV-3]). {@link
 * VirtualInbox} calls them. The default methods match the contract; a mutant overrides one with a
 * wrong rule.
 */
public interface InboxRules {
  /**
   * Returns how many of a delivery's leading entries are skipped because the Inbox, which has
   * accepted {@code count} entries so far, already has them.
   */
  default int skip(long count, Delivery delivery) {
    long accepted = count + 1 - delivery.firstIndex();
    return Math.clamp(accepted, 0, delivery.entries().size());
  }

  /** Returns whether an entry has the next expected index. */
  default boolean isNext(long expected, long found) {
    return expected == found;
  }

  /** Returns whether a certificate's epoch is the Inbox's current one. */
  default boolean isCurrentEpoch(Epoch current, Epoch found) {
    return current.equals(found);
  }

  /**
   * Returns whether a delivery may have further entries after a validator set update, which ends an
   * epoch ([EPOCH-1]).
   */
  default boolean canCrossEpochEnd() {
    return false;
  }

  /** Returns whether a bundle's number is higher than the last accepted one. */
  default boolean isSequenceNew(long last, long found) {
    return found > last;
  }

  /** Returns whether enough stake has signed the certificate ([CERT-2]). */
  boolean isCertified(Certificate certificate);
}
