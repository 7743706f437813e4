package dev.mallard.picsou.internal.limit;

import java.util.Map;
import java.util.function.LongSupplier;

/** A {@link TokenBucket} for each of the most recently seen keys. Not thread-safe. */
public final class TokenBuckets<K> {
  private final int perSecond;
  private final int burst;
  private final LongSupplier nanoClock;
  private final Map<K, TokenBucket> buckets;

  /**
   * Creates a limiter that keeps at most {@code keysMax} buckets, and evicts the least recently
   * used bucket beyond that.
   */
  public TokenBuckets(int perSecond, int burst, int keysMax, LongSupplier nanoClock) {
    this.perSecond = perSecond;
    this.burst = burst;
    this.nanoClock = nanoClock;
    this.buckets = BoundedMap.lru(keysMax);
  }

  /** Takes one token from the key's bucket. Returns false if the bucket is empty. */
  public boolean tryAcquire(K key) {
    long now = nanoClock.getAsLong();
    return buckets
        .computeIfAbsent(key, _ -> new TokenBucket(perSecond, burst, now))
        .tryAcquire(1, now);
  }

  /** Returns the number of keys that currently have a bucket. */
  public int size() {
    return buckets.size();
  }
}
