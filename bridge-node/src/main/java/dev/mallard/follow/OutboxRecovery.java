package dev.mallard.follow;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.OutboxCursor;
import java.util.Optional;

/**
 * Gets a follower past Outbox history that it cannot read ([CATCH-2]). On the follower's thread.
 */
public interface OutboxRecovery {
  /** For connectors that handle pruning themselves. */
  OutboxRecovery NONE = new OutboxRecovery() {};

  /** Whether to read the Outbox in this poll: reads that keep failing are paced. */
  default boolean isReadDue() {
    return true;
  }

  /** The Outbox was read. */
  default void onRead() {}

  /**
   * The entries after the first {@code count} could not be read.
   *
   * @return where reading continues, if the stream has adopted a checkpoint
   */
  default Optional<OutboxCursor> onFailure(long count, BlockHead finalized, String reason) {
    return Optional.empty();
  }

  /** Whether the failure persists and is reported here, so that it need not slow the follower. */
  default boolean isStalled() {
    return false;
  }
}
