package dev.mallard.picsou.internal.buffer;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps unused arrays for reuse, by size class. It refers to them weakly, so the garbage collector
 * can take them back: the pool neither exhausts the heap nor keeps an idle node large ([G-4]).
 * Thread-safe.
 */
final class ArrayPool {
  static final ArrayPool SHARED = new ArrayPool();

  /** Smaller arrays are cheaper to allocate than to reuse. */
  static final int BYTES_MIN = 4 << 10;

  /** The size classes between two powers of two. An array is thus at most 1/16 too large. */
  private static final int CLASSES_PER_DOUBLING = 16;

  private static final int ARRAYS_PER_CLASS_MAX = 1_024;

  private final Map<Integer, List<WeakReference<byte[]>>> unused = new HashMap<>();

  /** Returns an array of at least the given length. It may still contain earlier data. */
  byte[] take(int length) {
    if (length < BYTES_MIN) {
      return new byte[length];
    }
    int step = Integer.highestOneBit(length) / CLASSES_PER_DOUBLING;
    int capacity = Math.ceilDiv(length, step) * step;
    synchronized (this) {
      List<WeakReference<byte[]>> arrays = sizeClass(capacity);
      while (!arrays.isEmpty()) {
        // The array that was used last is the most likely to be in the processor's cache.
        byte[] array = arrays.removeLast().get();
        if (array != null) {
          return array;
        }
      }
    }
    return new byte[capacity];
  }

  /** Takes back an array from {@link #take}, which the caller must no longer use. */
  void recycle(byte[] array) {
    if (array.length >= BYTES_MIN) {
      synchronized (this) {
        List<WeakReference<byte[]>> arrays = sizeClass(array.length);
        if (arrays.size() < ARRAYS_PER_CLASS_MAX) {
          arrays.add(new WeakReference<>(array));
        }
      }
    }
  }

  private List<WeakReference<byte[]>> sizeClass(int capacity) {
    return unused.computeIfAbsent(capacity, _ -> new ArrayList<>());
  }
}
