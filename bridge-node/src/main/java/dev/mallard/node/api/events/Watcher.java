package dev.mallard.node.api.events;

import dev.mallard.chain.MessageId;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * A client that waits for messages to change. All methods are called on the server's event loop.
 */
public interface Watcher {
  /**
   * Returns the single watched message, or empty if this watcher follows all streams that {@link
   * #watches} accepts.
   */
  Optional<MessageId> message();

  /**
   * Returns whether this watcher follows the messages of a stream. Applies only if {@link #message}
   * is empty.
   */
  boolean watches(StreamId stream);

  /** Receives a watched message's current state, which may be the same as in the previous call. */
  void onUpdate(MessageSnapshot message);

  /** Receives the message index's status periodically, which tells whether history is missing. */
  default void onIndex(IndexStatus index) {}

  /**
   * Receives the number of changed messages that are not passed to {@link #onUpdate}, because too
   * many changed at once.
   */
  void onSkipped(long messages);

  /**
   * Returns whether the client is still waiting. {@link MessagePoller} calls this method
   * periodically, so implementations also use it to handle their timeouts.
   */
  boolean isWaiting();
}
