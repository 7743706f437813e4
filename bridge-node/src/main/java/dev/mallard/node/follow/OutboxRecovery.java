package dev.mallard.node.follow;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.OutboxCursor;
import java.util.Optional;

/**
 * Lets a follower skip Outbox history that it cannot read, by continuing from a checkpoint: a
 * certified bundle that the destination already holds ([CATCH-2]). The methods are called on the
 * follower's thread.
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
   * Called when an Outbox read has failed or was inconsistent. {@code count} is the number of the
   * stream's entries up to the follower's cursor.
   *
   * @return the cursor from which reading continues, if the stream has adopted a checkpoint
   */
  default Optional<OutboxCursor> onFailure(long count, BlockHead finalized, String reason) {
    return Optional.empty();
  }

  /**
   * Returns whether Outbox reads have failed so often that this object now reports the problem and
   * throttles the reads itself. The follower then ignores their failures instead of slowing down
   * its polls.
   */
  default boolean isStalled() {
    return false;
  }

  /**
   * Returns whether Outbox reads keep failing, and the other chain's nodes can be expected to send
   * a checkpoint from which to continue. The follower then waits for them, and has no work of its
   * own.
   */
  default boolean awaitsCheckpoint() {
    return false;
  }
}
