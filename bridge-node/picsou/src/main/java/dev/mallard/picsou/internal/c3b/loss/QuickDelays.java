package dev.mallard.picsou.internal.c3b.loss;

/**
 * Tracks the third smallest of a destination replica's last 16 ack delays, as an estimate of the
 * delay of a bundle that needed no resend. Even with the tolerated stake offline on both chains, at
 * least 1/4 of first transmissions have both their sender and their receiver online. So about 4 of
 * the 16 samples, or more, involve no resend, and the third smallest is usually one of them.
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
