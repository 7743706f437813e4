package dev.mallard.picsou.internal.limit;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts its eldest entry when it exceeds a maximum size. Not thread-safe. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
  private static final long serialVersionUID = 1L;

  private final int sizeMax;

  private BoundedMap(int sizeMax, boolean isAccessOrdered) {
    super(16, 0.75f, isAccessOrdered);
    this.sizeMax = sizeMax;
  }

  /** Returns a map that evicts the key that was inserted first. */
  public static <K, V> Map<K, V> fifo(int sizeMax) {
    return new BoundedMap<>(sizeMax, /* isAccessOrdered= */ false);
  }

  /** Returns a map that evicts the least recently used key. */
  public static <K, V> Map<K, V> lru(int sizeMax) {
    return new BoundedMap<>(sizeMax, /* isAccessOrdered= */ true);
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > sizeMax;
  }
}
