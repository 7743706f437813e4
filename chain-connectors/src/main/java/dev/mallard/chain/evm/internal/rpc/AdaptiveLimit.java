package dev.mallard.chain.evm.internal.rpc;

/**
 * An adaptive limit on the size of requests to one endpoint. After a rejection, it drops to half
 * the rejected size. After a run of successful full-size requests it doubles, up to its initial
 * value, because the rejection may have had a temporary cause. Thread-safe.
 */
final class AdaptiveLimit {
  private static final int SUCCESSES_TO_GROW = 32;

  private final int max;
  private int value;
  private int successes;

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
  }

  synchronized void onServed(long size) {
    if (size >= value && ++successes == SUCCESSES_TO_GROW) {
      value = (int) Math.min(max, 2L * value);
      successes = 0;
    }
  }
}
