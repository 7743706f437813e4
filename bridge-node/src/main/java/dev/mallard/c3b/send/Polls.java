package dev.mallard.c3b.send;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.StepClock;
import java.util.function.Function;

/**
 * When a sender asks the destination for acks that would otherwise go to collectors only
 * ([LOSS-3]): once its turn to resend a bundle has come, and whenever the frontier has stood still
 * for long. So progress never depends on a collector.
 */
public final class Polls {
  /** After so many timeouts every sender asks about the oldest bundle. */
  private static final int TIMEOUTS_UNTIL_ALL = 5;

  /** A complaint takes two acks, so the pause grows only after so many polls. */
  private static final int QUICK_POLLS = 3;

  private final OutboundWindow window;
  private final long gapMillisMin;
  private final long gapMillisMax;
  private long polledAt = StepClock.LONG_AGO;
  private long gapMillis;
  private int polls;

  /** About the bundles in flight in this window. */
  public Polls(OutboundWindow window, C3bParameters parameters) {
    this.window = window;
    this.gapMillisMin = parameters.announceMillis();
    this.gapMillisMax = Math.max(gapMillisMin, parameters.heartbeatMillis());
    this.gapMillis = gapMillisMin;
  }

  /**
   * The newest bundle to ask about now, or 0.
   *
   * @param now of the active clock
   */
  public long take(long now, long timeoutMillis, Function<OutboundBundle, ResendTurn> turns) {
    long wanted = 0;
    long oldest = window.quacked() + 1;
    for (long k = oldest; k <= window.last(); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle == null || now - bundle.certifiedAt() < timeoutMillis) {
        break;
      }
      boolean isLate = now - bundle.certifiedAt() >= TIMEOUTS_UNTIL_ALL * timeoutMillis;
      boolean isOpen = k == oldest || !bundle.isQuacked();
      if ((k == oldest && isLate) || (isOpen && turns.apply(bundle).isDue(now))) {
        wanted = k;
        if (bundle.onPolled()) {
          gapMillis = gapMillisMin;
          polls = 0;
        }
      }
    }
    if (wanted == 0 || now - polledAt < gapMillis) {
      return 0;
    }
    polledAt = now;
    if (++polls >= QUICK_POLLS) {
      gapMillis = Math.min(2 * gapMillis, gapMillisMax);
    }
    return wanted;
  }
}
