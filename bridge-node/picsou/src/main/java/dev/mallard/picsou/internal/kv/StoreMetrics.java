package dev.mallard.picsou.internal.kv;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Counters of the store's activity since it was opened. Thread-safe. */
public final class StoreMetrics {
  /** The quantities that the store counts. */
  public enum Counter {
    /** Commits made durable. */
    COMMITS,
    /** Synced batches that the journal has written, one for each group of commits ([RECV-3]). */
    BATCHES,
    /** Bytes of the journal's synced batches. */
    BYTES,
    /** Microseconds spent writing the journal's batches, including the fsync. */
    SYNC_MICROS,
    /**
     * Commits rejected because they contradict durable state ([CERT-1]), or are otherwise invalid.
     */
    CONTRADICTIONS,
    /**
     * Times that the commit queue was found to be full, so that the node dropped an incoming bundle
     * or postponed reading its Outbox.
     */
    OVERFLOWS,
    /** Journal writes that failed. */
    FAILURES,
    /** Batches that the message index has written. */
    INDEX_BATCHES,
    /**
     * Messages whose index update was dropped: the queue was full, the record was too large, the
     * disk or the index had failed, or the store was closing. Also counts the damaged rows that a
     * conversion of the index skipped.
     */
    INDEX_LOST_MESSAGES
  }

  private final Map<Counter, LongAdder> counts = new EnumMap<>(Counter.class);

  public StoreMetrics() {
    for (Counter counter : Counter.values()) {
      counts.put(counter, new LongAdder());
    }
  }

  public void add(Counter counter, long amount) {
    Objects.requireNonNull(counts.get(counter)).add(amount);
  }

  /** Returns a counter's value, which never decreases. */
  public long get(Counter counter) {
    return Objects.requireNonNull(counts.get(counter)).sum();
  }
}
