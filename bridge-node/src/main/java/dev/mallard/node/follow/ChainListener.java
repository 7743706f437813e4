package dev.mallard.node.follow;

import dev.mallard.chain.ChainHeads;

/**
 * Receives the status of the local chain for monitoring; all methods are optional. They are called
 * on the thread that drives the follower, and must not block.
 */
public interface ChainListener {
  /** Called when the latest or the finalized block has changed. */
  default void onHeads(ChainHeads heads) {}

  /**
   * Called after a poll has ended without an error, whether or not there was a new block. A poll
   * can succeed although an Outbox's history or an Inbox's finalized state is unreadable, for
   * example because the RPC has pruned it.
   */
  default void onPollSucceeded() {}

  /** Called when a poll has failed because the chain could not be read. */
  default void onUnavailable(String reason) {}

  /** Called before {@link #onUnavailable} if the chain has lost finalized blocks. */
  default void onHistoryLost(String symptom) {}
}
