package dev.mallard.operations.family.model;

import dev.mallard.picsou.internal.limit.ReadLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A cache of chain reads that expire after a fixed time. It is bounded ([G-4]): when full, it
 * evicts the entry that was loaded first.
 */
public final class ExpiringCache<K, V> {
  private final long ttlNanos;
  private final int entriesMax;
  private final LongSupplier nanoClock;
  private final SequencedMap<K, Entry<V>> entries = new LinkedHashMap<>();

  private record Entry<V>(V value, long atNanos) {}

  public ExpiringCache(Duration ttl, int entriesMax, LongSupplier nanoClock) {
    this.ttlNanos = ttl.toNanos();
    this.entriesMax = entriesMax;
    this.nanoClock = nanoClock;
  }

  /** Returns the cached value if it has not expired; otherwise loads, caches and returns it. */
  public V get(K key, ReadLimit.Read<V> loader) throws IOException {
    Entry<V> cached = find(key);
    if (cached != null) {
      return cached.value();
    }
    V value = loader.run();
    put(key, new Entry<>(value, nanoClock.getAsLong()));
    return value;
  }

  private synchronized @Nullable Entry<V> find(K key) {
    Entry<V> cached = entries.get(key);
    return cached != null && nanoClock.getAsLong() - cached.atNanos() < ttlNanos ? cached : null;
  }

  private synchronized void put(K key, Entry<V> entry) {
    entries.putLast(key, entry);
    if (entries.size() > entriesMax) {
      entries.pollFirstEntry();
    }
  }
}
