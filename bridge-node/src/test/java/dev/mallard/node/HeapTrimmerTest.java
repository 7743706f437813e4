package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class HeapTrimmerTest {
  private static final long MIB = 1 << 20;
  private static final long PAUSE_NANOS = 1_000;

  private long heap;
  private long afterCollection = 100 * MIB;
  private long now;
  private int collections;
  private final HeapTrimmer trimmer =
      new HeapTrimmer(
          () -> heap,
          () -> now,
          () -> {
            collections++;
            heap = afterCollection;
            now += PAUSE_NANOS;
          });

  private int look(long heapBytes, long laterNanos) {
    heap = heapBytes;
    now += laterNanos;
    trimmer.look();
    return collections;
  }

  @Test
  void aSmallHeapIsLeftAlone() {
    assertEquals(0, look(HeapTrimmer.SMALL_BYTES, 2 * HeapTrimmer.PERIOD_NANOS));
  }

  @Test
  void growthIsCollectedButNotBackToBack() {
    long rest = HeapTrimmer.REST_FACTOR * PAUSE_NANOS;
    assertEquals(1, look(120 * MIB, 1));
    assertEquals(1, look(200 * MIB, rest - 1));
    assertEquals(2, look(200 * MIB, 1));
    assertEquals(2, look(125 * MIB, rest));
    assertEquals(3, look(126 * MIB, 1));
  }

  @Test
  void aHeapThatNoLongerGrowsShrinksToo() {
    assertEquals(1, look(120 * MIB, 1));
    afterCollection = 40 * MIB;
    assertEquals(1, look(heap, HeapTrimmer.PERIOD_NANOS - 1));
    assertEquals(2, look(heap, 1));
    assertEquals(2, look(heap, HeapTrimmer.PERIOD_NANOS));
  }
}
