package dev.mallard.operations.family.model.audit;

import dev.mallard.chain.model.Payout;
import dev.mallard.stake.Hash32;

/**
 * Something that waits on a chain for a further transaction, such as a retry, and may end in the
 * refund of a transfer.
 */
public sealed interface OpenItem {
  /**
   * A receipt whose callback to the sender failed. {@code entry} is the index of the incoming
   * receipt, and {@code message} that of the outgoing message which it answers.
   */
  record FailedAnswer(long entry, long message) implements OpenItem {}

  /**
   * An incoming receipt, or report of a cancelled payout, that is stored for a retry and known only
   * by its hash. It may have come from a third chain.
   */
  record KeptEntry(Hash32 hash) implements OpenItem {}

  /**
   * An unsettled right to the refund of a transfer whose payout was cancelled ([DLV-6]).
   *
   * @param cause the incoming entry that led to it
   * @param subject the hash of a sent entry, or the id of a refund that this chain has cancelled
   */
  record Claim(Hash32 cause, Hash32 subject) implements OpenItem {}

  /** The payout of an incoming entry is cancelled, and the cancellation is not sent yet. */
  record DeferredCancellation(Hash32 cause) implements OpenItem {}

  /**
   * A refund that waits because the contract held too few tokens to pay it, in its escrow or its
   * reserve.
   */
  record UnfundedRefund(TokenEntry.Amount amount, Payout payout) implements OpenItem {}

  /** Further items that exist, but cannot be listed. */
  record Unreadable(String why) implements OpenItem {}
}
