package dev.mallard.node.api.events;

import dev.mallard.chain.MessageId;
import dev.mallard.node.api.http.EventLimits;
import dev.mallard.node.api.http.Response;
import dev.mallard.node.api.http.ResponseWriter;
import dev.mallard.node.api.json.MessageJson;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.Unknown;
import dev.mallard.stake.StreamId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * A server-sent event stream to one client. It reports the changes of either one message, or all
 * messages that match a filter. It ends at its time limit, or when the single message can no longer
 * change.
 */
public final class EventStream implements Watcher {
  static final String MEDIA_TYPE = "text/event-stream";

  /**
   * The server-sent event ID that marks the event after which a message no longer changes. A
   * browser that reconnects to a single message's event stream with this {@code Last-Event-ID} has
   * missed nothing.
   */
  public static final String FINAL = "final";

  private static final Bytes BEGIN = bytes("retry: 2000\n\n");
  private static final Bytes KEEP_ALIVE = bytes(":\n\n");

  private final ResponseWriter writer;
  private final Optional<MessageId> message;
  private final Predicate<StreamId> streams;
  private final Predicate<MessageJson> messages;
  private final long quietNanosMax;
  private Bytes lastEvent = Bytes.EMPTY;
  private long lastSentNanos;
  private boolean isIncomplete;

  private EventStream(
      ResponseWriter writer,
      Optional<MessageId> message,
      Predicate<StreamId> streams,
      Predicate<MessageJson> messages,
      EventLimits limits) {
    this.writer = writer;
    this.message = message;
    this.streams = streams;
    this.messages = messages;
    this.quietNanosMax = Duration.ofSeconds(limits.quietSecondsMax()).toNanos();
    writer.send(Response.EVENTS);
    sendEvent(BEGIN);
  }

  /** Starts an event stream that reports the changes of one message. */
  public static EventStream of(ResponseWriter writer, MessageId message, EventLimits limits) {
    return new EventStream(writer, Optional.of(message), stream -> false, any -> true, limits);
  }

  /** Starts an event stream that reports the changes of all messages that match both filters. */
  static EventStream of(
      ResponseWriter writer,
      Predicate<StreamId> streams,
      Predicate<MessageJson> messages,
      EventLimits limits) {
    return new EventStream(writer, Optional.empty(), streams, messages, limits);
  }

  private static Bytes bytes(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private void sendEvent(Bytes event) {
    lastSentNanos = System.nanoTime();
    writer.sendEvent(event);
  }

  @Override
  public Optional<MessageId> message() {
    return message;
  }

  @Override
  public boolean watches(StreamId stream) {
    return streams.test(stream);
  }

  @Override
  public void onIndex(IndexStatus index) {
    boolean isFilling =
        index.streams().stream().anyMatch(stream -> watches(stream.stream()) && stream.isFilling());
    if (isFilling != isIncomplete) {
      isIncomplete = isFilling;
      Optional<Unknown> gap =
          isFilling ? Optional.of(Unknown.of(IndexStatus.Reason.NOT_READ)) : Optional.empty();
      sendEvent(MessageSnapshot.gapEvent("incomplete", gap));
    }
  }

  @Override
  public void onUpdate(MessageSnapshot snapshot) {
    Bytes event = snapshot.event();
    if (!snapshot.json().map(messages::test).orElse(true)) {
      return;
    }
    if (message.isEmpty()) {
      sendEvent(event);
    } else if (!event.equals(lastEvent)) {
      lastEvent = event;
      sendEvent(event);
      if (snapshot.json().map(MessageJson::isFinal).orElse(false)) {
        writer.end();
      }
    }
  }

  @Override
  public void onSkipped(long count) {
    sendEvent(bytes("event: skipped\ndata: {\"messages\":" + count + "}\n\n"));
  }

  @Override
  public boolean isWaiting() {
    if (System.nanoTime() - lastSentNanos > quietNanosMax) {
      sendEvent(KEEP_ALIVE);
    }
    return writer.isOpen();
  }
}
