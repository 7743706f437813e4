package dev.mallard.node.monitors;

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

  private int poll(long heapBytes, long elapsedNanos) {
    heap = heapBytes;
    now += elapsedNanos;
    trimmer.trimIfDue();
    return collections;
  }

  @Test
  void aSmallHeapIsNotCollected() {
    assertEquals(0, poll(HeapTrimmer.SMALL_BYTES, 2 * HeapTrimmer.PERIOD_NANOS));
  }

  @Test
  void growthIsCollectedButNotBackToBack() {
    long cooldown = HeapTrimmer.COOLDOWN_FACTOR * PAUSE_NANOS;
    assertEquals(1, poll(120 * MIB, 1));
    assertEquals(1, poll(200 * MIB, cooldown - 1));
    assertEquals(2, poll(200 * MIB, 1));
    assertEquals(2, poll(125 * MIB, cooldown));
    assertEquals(3, poll(126 * MIB, 1));
  }

  @Test
  void aHeapThatNoLongerGrowsShrinksToo() {
    assertEquals(1, poll(120 * MIB, 1));
    afterCollection = 40 * MIB;
    assertEquals(1, poll(heap, HeapTrimmer.PERIOD_NANOS - 1));
    assertEquals(2, poll(heap, 1));
    assertEquals(2, poll(heap, HeapTrimmer.PERIOD_NANOS));
  }
}
