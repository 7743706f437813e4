package dev.mallard.node.routine;

import dev.mallard.chain.RoutineWork;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The most that one kind of work may spend in any 24 hours.
 *
 * @param kind the name under which the spending is recorded and shown
 * @param limit in units of 10^-18 native tokens
 */
record DailyBudget(RoutineRecords records, String kind, BigInteger limit, InstantSource chainTime)
    implements RoutineWork.Budget {
  static final Duration DAY = Duration.ofDays(1);

  private static final Logger LOG = LoggerFactory.getLogger(DailyBudget.class);

  boolean isOn() {
    return limit.signum() > 0;
  }

  /** Returns the budget for less urgent work of this kind, which leaves the rest for other work. */
  DailyBudget percent(int percent) {
    BigInteger part = limit.multiply(BigInteger.valueOf(percent)).divide(BigInteger.valueOf(100));
    return new DailyBudget(records, kind, part, chainTime);
  }

  BigInteger spent(RoutineRecords.State state) {
    return state.sum(kind, DAY);
  }

  @Override
  public boolean tryReserve(BigInteger cost) {
    AtomicBoolean fits = new AtomicBoolean();
    try {
      records.update(
          chainTime.instant(),
          state -> {
            fits.set(
                state.sum(RoutineRecords.DAMAGE, DAY).signum() == 0
                    && spent(state).add(cost).compareTo(limit) <= 0);
            state.add(kind, fits.get() ? cost : BigInteger.ZERO);
          });
      return fits.get();
    } catch (IOException unwritable) {
      LOG.warn("routine work waits until the data folder is writable: {}", unwritable.toString());
      return false;
    }
  }

  @Override
  public void refund(BigInteger unspent) {
    try {
      records.update(chainTime.instant(), state -> state.subtract(kind, unspent));
    } catch (IOException unwritable) {
      LOG.debug("an unspent amount stays charged: {}", unwritable.toString());
    }
  }
}
