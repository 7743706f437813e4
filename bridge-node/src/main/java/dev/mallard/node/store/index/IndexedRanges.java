package dev.mallard.node.store.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers which ranges of a stream's message indexes already have a database record of one kind,
 * such as the record that they were quacked. Updates arrive out of order and may repeat, and this
 * cache detects most repeats without a database read. Used only on the index thread.
 */
final class IndexedRanges {
  /** The maximum number of cached ranges. Beyond it, the lowest range is evicted ([G-4]). */
  static final int RANGES_MAX = 1_024;

  /** Maps the first index of each range to its last index. Ranges neither overlap nor adjoin. */
  private final TreeMap<Long, Long> ranges = new TreeMap<>();

  private long exactAbove;

  /**
   * Creates an empty cache of the message ranges that have a database record.
   *
   * @param exactAbove the highest message index that already has a record in the database; the
   *     cache has complete knowledge only of higher indexes
   */
  IndexedRanges(long exactAbove) {
    this.exactAbove = exactAbove;
  }

  /**
   * Returns whether this cache knows every stored range from message index {@code first} upwards.
   * If it does not, the caller must query the database.
   */
  boolean isExactFrom(long first) {
    return first > exactAbove;
  }

  /** Returns false only if no message from {@code first} to {@code last} has a record. */
  boolean mayOverlap(long first, long last) {
    Map.Entry<Long, Long> before = ranges.floorEntry(last);
    return !isExactFrom(first) || (before != null && before.getValue() >= first);
  }

  /** Returns the parts of {@code range} that no cached range covers. */
  List<StageRange> missingParts(StageRange range) {
    List<StageRange> missing = new ArrayList<>();
    Map.Entry<Long, Long> before = ranges.floorEntry(range.first());
    long next = before == null ? range.first() : Math.max(range.first(), before.getValue() + 1);
    for (Map.Entry<Long, Long> cached = ranges.higherEntry(range.first());
        cached != null && cached.getKey() <= range.last();
        cached = ranges.higherEntry(cached.getKey())) {
      missing.add(range.subRange(next, cached.getKey() - 1));
      next = cached.getValue() + 1;
    }
    if (next <= range.last()) {
      missing.add(range.subRange(next, range.last()));
    }
    return missing;
  }

  void add(long from, long to) {
    if (to < from) {
      return;
    }
    long first = from;
    long last = to;
    for (Map.Entry<Long, Long> cached = ranges.floorEntry(last + 1);
        cached != null && cached.getValue() >= first - 1;
        cached = ranges.floorEntry(last + 1)) {
      first = Math.min(first, cached.getKey());
      last = Math.max(last, cached.getValue());
      ranges.remove(cached.getKey());
    }
    ranges.put(first, last);
    if (ranges.size() > RANGES_MAX) {
      exactAbove = Math.max(exactAbove, ranges.pollFirstEntry().getValue());
    }
  }
}
