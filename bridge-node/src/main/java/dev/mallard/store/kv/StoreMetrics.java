package dev.mallard.store.kv;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** What the store has done since it was opened; any thread. */
public final class StoreMetrics {
  /** What is counted. */
  public enum Counter {
    /** Commits made durable. */
    COMMITS,
    /** Fsynced writes that carried them ([RECV-3]). */
    BATCHES,
    /** Bytes of those writes. */
    BYTES,
    /** Time spent in those writes, fsync included. */
    SYNC_MICROS,
    /** Commits refused because they contradict what is durable ([CERT-1]). */
    CONTRADICTIONS,
    /** Times that nothing was taken from outside because too many commits waited. */
    OVERFLOWS,
    /** Writes that the disk refused. */
    FAILURES,
    /** Writes of the message index. */
    INDEX_BATCHES,
    /** Messages whose update was lost because the index's queue was full or its disk had failed. */
    INDEX_LOST_MESSAGES
  }

  private final Map<Counter, LongAdder> counts = new EnumMap<>(Counter.class);

  /** All at zero. */
  public StoreMetrics() {
    for (Counter counter : Counter.values()) {
      counts.put(counter, new LongAdder());
    }
  }

  /** Raises a counter. */
  public void add(Counter counter, long amount) {
    Objects.requireNonNull(counts.get(counter)).add(amount);
  }

  /** A counter's value, which never goes back. */
  public long get(Counter counter) {
    return Objects.requireNonNull(counts.get(counter)).sum();
  }
}
