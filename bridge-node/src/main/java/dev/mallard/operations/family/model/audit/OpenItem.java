package dev.mallard.operations.family.model.audit;

import dev.mallard.chain.model.Payout;
import dev.mallard.stake.Hash32;

/** Something that waits on a chain for a retry or a claim, and may end in a refund. */
public sealed interface OpenItem {
  /**
   * The incoming entry {@code entry} answers the outgoing {@code message}, and its callback failed.
   */
  record FailedAnswer(long entry, long message) implements OpenItem {}

  /** An incoming answer or cancellation that is kept by its hash. It may be a third chain's. */
  record KeptEntry(Hash32 hash) implements OpenItem {}

  /**
   * An open claim ([DLV-6]).
   *
   * @param cause the incoming entry that led to it
   * @param subject the hash of a sent entry, or the id of a refund that this chain has cancelled
   */
  record Claim(Hash32 cause, Hash32 subject) implements OpenItem {}

  /** The payout of an incoming entry is cancelled, and the cancellation is not sent yet. */
  record DeferredCancellation(Hash32 cause) implements OpenItem {}

  /** A refund for which the escrow or the reserve had too little. */
  record UnfundedRefund(TokenEntry.Amount amount, Payout payout) implements OpenItem {}

  /** Further items that exist, but cannot be listed. */
  record Unreadable(String why) implements OpenItem {}
}
