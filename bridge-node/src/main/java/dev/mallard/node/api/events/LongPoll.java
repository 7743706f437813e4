package dev.mallard.node.api.events;

import dev.mallard.chain.MessageId;
import dev.mallard.node.api.http.EventLimits;
import dev.mallard.node.api.http.ResponseWriter;
import dev.mallard.node.api.json.MessageJson;
import dev.mallard.node.status.MessageState;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A pending request that gets its response once a message leaves a given state or can no longer
 * change, or when the request times out.
 */
final class LongPoll implements Watcher {
  /** The state name for a message that this node does not know. */
  private static final String UNKNOWN = "unknown";

  private final ResponseWriter writer;
  private final MessageId message;
  private final String state;
  private final Consumer<MessageSnapshot> respond;
  private final long deadlineNanos;
  private MessageSnapshot last;

  /**
   * Creates a long poll and starts its timeout.
   *
   * @param state the name of the state that the client waits for the message to leave
   */
  LongPoll(
      ResponseWriter writer,
      MessageId message,
      String state,
      MessageSnapshot last,
      Consumer<MessageSnapshot> respond,
      EventLimits limits) {
    this.writer = writer;
    this.message = message;
    this.state = state;
    this.last = last;
    this.respond = respond;
    this.deadlineNanos = System.nanoTime() + Duration.ofSeconds(limits.pollSecondsMax()).toNanos();
  }

  /**
   * Returns {@code word} if it names a message state or is {@code unknown}, and empty otherwise.
   */
  static Optional<String> state(String word) {
    return UNKNOWN.equals(word)
        ? Optional.of(word)
        : MessageState.parse(word).map(MessageState::word);
  }

  /**
   * Returns whether the poll must keep waiting, because the message is in {@code state} and may yet
   * change.
   */
  static boolean shouldWait(Optional<MessageJson> message, String state) {
    return message.map(MessageJson::state).orElse(UNKNOWN).equals(state)
        && !message.map(MessageJson::isFinal).orElse(false);
  }

  @Override
  public Optional<MessageId> message() {
    return Optional.of(message);
  }

  @Override
  public boolean watches(StreamId stream) {
    return false;
  }

  @Override
  public void onUpdate(MessageSnapshot snapshot) {
    last = snapshot;
    if (!shouldWait(snapshot.json(), state)) {
      respond.accept(last);
    }
  }

  @Override
  public void onSkipped(long messages) {}

  @Override
  public boolean isWaiting() {
    if (System.nanoTime() - deadlineNanos > 0) {
      respond.accept(last);
    }
    return writer.isOpen();
  }
}
