package dev.mallard.store.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which of a stream's newest messages have a record of one kind. Bundles arrive and reach stages
 * out of order and repeatedly; this saves reading the records back each time. Index thread only.
 */
final class IndexedRanges {
  /** Then the oldest is forgotten ([G-4]). */
  static final int RANGES_MAX = 1_024;

  /** From first to last message; no two touch. */
  private final TreeMap<Long, Long> ranges = new TreeMap<>();

  private long floor;

  /**
   * @param floor the highest message that stored records speak of
   */
  IndexedRanges(long floor) {
    this.floor = floor;
  }

  /** Whether answers are exact from this message on; for older ones, ask the database. */
  boolean knows(long first) {
    return first > floor;
  }

  boolean contains(long index) {
    Map.Entry<Long, Long> before = ranges.floorEntry(index);
    return before != null && before.getValue() >= index;
  }

  /** The parts of a range that have not been added. */
  List<StageRange> untold(StageRange range) {
    List<StageRange> untold = new ArrayList<>();
    Map.Entry<Long, Long> before = ranges.floorEntry(range.first());
    long next = before == null ? range.first() : Math.max(range.first(), before.getValue() + 1);
    for (Map.Entry<Long, Long> told = ranges.higherEntry(range.first());
        told != null && told.getKey() <= range.last();
        told = ranges.higherEntry(told.getKey())) {
      untold.add(range.part(next, told.getKey() - 1));
      next = told.getValue() + 1;
    }
    if (next <= range.last()) {
      untold.add(range.part(next, range.last()));
    }
    return untold;
  }

  void add(long from, long to) {
    if (to < from) {
      return;
    }
    long first = from;
    long last = to;
    for (Map.Entry<Long, Long> told = ranges.floorEntry(last + 1);
        told != null && told.getValue() >= first - 1;
        told = ranges.floorEntry(last + 1)) {
      first = Math.min(first, told.getKey());
      last = Math.max(last, told.getValue());
      ranges.remove(told.getKey());
    }
    ranges.put(first, last);
    if (ranges.size() > RANGES_MAX) {
      floor = Math.max(floor, ranges.pollFirstEntry().getValue());
    }
  }
}
