package dev.mallard.node.store.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.Optional;
import java.util.Random;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class IndexedRangesTest {
  private static StageRange range(long first, long last) {
    return new StageRange(first, last, 1, Optional.empty(), Bytes.EMPTY, Bytes.EMPTY);
  }

  @Test
  void missingPartsAreThoseNoEarlierRangeCovered() {
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      IndexedRanges ranges = new IndexedRanges(0);
      BitSet added = new BitSet();
      for (int step = 0; step < 30; step++) {
        int first = 1 + random.nextInt(100);
        int last = first + random.nextInt(12);
        BitSet expected = new BitSet();
        expected.set(first, last + 1);
        expected.andNot(added);

        BitSet missing = new BitSet();
        for (StageRange part : ranges.missingParts(range(first, last))) {
          assertTrue(part.first() <= part.last());
          missing.set((int) part.first(), (int) part.last() + 1);
        }
        assertEquals(expected, missing);
        assertEquals(added.get(last), ranges.mayOverlap(last, last));
        assertEquals(!added.get(first, last + 1).isEmpty(), ranges.mayOverlap(first, last));
        ranges.add(first, last);
        added.or(expected);
      }
    }
  }

  @Test
  @Tag("G-4")
  void cacheIsNotExactForStoredOrEvictedRanges() {
    IndexedRanges ranges = new IndexedRanges(10);
    assertFalse(ranges.isExactFrom(10));

    for (int i = 0; i < IndexedRanges.RANGES_MAX; i++) {
      ranges.add(20 + 3L * i, 21 + 3L * i);
    }
    assertTrue(ranges.isExactFrom(11));

    ranges.add(9_000, 9_000);
    assertFalse(ranges.isExactFrom(21));
    assertTrue(ranges.isExactFrom(22));
  }
}
