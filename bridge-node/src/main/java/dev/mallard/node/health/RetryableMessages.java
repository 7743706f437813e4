package dev.mallard.node.health;

import dev.mallard.limit.BoundedMap;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.kv.StoreException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the entries that failed on the local chain and may be retried: messages, and receipts
 * ("answers") that the original sender's contract failed to handle. They need tracking because a
 * retry can occur in a block without a delivery. Confined to the follower's thread.
 */
final class RetryableMessages {
  /** The maximum number of tracked entries; the newest are kept ([G-4]). */
  private static final int OPEN_MAX = 1_024;

  /**
   * How long an entry is tracked. A later retry, or a message's retry after a restart, may be
   * missed, and the status then stays unchanged.
   */
  private static final long WATCHED_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final MessageIndex index;
  private final StreamId stream;

  /** The time until which each entry is tracked, by entry index. */
  private final Map<Long, Long> open = BoundedMap.fifo(OPEN_MAX);

  /**
   * Loads the receipts that their senders' contracts failed to handle from the message index.
   * Blocks.
   *
   * @param stream the incoming stream, which carries the messages and receipts
   */
  RetryableMessages(MessageIndex index, StreamId stream, long nowMillis) throws StoreException {
    this.index = index;
    this.stream = stream;
    index
        .untakenAnswers(stream.reverse())
        .values()
        .forEach(answer -> open.put(answer, nowMillis + WATCHED_MILLIS));
  }

  boolean isAnyOpen(long nowMillis) {
    open.values().removeIf(until -> nowMillis > until);
    return !open.isEmpty();
  }

  void onFailed(long message, long nowMillis) {
    try {
      if (index.isRetryable(stream, message)) {
        open.put(message, nowMillis + WATCHED_MILLIS);
      }
    } catch (StoreException unreadable) {
      // The message stays shown as failed, and the REST API reports the disk error.
    }
  }

  /**
   * Records that the sender of a message failed to handle the message's receipt.
   *
   * @param answer the index of the receipt's entry
   */
  void onAnswerUnhandled(long message, long answer, long nowMillis) {
    open.put(answer, nowMillis + WATCHED_MILLIS);
    index.onAnswer(stream.reverse(), message, answer);
  }

  /** Records that the sender of a message handled the message's receipt, possibly after a retry. */
  void onAnswerHandled(long message, long answer) {
    if (open.containsKey(answer)) {
      index.onAnswer(stream.reverse(), message, 0);
    }
  }

  /** Stops tracking an entry once its retry is finalized. */
  void onRetryFinalized(long entry) {
    open.remove(entry);
  }
}
