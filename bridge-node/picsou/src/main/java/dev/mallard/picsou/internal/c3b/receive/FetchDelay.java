package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.StepClock;

/**
 * Decides how long a replica waits for the broadcast of a quacked bundle before it fetches the
 * bundle ([FLOW-4]). The fastest replicas form a quack, so under load the copies for the others may
 * still be queued, and a fetch would duplicate them. The delay doubles when a broadcast arrives
 * late, up to the initial loss timeout, and halves after a long time without one.
 */
public final class FetchDelay {
  private final C3bParameters parameters;
  private long millis;
  private long changedAt = StepClock.LONG_AGO;

  public FetchDelay(C3bParameters parameters) {
    this.parameters = parameters;
    this.millis = parameters.announceMillis();
  }

  /** Records that a first transmission or its broadcast arrived after the delay had passed. */
  public void onLateArrival(long now) {
    change(2 * millis, now);
  }

  /** Returns the current delay. */
  public long millis(long now) {
    if (now - changedAt >= parameters.lossTimeoutMillisMax()) {
      change(millis / 2, now);
    }
    return millis;
  }

  private void change(long wanted, long now) {
    millis =
        Math.max(
            parameters.announceMillis(), Math.min(wanted, parameters.lossTimeoutMillisInitial()));
    changedAt = now;
  }
}
