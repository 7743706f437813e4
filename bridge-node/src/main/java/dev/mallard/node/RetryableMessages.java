package dev.mallard.node;

import dev.mallard.limit.BoundedMap;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.kv.StoreException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * What failed here and may run again: messages, and answers that their senders did not take. A
 * retry appears in a block that need not have a delivery. On the follower's thread.
 */
final class RetryableMessages {
  /** The newest ones ([G-4]). */
  private static final int OPEN_MAX = 1_024;

  /** A later retry, or that of a message after a restart, is not seen: its status stays. */
  private static final long WATCHED_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final MessageIndex index;
  private final StreamId stream;

  /** Until when each is watched. */
  private final Map<Long, Long> open = BoundedMap.fifo(OPEN_MAX);

  /**
   * Loads the answers that the index remembers; blocks.
   *
   * @param stream that brings messages and answers here
   */
  RetryableMessages(MessageIndex index, StreamId stream, long nowMillis) throws StoreException {
    this.index = index;
    this.stream = stream;
    index
        .untaken(stream.reverse())
        .values()
        .forEach(answer -> open.put(answer, nowMillis + WATCHED_MILLIS));
  }

  boolean isAnyOpen(long nowMillis) {
    open.values().removeIf(until -> nowMillis > until);
    return !open.isEmpty();
  }

  void onFailed(long message, long nowMillis) {
    try {
      if (index.mayRunAgain(stream, message)) {
        open.put(message, nowMillis + WATCHED_MILLIS);
      }
    } catch (StoreException unreadable) {
      // it is shown as failed; REST says what is wrong with the disk
    }
  }

  /**
   * The sender of a message did not take its answer.
   *
   * @param answer the entry that brought it
   */
  void onUntaken(long message, long answer, long nowMillis) {
    open.put(answer, nowMillis + WATCHED_MILLIS);
    index.onAnswer(stream.reverse(), message, answer);
  }

  /** The sender took its answer, perhaps after a retry. */
  void onTaken(long message, long answer) {
    if (open.containsKey(answer)) {
      index.onAnswer(stream.reverse(), message, 0);
    }
  }

  /** It is watched until that is final, too. */
  void onRetriedFinally(long entry) {
    open.remove(entry);
  }
}
