package dev.mallard.picsou.internal.net.discovery;

import dev.mallard.stake.internal.Backoff;
import java.util.random.RandomGenerator;

/**
 * Exponential back-off with jitter. Delays double up to a maximum, and each is shortened by a
 * random amount so that peers do not retry in step. Not thread-safe.
 */
public final class JitteredBackoff {
  private final int millisMin;
  private final int millisMax;
  private final RandomGenerator random;
  private int millis;

  public JitteredBackoff(int millisMin, int millisMax, RandomGenerator random) {
    this.millisMin = millisMin;
    this.millisMax = millisMax;
    this.random = random;
    this.millis = millisMin;
  }

  /**
   * Returns a random delay between half of the current delay and all of it, then doubles the
   * current delay up to the maximum.
   */
  public int nextMillis() {
    int full = millis;
    millis = Backoff.next(millis, millisMax);
    return full - random.nextInt(full / 2 + 1);
  }

  public void reset() {
    millis = millisMin;
  }
}
