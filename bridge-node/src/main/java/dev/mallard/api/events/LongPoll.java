package dev.mallard.api.events;

import dev.mallard.api.http.EventLimits;
import dev.mallard.api.http.ResponseWriter;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import dev.mallard.status.MessageState;
import dev.mallard.store.index.MessageRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A client who is answered once a message is in another state, or after a while. */
final class LongPoll implements Watcher {
  /** The state of a message that this node doesn't know. */
  private static final String UNKNOWN = "unknown";

  private final ResponseWriter writer;
  private final MessageId message;
  private final String state;
  private final Consumer<Optional<MessageRecord>> answer;
  private final long untilNanos;
  private Optional<MessageRecord> last;

  /**
   * @param state in which the message is now
   */
  LongPoll(
      ResponseWriter writer,
      MessageId message,
      String state,
      Optional<MessageRecord> last,
      Consumer<Optional<MessageRecord>> answer,
      EventLimits limits) {
    this.writer = writer;
    this.message = message;
    this.state = state;
    this.last = last;
    this.answer = answer;
    this.untilNanos = System.nanoTime() + Duration.ofSeconds(limits.pollSecondsMax()).toNanos();
  }

  /** Empty if the word is no state. */
  static Optional<String> state(String word) {
    return UNKNOWN.equals(word)
        ? Optional.of(word)
        : MessageState.parse(word).map(MessageState::word);
  }

  /** Whether who saw a message in that state has nothing new to hear yet. */
  static boolean isToWait(Optional<MessageRecord> message, String state) {
    return stateOf(message).equals(state) && !message.map(MessageState::isFinal).orElse(false);
  }

  private static String stateOf(Optional<MessageRecord> message) {
    return message.map(known -> MessageState.of(known).word()).orElse(UNKNOWN);
  }

  @Override
  public Optional<MessageId> message() {
    return Optional.of(message);
  }

  @Override
  public boolean isFor(StreamId stream) {
    return false;
  }

  @Override
  public void onLook(Optional<Look> look) {
    last = look.map(Look::message);
    if (!isToWait(last, state)) {
      answer.accept(last);
    }
  }

  @Override
  public void onSkipped(long messages) {}

  @Override
  public boolean isWaiting() {
    if (System.nanoTime() - untilNanos > 0) {
      answer.accept(last);
    }
    return writer.isOpen();
  }
}
