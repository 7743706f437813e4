package dev.mallard.operations.family.model.price;

import java.math.BigInteger;

/**
 * The range of prices that the Outbox allows around a centre price. This class mirrors the
 * arithmetic of {@code Prices.sol}, which bounds both the wei per gas and the fee of an empty
 * message, and of {@code prices.py}, which counts in a larger unit.
 */
public record PriceRange(Price centre, PriceRules rules) {
  /**
   * The largest factor by which a price may differ from the centre, the Outbox's {@code
   * PRICE_TIMES_MAX}.
   */
  private static final BigInteger TIMES_MAX = BigInteger.TEN;

  /** Creates the range of an EVM Outbox. */
  public PriceRange(Price centre) {
    this(centre, PriceRules.EVM);
  }

  /** An interval of wei that includes both ends. */
  public record Interval(BigInteger min, BigInteger max) {
    boolean contains(BigInteger value) {
      return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    }

    /**
     * Returns the part of this interval that one price change can reach from {@code present}. A
     * change may at most halve or double the value, except that it may always raise it to {@code
     * small}.
     */
    private Interval around(BigInteger present, BigInteger small) {
      BigInteger lowest = min.max(present.shiftRight(1));
      BigInteger highest = max.min(present.shiftLeft(1).max(small));
      return new Interval(lowest, highest);
    }
  }

  /** Returns the allowed interval of the wei per gas. */
  public Interval weiPerGas() {
    return range(centre.weiPerGas(), rules.small());
  }

  private Interval messageWei() {
    return range(centre.messageWei(), smallMessageWei());
  }

  private BigInteger smallMessageWei() {
    return rules.small().multiply(BigInteger.valueOf(centre.messageGas()));
  }

  private Interval range(BigInteger centre, BigInteger small) {
    return new Interval(
        rules.roundDown(centre.divide(TIMES_MAX)), centre.multiply(TIMES_MAX).max(small));
  }

  /** Returns whether a price can be set without a move of the range. */
  public boolean contains(Price price) {
    return weiPerGas().contains(price.weiPerGas())
        && (rules.isMessageGasFixed() || messageWei().contains(price.messageWei()));
  }

  /**
   * Returns the range that results when the Outbox moves the centre towards the current price. One
   * move at most halves or doubles the centre's wei per gas, except that a very low centre may rise
   * to a fifth of {@link PriceRules#small}.
   */
  PriceRange movedTowards(Price present) {
    BigInteger old = centre.weiPerGas();
    BigInteger highest = old.max(rules.small().divide(TIMES_MAX)).shiftLeft(1);
    BigInteger moved = present.weiPerGas().max(rules.roundDown(old.shiftRight(1))).min(highest);
    return new PriceRange(new Price(moved, centre.messageGas()), rules);
  }

  /**
   * Returns the price closest to the wanted price that one change can reach, or the current price
   * if no change is allowed. Neither {@code weiPerGas} nor {@code messageGas} moves away from its
   * wanted value.
   */
  public Price step(Price present, Price wanted) {
    Interval perGas = weiPerGas().around(present.weiPerGas(), rules.small());
    if (rules.isMessageGasFixed()) {
      BigInteger lowest = rules.roundDown(perGas.min());
      return new Price(wanted.weiPerGas().max(lowest).min(perGas.max()), present.messageGas());
    }
    Interval perMessage = messageWei().around(present.messageWei(), smallMessageWei());
    BigInteger gasMin = BigInteger.valueOf(Math.min(present.messageGas(), wanted.messageGas()));
    BigInteger gasMax = BigInteger.valueOf(Math.max(present.messageGas(), wanted.messageGas()));
    BigInteger wei =
        wanted
            .weiPerGas()
            .max(perGas.min().max(divideUp(perMessage.min(), gasMax)))
            .min(perGas.max().min(perMessage.max().divide(gasMin)));
    BigInteger gas = BigInteger.valueOf(wanted.messageGas());
    if (wei.signum() > 0) {
      gas = gas.max(divideUp(perMessage.min(), wei)).min(perMessage.max().divide(wei));
    }
    Price next = new Price(wei, gas.max(gasMin).min(gasMax).longValueExact());
    Interval onTheWay =
        new Interval(
            present.weiPerGas().min(wanted.weiPerGas()),
            present.weiPerGas().max(wanted.weiPerGas()));
    return onTheWay.contains(wei) && perGas.contains(wei) && perMessage.contains(next.messageWei())
        ? next
        : present;
  }

  private static BigInteger divideUp(BigInteger dividend, BigInteger divisor) {
    return dividend.add(divisor).subtract(BigInteger.ONE).divide(divisor);
  }
}
