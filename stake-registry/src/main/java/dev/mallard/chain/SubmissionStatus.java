package dev.mallard.chain;

import dev.mallard.stake.Hash32;

/** The status of a submitted transaction. */
public sealed interface SubmissionStatus {
  /**
   * The transaction is not mined yet. If it was replaced with a higher fee, {@code current} holds
   * the replacement's hash.
   */
  record Pending(Submission.Sent current) implements SubmissionStatus {}

  /** The transaction is included in a block. */
  record Mined(Hash32 transaction, BlockRef block, boolean success, long gasUsed)
      implements SubmissionStatus {}

  /**
   * The transaction is no longer expected to be mined, for example because it expired or another
   * one used its nonce. Its delivery may be submitted again.
   */
  record Dropped() implements SubmissionStatus {}
}
