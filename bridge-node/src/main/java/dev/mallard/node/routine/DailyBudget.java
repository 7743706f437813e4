package dev.mallard.node.routine;

import dev.mallard.chain.RoutineWork;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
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

  /**
   * Returns this budget with only a percentage of its limit, for less urgent work. Both count the
   * same spending, so the rest of the limit remains for urgent work.
   */
  DailyBudget percent(int percent) {
    return new DailyBudget(records, kind, percentOf(limit, percent), chainTime);
  }

  BigInteger spent(RoutineRecords.State state) {
    return state.sum(kind, DAY);
  }

  /**
   * Returns the budget for releasing a payout of the TokenBridge, or of a token route if {@code
   * isRoute}. The TokenBridge and the routes may each spend {@code percent} of what the other has
   * left of the limit. Routes therefore cannot use up a part that is meant for the TokenBridge.
   */
  RoutineWork.Budget share(int percent, boolean isRoute) {
    String routes = kind + "-routes";
    List<String> series = isRoute ? List.of(kind, routes) : List.of(kind);
    return new RoutineWork.Budget() {
      @Override
      public boolean tryReserve(BigInteger cost) {
        return tryCharge(
            series,
            cost,
            state -> {
              BigInteger byRoutes = state.sum(routes, DAY).min(spent(state));
              BigInteger own = isRoute ? byRoutes : spent(state).subtract(byRoutes);
              BigInteger left = limit.subtract(spent(state).subtract(own));
              return own.add(cost).compareTo(percentOf(left, percent)) <= 0;
            });
      }

      @Override
      public void refund(BigInteger unspent) {
        uncharge(series, unspent);
      }
    };
  }

  private static BigInteger percentOf(BigInteger amount, int percent) {
    return amount.multiply(BigInteger.valueOf(percent)).divide(BigInteger.valueOf(100));
  }

  @Override
  public boolean tryReserve(BigInteger cost) {
    return tryCharge(List.of(kind), cost, state -> spent(state).add(cost).compareTo(limit) <= 0);
  }

  private boolean tryCharge(
      List<String> series, BigInteger cost, Predicate<RoutineRecords.State> isCovered) {
    AtomicBoolean fits = new AtomicBoolean();
    try {
      records.update(
          chainTime.instant(),
          state -> {
            fits.set(state.sum(RoutineRecords.DAMAGE, DAY).signum() == 0 && isCovered.test(state));
            series.forEach(name -> state.add(name, fits.get() ? cost : BigInteger.ZERO));
          });
      return fits.get();
    } catch (IOException unwritable) {
      LOG.warn("routine work waits until the data folder is writable: {}", unwritable.toString());
      return false;
    }
  }

  @Override
  public void refund(BigInteger unspent) {
    uncharge(List.of(kind), unspent);
  }

  private void uncharge(List<String> series, BigInteger unspent) {
    try {
      records.update(
          chainTime.instant(), state -> series.forEach(name -> state.subtract(name, unspent)));
    } catch (IOException unwritable) {
      LOG.debug("an unspent amount stays charged: {}", unwritable.toString());
    }
  }
}
