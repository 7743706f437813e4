package dev.mallard.api.events;

import dev.mallard.api.http.EventLimits;
import dev.mallard.api.http.Response;
import dev.mallard.api.http.ResponseWriter;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * A server-sent event stream to one client. It reports either one message until that message is
 * final, or all messages that match a filter until the stream's time limit.
 */
public final class EventStream implements Watcher {
  static final String MEDIA_TYPE = "text/event-stream";

  /**
   * The ID of a message's last event. A browser that reconnects with this {@code Last-Event-ID} has
   * missed nothing.
   */
  public static final String FINAL = "final";

  private static final Bytes BEGIN = bytes("retry: 2000\n\n");
  private static final Bytes ALIVE = bytes(":\n\n");
  private static final Bytes UNKNOWN = bytes("event: unknown\ndata: {}\n\n");

  private final ResponseWriter writer;
  private final Optional<MessageId> message;
  private final Predicate<StreamId> streams;
  private final Predicate<Look> messages;
  private final long quietNanosMax;
  private Bytes last = Bytes.EMPTY;
  private long toldAtNanos;

  private EventStream(
      ResponseWriter writer,
      Optional<MessageId> message,
      Predicate<StreamId> streams,
      Predicate<Look> messages,
      EventLimits limits) {
    this.writer = writer;
    this.message = message;
    this.streams = streams;
    this.messages = messages;
    this.quietNanosMax = Duration.ofSeconds(limits.quietSecondsMax()).toNanos();
    writer.send(Response.EVENTS);
    tell(BEGIN);
  }

  /** Starts a stream that reports the changes of one message. */
  public static EventStream of(ResponseWriter writer, MessageId message, EventLimits limits) {
    return new EventStream(writer, Optional.of(message), stream -> false, any -> true, limits);
  }

  /** Starts a stream that reports the changes of all messages that match both filters. */
  static EventStream of(
      ResponseWriter writer,
      Predicate<StreamId> streams,
      Predicate<Look> messages,
      EventLimits limits) {
    return new EventStream(writer, Optional.empty(), streams, messages, limits);
  }

  private static Bytes bytes(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private void tell(Bytes event) {
    toldAtNanos = System.nanoTime();
    writer.tell(event);
  }

  @Override
  public Optional<MessageId> message() {
    return message;
  }

  @Override
  public boolean isFor(StreamId stream) {
    return streams.test(stream);
  }

  @Override
  public void onLook(Optional<Look> look) {
    Bytes event = look.map(Look::event).orElse(UNKNOWN);
    if (look.isPresent() && !messages.test(look.get())) {
      return;
    }
    if (message.isEmpty()) {
      tell(event);
    } else if (!event.equals(last)) {
      last = event;
      tell(event);
      if (look.map(known -> known.json().isFinal()).orElse(false)) {
        writer.end();
      }
    }
  }

  @Override
  public void onSkipped(long count) {
    tell(bytes("event: skipped\ndata: {\"messages\":" + count + "}\n\n"));
  }

  @Override
  public boolean isWaiting() {
    if (System.nanoTime() - toldAtNanos > quietNanosMax) {
      tell(ALIVE);
    }
    return writer.isOpen();
  }
}
