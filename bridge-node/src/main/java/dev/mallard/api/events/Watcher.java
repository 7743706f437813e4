package dev.mallard.api.events;

import dev.mallard.api.json.MessageJson;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageRecord;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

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

  /**
   * Receives a watched message's current state, which may be the same as in the previous call. The
   * argument is empty if this watcher waits for one message and the node does not know that
   * message.
   */
  void onUpdate(Optional<MessageSnapshot> message);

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

  /**
   * A message's current state as a stored record, as JSON and as a server-sent event. It is built
   * once and shared by all watchers.
   *
   * @param event the message encoded as a server-sent event
   */
  record MessageSnapshot(MessageRecord message, MessageJson json, Bytes event) {}
}
