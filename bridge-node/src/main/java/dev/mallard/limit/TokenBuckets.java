package dev.mallard.limit;

import java.util.Map;
import java.util.function.LongSupplier;

/** A {@link TokenBucket} for each of the most recently seen keys. Not thread-safe. */
public final class TokenBuckets<K> {
  private final int perSecond;
  private final int burst;
  private final LongSupplier nanoClock;
  private final Map<K, TokenBucket> buckets;

  /** Beyond {@code keysMax} keys, the least recently seen one is forgotten. */
  public TokenBuckets(int perSecond, int burst, int keysMax, LongSupplier nanoClock) {
    this.perSecond = perSecond;
    this.burst = burst;
    this.nanoClock = nanoClock;
    this.buckets = BoundedMap.lru(keysMax);
  }

  /** Takes one token from the key's bucket; false if it is empty. */
  public boolean isWithin(K key) {
    long now = nanoClock.getAsLong();
    return buckets
        .computeIfAbsent(key, _ -> new TokenBucket(perSecond, burst, now))
        .isWithin(1, now);
  }

  /** Keys that have a bucket now. */
  public int size() {
    return buckets.size();
  }
}
