package dev.mallard.node.health;

import dev.mallard.limit.BoundedMap;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.kv.StoreException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the entries that failed on the local chain and may be retried: messages, and receipts
 * ("answers") that the original sender's contract failed to handle. While any is tracked, the
 * follower reads the events of every block, because a retry can occur in a block without a
 * delivery. Confined to the event worker.
 */
final class RetryableMessages {
  /**
   * The maximum number of failed entries that are watched for a retry; the newest are kept ([G-4]).
   */
  private static final int OPEN_MAX = 1_024;

  /**
   * How long the node watches for the retry of a failed entry. A restart ends the watch for
   * messages, but not for receipts. A later retry may be missed, unless the follower sweeps for it
   * ({@link #isAnyUnhandled}).
   */
  private static final long WATCHED_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final MessageIndex index;
  private final StreamId stream;

  /**
   * Maps the index of each failed entry to the time, in milliseconds, until which the node watches
   * for its retry.
   */
  private final Map<Long, Long> open = BoundedMap.fifo(OPEN_MAX);

  /** The entries of the newest unhandled receipts, whatever their age. */
  private final Set<Long> unhandled = Collections.newSetFromMap(BoundedMap.fifo(OPEN_MAX));

  /**
   * Creates the tracker, and loads the unhandled receipts from the message index. Blocks on disk
   * reads.
   *
   * @param stream the incoming stream, which carries the messages and receipts
   */
  RetryableMessages(MessageIndex index, StreamId stream, long nowMillis) throws StoreException {
    this.index = index;
    this.stream = stream;
    index
        .unhandledResponses(stream.reverse())
        .values()
        .forEach(answer -> open.put(answer, nowMillis + WATCHED_MILLIS));
    unhandled.addAll(open.keySet());
  }

  /** Returns whether a receipt of any age still needs a retry. */
  boolean isAnyUnhandled() {
    return !unhandled.isEmpty();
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
      // Ignoring the error only leaves the message displayed as failed. The REST API reports
      // disk errors when it reads the index.
    }
  }

  /**
   * Records that the sender of a message failed to handle the message's receipt.
   *
   * @param answer the index of the receipt's entry
   */
  void onReceiptUnhandled(long message, long answer, long nowMillis) {
    open.put(answer, nowMillis + WATCHED_MILLIS);
    unhandled.add(answer);
    index.onAnswer(stream.reverse(), message, answer);
  }

  /**
   * Records that the sender of a message handled the message's receipt, whose entry index is {@code
   * answer}. This clears a stored failure even if it is no longer tracked.
   */
  void onReceiptHandled(long message, long answer) {
    unhandled.remove(answer);
    index.onAnswer(stream.reverse(), message, 0);
  }

  /** Stops tracking an entry once its retry is finalized. */
  void onRetryFinalized(long entry) {
    open.remove(entry);
  }
}
