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
import java.util.function.BooleanSupplier;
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
  private final BooleanSupplier isServed;
  private final long quietNanosMax;
  private Bytes lastEvent = Bytes.EMPTY;
  private long lastSentNanos;
  private Optional<Unknown> lastGap = Optional.empty();

  private EventStream(
      ResponseWriter writer,
      Optional<MessageId> message,
      Predicate<StreamId> streams,
      Predicate<MessageJson> messages,
      BooleanSupplier isServed,
      EventLimits limits) {
    this.writer = writer;
    this.message = message;
    this.streams = streams;
    this.messages = messages;
    this.isServed = isServed;
    this.quietNanosMax = Duration.ofSeconds(limits.quietSecondsMax()).toNanos();
    writer.send(Response.EVENTS);
    sendEvent(BEGIN);
  }

  /** Starts an event stream that reports the changes of one message. */
  public static EventStream of(ResponseWriter writer, MessageId message, EventLimits limits) {
    return new EventStream(
        writer, Optional.of(message), stream -> false, any -> true, () -> true, limits);
  }

  /**
   * Starts an event stream that reports the changes of all messages that match both filters.
   *
   * @param isServed tells whether the node serves the stream between chains that the client has
   *     asked for. A configuration reload can change this
   */
  static EventStream of(
      ResponseWriter writer,
      Predicate<StreamId> streams,
      Predicate<MessageJson> messages,
      BooleanSupplier isServed,
      EventLimits limits) {
    return new EventStream(writer, Optional.empty(), streams, messages, isServed, limits);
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
    Optional<Unknown> gap =
        isServed.getAsBoolean()
            ? Optional.of(Unknown.of(IndexStatus.Reason.NOT_READ)).filter(_ -> isFilling)
            : Optional.of(Unknown.NOT_SERVED);
    if (!gap.equals(lastGap)) {
      lastGap = gap;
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
