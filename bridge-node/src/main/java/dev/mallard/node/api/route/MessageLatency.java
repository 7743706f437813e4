package dev.mallard.node.api.route;

import dev.mallard.node.status.NodeView;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Estimates a stream's latency, from sending to execution, from its recent messages. It is
 * thread-safe, and blocks while it reads the message index.
 */
final class MessageLatency {
  private static final long TTL_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int SAMPLE_SIZE = 100;
  private static final long MILLIS_PER_SECOND = 1_000;

  private final NodeView view;
  private final LongSupplier nanoClock;

  /**
   * The cached estimates. Callers pass only streams between configured chains, which bounds the
   * map.
   */
  private final Map<StreamId, Estimate> estimates = new HashMap<>();

  private record Estimate(OptionalLong seconds, long atNanos) {}

  MessageLatency(NodeView view, LongSupplier nanoClock) {
    this.view = view;
    this.nanoClock = nanoClock;
  }

  /**
   * Returns the median latency of the stream's recent messages in seconds, rounded up. Returns
   * empty if this node has no sample or cannot read the message index. The result is cached for
   * {@link #TTL_NANOS}.
   */
  synchronized OptionalLong seconds(StreamId stream) {
    long now = nanoClock.getAsLong();
    Estimate last = estimates.get(stream);
    if (last == null || now - last.atNanos() > TTL_NANOS) {
      last = new Estimate(read(stream), now);
      estimates.put(stream, last);
    }
    return last.seconds();
  }

  private OptionalLong read(StreamId stream) {
    try {
      return median(stream);
    } catch (StoreException unreadable) {
      // The estimate is optional, so the quote is served without it.
      return OptionalLong.empty();
    }
  }

  private OptionalLong median(StreamId stream) throws StoreException {
    MessageQuery newest =
        new MessageQuery(
            Optional.of(stream),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            SAMPLE_SIZE);
    List<Long> millis =
        view.messages().search(newest).messages().stream()
            .map(message -> message.status().times())
            .filter(times ->
                times.containsKey(MessageStage.SENT) && times.containsKey(MessageStage.EXECUTED))
            .map(times -> times.get(MessageStage.EXECUTED) - times.get(MessageStage.SENT))
            .sorted()
            .toList();
    return millis.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(
            Math.max(1, Math.ceilDiv(millis.get(millis.size() / 2), MILLIS_PER_SECOND)));
  }
}
