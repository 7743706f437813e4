package dev.mallard.bridge.flow.register;

import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.token.Rate;
import dev.mallard.bridge.family.model.token.TokenRules;
import dev.mallard.config.input.Amounts;
import dev.mallard.text.Plural;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rate limit that a user has chosen for a token.
 *
 * @param capacity the capacity in the token's smallest unit on its origin chain; zero for no limit,
 *     and empty if the user has given none
 * @param refill the time in which an exhausted capacity refills
 */
public record LimitChoice(Optional<BigInteger> capacity, Duration refill) {
  /** The number of bits in which the TokenBridge stores a capacity or a rate. */
  public static final int BITS_MAX = TokenRules.EVM.limitBits();

  private static final long MINUTE_SECONDS = 60;
  private static final long HOUR_SECONDS = 3_600;

  /** Returns whether the user has chosen no limit. */
  public boolean isNone() {
    return capacity.filter(units -> units.signum() == 0).isPresent();
  }

  /**
   * Returns the limit with a capacity of {@code units}. Its rate is rounded down.
   *
   * @param subject names the limit in a refusal
   * @throws Refusal if the rate would be zero, which the contracts reject
   */
  public Rate rate(BigInteger units, int decimals, String subject) throws Refusal {
    if (!isNone() && perSecond(units).signum() == 0) {
      throw new Refusal(
          (subject
                  + " is below "
                  + Amounts.format(BigInteger.valueOf(refill.toSeconds()), decimals))
              + (", the least that can take " + time(refill.toSeconds()) + " to refill, because a")
              + " limit refills by at least one smallest unit a second. The smallest limit is "
              + Amounts.format(BigInteger.valueOf(HOUR_SECONDS), decimals)
              + " with --limit-refill-hours 1");
    }
    return new Rate(units, perSecond(units));
  }

  private BigInteger perSecond(BigInteger units) {
    return units.divide(BigInteger.valueOf(refill.toSeconds()));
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
