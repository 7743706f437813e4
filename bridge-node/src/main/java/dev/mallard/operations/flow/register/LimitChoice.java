package dev.mallard.operations.flow.register;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenRules;
import dev.mallard.text.Plural;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The rate limit that a user has chosen for a token.
 *
 * @param capacity the capacity in the token's smallest unit on its origin chain; zero for no limit,
 *     and empty if the user has given none
 * @param refill the time in which an exhausted capacity refills
 * @param accepts tells by its code whether the user accepts a risk
 */
public record LimitChoice(
    Optional<BigInteger> capacity, Duration refill, Predicate<String> accepts) {
  /** The number of bits in which the TokenBridge stores a capacity or a rate. */
  public static final int BITS_MAX = TokenRules.EVM.limitBits();

  private static final String FAST_REFILL = "fast-refill";
  private static final long MINUTE_SECONDS = 60;
  private static final long HOUR_SECONDS = 3_600;

  /** Returns whether the user has chosen no limit. */
  public boolean isNone() {
    return capacity.filter(units -> units.signum() == 0).isPresent();
  }

  /**
   * Returns the limit with a capacity of {@code units}. Its rate is rounded down, but not to zero,
   * which the contracts reject.
   *
   * @param subject names the limit in a refusal
   * @throws Refusal if the capacity is zero, or would refill sooner than the user accepts
   */
  public Rate rate(BigInteger units, int decimals, String subject) throws Refusal {
    if (isNone()) {
      return Rate.NONE;
    }
    if (units.signum() == 0) {
      throw new Refusal(
          subject + " is below its smallest amount, " + Amounts.format(BigInteger.ONE, decimals));
    }
    if (units.compareTo(BigInteger.valueOf(refill.toSeconds())) < 0 && !accepts.test(FAST_REFILL)) {
      throw new Refusal(
          (subject + " would refill in " + time(units.longValueExact()) + " instead of ")
              + (time(refill.toSeconds()) + ", because no limit refills by less than ")
              + (Amounts.format(BigInteger.ONE, decimals)
                  + " a second. Forgers could take that much")
              + (" until a pause. To set it, add --accept " + FAST_REFILL));
    }
    return new Rate(units, perSecond(units));
  }

  private BigInteger perSecond(BigInteger units) {
    return units.divide(BigInteger.valueOf(refill.toSeconds())).max(BigInteger.ONE);
  }

  /**
   * Describes a limit with a capacity of {@code units}, as in "5 T at once, refilled in 24 hours".
   * The time shown can differ from the chosen refill time, because {@link #perSecond} rounds the
   * rate.
   */
  public String describe(Function<BigInteger, String> format, BigInteger units) {
    long seconds = units.divide(perSecond(units)).longValueExact();
    return format.apply(units) + " at once, refilled in " + time(seconds);
  }

  private static String time(long seconds) {
    if (seconds < MINUTE_SECONDS) {
      return count(seconds, 1, "second");
    }
    return seconds < HOUR_SECONDS
        ? count(seconds, MINUTE_SECONDS, "minute")
        : count(seconds, HOUR_SECONDS, "hour");
  }

  private static String count(long seconds, long unitSeconds, String unit) {
    long count = (seconds + unitSeconds / 2) / unitSeconds;
    return (seconds % unitSeconds == 0 ? "" : "about ") + Plural.of(count, unit);
  }
}
