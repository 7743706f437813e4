package dev.mallard.chain.evm.internal.rpc;

/**
 * An adaptive limit on the size of requests to one endpoint. After a rejection, it drops to half
 * the rejected size. After a run of successful full-size requests it doubles, up to its initial
 * value, because the rejection may have had a temporary cause. Each time the doubled size is
 * rejected, the next attempt waits twice as long. Thread-safe.
 */
final class AdaptiveLimit {
  private static final int SUCCESSES_TO_GROW_MIN = 32;
  private static final int SUCCESSES_TO_GROW_MAX = 2_048;

  private final int max;
  private int value;
  private int successes;
  private int successesToGrow = SUCCESSES_TO_GROW_MIN;

  /**
   * Whether the limit has doubled, and the endpoint has not yet served a request above the previous
   * limit.
   */
  private boolean isUntried;

  AdaptiveLimit(int max) {
    this.max = max;
    this.value = max;
  }

  synchronized int value() {
    return value;
  }

  synchronized void onRefused(long size) {
    value = Math.clamp((size + 1) / 2, 1, value);
    successes = 0;
    if (isUntried) {
      successesToGrow = Math.min(SUCCESSES_TO_GROW_MAX, 2 * successesToGrow);
      isUntried = false;
    }
  }

  synchronized void onServed(long size) {
    if (isUntried && size > value / 2) {
      successesToGrow = SUCCESSES_TO_GROW_MIN;
      isUntried = false;
    }
    if (size >= value && value < max && ++successes == successesToGrow) {
      isUntried = true;
      value = (int) Math.min(max, 2L * value);
      successes = 0;
    }
  }
}
