package dev.mallard.follow;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.OutboxCursor;
import java.util.Optional;

/**
 * Lets a follower skip Outbox history that it cannot read, by adopting a checkpoint ([CATCH-2]).
 * The methods are called on the follower's thread.
 */
public interface OutboxRecovery {
  /** A recovery that does nothing, for connectors that handle pruning themselves. */
  OutboxRecovery NONE = new OutboxRecovery() {};

  /** Returns whether this poll should read the Outbox. Reads that keep failing are throttled. */
  default boolean isReadDue() {
    return true;
  }

  /** Called after the Outbox was read successfully. */
  default void onRead() {}

  /**
   * Called when the entries after the first {@code count} could not be read.
   *
   * @return the cursor from which reading continues, if the stream has adopted a checkpoint
   */
  default Optional<OutboxCursor> onFailure(long count, BlockHead finalized, String reason) {
    return Optional.empty();
  }

  /**
   * Returns whether the failure persists and this recovery reports it, so that the follower need
   * not back off.
   */
  default boolean isStalled() {
    return false;
  }
}
