package dev.mallard.api.events;

import dev.mallard.api.json.MessageJson;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageRecord;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Somebody who waits for messages to change. The server's event loop only. */
public interface Watcher {
  /** The only one that is awaited; empty for all of {@link #isFor}. */
  Optional<MessageId> message();

  /** Whether messages of a stream are awaited, if not a single one is. */
  boolean isFor(StreamId stream);

  /** A message as it is now, new or not; empty if it is the awaited one and nobody knows it. */
  void onLook(Optional<Look> message);

  /** So many have changed that these were passed over. */
  void onSkipped(long messages);

  /** Asked several times a second: false once nobody waits any more. */
  boolean isWaiting();

  /**
   * A message in every form, made once for all who wait.
   *
   * @param event for an event stream
   */
  record Look(MessageRecord message, MessageJson json, Bytes event) {}
}
