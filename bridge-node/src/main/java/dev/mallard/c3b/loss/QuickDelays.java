package dev.mallard.c3b.loss;

/**
 * Tracks a low percentile of a replica's recent ack delays. While at most u stake is offline on
 * each side, at least a quarter of all first transmissions find both replicas online. The third
 * smallest of sixteen samples is therefore rarely the delay of a loss that another sender repaired.
 */
final class QuickDelays {
  private static final int RECENT = 16;
  private static final int RANK = 3;

  private final int[] recent = new int[RECENT];
  private int count;
  private int quick;

  void onSample(long delayMillis) {
    recent[count % RECENT] = Math.clamp(delayMillis, 0, Integer.MAX_VALUE);
    count = count == 2 * RECENT - 1 ? RECENT : count + 1;
    quick = ranked();
  }

  /**
   * Returns the third smallest of the last sixteen samples, or the smallest if there are fewer than
   * three.
   */
  int millis() {
    return quick;
  }

  private int ranked() {
    int first = Integer.MAX_VALUE;
    int second = Integer.MAX_VALUE;
    int third = Integer.MAX_VALUE;
    for (int i = 0; i < Math.min(count, RECENT); i++) {
      int delay = recent[i];
      if (delay < first) {
        third = second;
        second = first;
        first = delay;
      } else if (delay < second) {
        third = second;
        second = delay;
      } else if (delay < third) {
        third = delay;
      }
    }
    return count < RANK ? first : third;
  }
}
