package dev.mallard.picsou.internal.c3b.send;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.stake.internal.Backoff;
import java.util.function.Function;

/**
 * Decides when a sender polls the destination for acks that would otherwise go only to collectors
 * ([LOSS-3]). A sender polls when it is due to resend a bundle, and when the oldest unquacked
 * bundle has waited for several loss timeouts. Progress therefore never depends on a collector.
 */
public final class AckPollSchedule {
  /**
   * The number of loss timeouts for which the oldest bundle may stay unquacked before every source
   * replica requests acks directly from the destination.
   */
  private static final int TIMEOUTS_UNTIL_ALL_POLL = 5;

  /**
   * The number of requests for acks that are sent before the interval between them starts to grow.
   * The first requests come quickly, because a bundle counts as missing at a replica only after two
   * of its acks have shown that.
   */
  private static final int POLLS_BEFORE_BACKOFF = 3;

  private final OutboundWindow window;
  private final C3bParameters parameters;
  private final long gapMillisMin;
  private final long gapMillisMax;
  private long polledAt = StepClock.LONG_AGO;
  private long gapMillis;
  private int polls;

  /** Creates a poll schedule for the bundles in flight in {@code window}. */
  public AckPollSchedule(OutboundWindow window, C3bParameters parameters) {
    this.window = window;
    this.parameters = parameters;
    this.gapMillisMin = parameters.announceMillis();
    this.gapMillisMax = Math.max(gapMillisMin, parameters.heartbeatMillis());
    this.gapMillis = gapMillisMin;
  }

  /**
   * Returns the highest sequence number for which this sender should now request acks from the
   * destination, and records the request. Returns 0 if no request is due.
   *
   * @param now the current time in milliseconds, from {@link StepClock#active}
   */
  public long takeIfDue(long now, long timeoutMillis, Function<OutboundBundle, ResendTurn> turns) {
    long wanted = 0;
    long oldest = window.quacked() + 1;
    for (long k = oldest; k <= window.last(); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle == null
          || bundle.isPresumedQueued()
          || now - bundle.certifiedAt() < timeoutMillis) {
        break;
      }
      long lateMillis =
          Math.max(timeoutMillis, bundle.queuedMillis())
              + (TIMEOUTS_UNTIL_ALL_POLL - 1)
                  * ResendTurn.spacingMillis(bundle, timeoutMillis, parameters);
      boolean isLate = now - bundle.certifiedAt() >= lateMillis;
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
    if (++polls >= POLLS_BEFORE_BACKOFF) {
      gapMillis = Backoff.next(gapMillis, gapMillisMax);
    }
    return wanted;
  }
}
