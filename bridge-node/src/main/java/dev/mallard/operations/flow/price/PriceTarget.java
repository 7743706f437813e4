package dev.mallard.operations.flow.price;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceBounds;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/** The rules for a message price that is derived from gas prices, and so set without review. */
public final class PriceTarget {
  /** The period whose median gas price counts, so that a spike does not set a day's price. */
  public static final Duration GAS_PERIOD = Duration.ofHours(6);

  /**
   * A price is lowered only if it would fall by more than one part in this many. It can change only
   * once a day, so a smaller fall is not worth the change.
   */
  private static final BigInteger FALL_DIVISOR = BigInteger.TEN;

  private PriceTarget() {}

  /**
   * Returns a chain's median gas price over {@link #GAS_PERIOD}, or the present price if the chain
   * is younger than that.
   */
  public static BigInteger gasPrice(Deployment chain) throws IOException {
    Optional<BigInteger> median = chain.inbox().medianGasPrice(GAS_PERIOD);
    return median.isPresent() ? median.get() : chain.inbox().gasPrice();
  }

  /**
   * Returns whether a chain knows that either side of its connection with another has announced the
   * replacement of a validator set.
   */
  public static boolean isUnderNotice(Deployment chain, RsmId remote) throws IOException {
    if (!chain.inbox().stream(remote).isConnected()) {
      return false;
    }
    SetTrust trust = chain.inbox().trust(remote);
    return trust.isAnnounced() || trust.notice().isOnlyRemote();
  }

  /**
   * Plans the steps towards a message price that was derived from gas prices. They never move the
   * Outbox's range of allowed prices, so the schedule may end short of the target. Moving that
   * range would raise a warning for token holders, and would restart the waiting period of an
   * announced replacement of a validator set.
   */
  public static PriceChange plan(StreamPrice stream, Price target) {
    Price present = stream.price();
    BigInteger fall = present.weiPerGas().subtract(target.weiPerGas());
    boolean isSmallFall =
        fall.signum() > 0 && fall.multiply(FALL_DIVISOR).compareTo(present.weiPerGas()) <= 0;
    Price wanted = isSmallFall ? new Price(present.weiPerGas(), target.messageGas()) : target;
    PriceTerms terms = stream.terms();
    PriceBounds fixed =
        new PriceBounds(terms.bounds().range(), terms.bounds().setAt(), Optional.empty());
    Price reached =
        PriceSchedule.plan(present, fixed, terms.stage(), wanted, terms.now()).reached();
    return new PriceChange(
        stream, PriceSchedule.plan(present, fixed, terms.stage(), reached, terms.now()), false);
  }
}
