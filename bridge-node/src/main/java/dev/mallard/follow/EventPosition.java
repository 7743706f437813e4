package dev.mallard.follow;

import dev.mallard.chain.OutboxCursor;
import java.util.Optional;

/**
 * Remembers across restarts how far the Inbox's events of one stream have been read. The Outbox's
 * cursor does not wait for them, so it may be far ahead.
 */
public interface EventPosition {
  /** A position that is not stored: reading resumes at the Outbox's cursor. */
  EventPosition NONE = new EventPosition() {};

  /**
   * Returns the first block whose events are wanted after a start; 0 to start at the newest block.
   */
  default long resume(Optional<OutboxCursor> cursor) {
    return cursor.map(read -> read.block().number()).orElse(0L);
  }

  /** Records the first finalized block whose events are unread. May block. */
  default void onRead(long nextBlock) {}
}
