package dev.mallard.evm.client;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Answers of chains that are good for a short time: the newest ones, up to a number ([G-4]). */
public final class ExpiringCache<K, V> {
  private final long goodNanos;
  private final int entriesMax;
  private final LongSupplier nanoClock;
  private final SequencedMap<K, Entry<V>> entries = new LinkedHashMap<>();

  private record Entry<V>(V value, long atNanos) {}

  /** Asks a chain. */
  public interface Question<V> {
    /** Blocks. */
    V ask() throws IOException;
  }

  public ExpiringCache(Duration good, int entriesMax, LongSupplier nanoClock) {
    this.goodNanos = good.toNanos();
    this.entriesMax = entriesMax;
    this.nanoClock = nanoClock;
  }

  /** What is remembered, or else what the chain says. */
  public V get(K key, Question<V> question) throws IOException {
    Entry<V> known = find(key);
    if (known != null) {
      return known.value();
    }
    V value = question.ask();
    put(key, new Entry<>(value, nanoClock.getAsLong()));
    return value;
  }

  private synchronized @Nullable Entry<V> find(K key) {
    Entry<V> known = entries.get(key);
    return known != null && nanoClock.getAsLong() - known.atNanos() < goodNanos ? known : null;
  }

  private synchronized void put(K key, Entry<V> entry) {
    entries.putLast(key, entry);
    if (entries.size() > entriesMax) {
      entries.pollFirstEntry();
    }
  }
}
