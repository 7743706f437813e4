package dev.mallard.operations.family.model.price;

import java.math.BigInteger;

/**
 * The constants by which the Outboxes of the families differ. All are in wei per gas.
 *
 * @param unit the smallest difference between two prices
 * @param small the Outbox's {@code PRICE_SMALL}, to which a price may rise in one step, however low
 *     it was
 * @param isMessageGasFixed whether a stream keeps the {@code messageGas} with which it was opened
 */
public record PriceRules(
    BigInteger unit, BigInteger small, BigInteger max, boolean isMessageGasFixed) {
  /** The rules of {@code Prices.sol}. */
  public static final PriceRules EVM =
      new PriceRules(BigInteger.ONE, BigInteger.TEN.pow(9), Price.WEI_PER_GAS_MAX, false);

  /** Returns the lowest multiple of the unit that is not below the given price. */
  public BigInteger roundUp(BigInteger wei) {
    return roundDown(wei.add(unit).subtract(BigInteger.ONE));
  }

  BigInteger roundDown(BigInteger wei) {
    return wei.subtract(wei.mod(unit));
  }
}
