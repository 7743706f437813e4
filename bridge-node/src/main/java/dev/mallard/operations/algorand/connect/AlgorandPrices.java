package dev.mallard.operations.algorand.connect;

import dev.mallard.operations.family.model.price.GasCosts;
import dev.mallard.operations.family.model.price.PriceRules;
import dev.mallard.operations.flow.connect.MessagePrice;
import java.math.BigInteger;

/** Converts between Algorand's fees and the gas in which messages are priced ([AVM-4]). */
public final class AlgorandPrices {
  /**
   * An Outbox's price is in microALGO for a million gas. One such unit is this many wei per gas.
   */
  private static final BigInteger WEI_PER_UNIT = BigInteger.TEN.pow(6);

  /** The Outbox's {@code PRICE_MAX}, in wei per gas. */
  static final BigInteger WEI_PER_GAS_MAX = BigInteger.TEN.pow(12).multiply(WEI_PER_UNIT);

  /** The rules of {@code prices.py}. */
  public static final PriceRules RULES =
      new PriceRules(WEI_PER_UNIT, weiPerGas(100_000), WEI_PER_GAS_MAX, true);

  /** Nodes pay for one transaction for each 10,000 gas. */
  public static final long TRANSACTIONS_PER_MILLION_GAS = 100;

  /** The budget of one transaction's logic signature recovers nine signers. */
  private static final long SIGNER_GAS = 1_200;

  private AlgorandPrices() {}

  /**
   * Returns the costs at a minimum fee in microALGO. The usual price is twice the cost, because the
   * exchange rate drifts, and the validator that delivers shares the fee with the others.
   */
  public static GasCosts costs(long minFee) {
    BigInteger least = weiPerGas(minFee * TRANSACTIONS_PER_MILLION_GAS);
    return new GasCosts(least.shiftLeft(1), least, SIGNER_GAS);
  }

  /** Converts an Outbox's price. */
  public static BigInteger weiPerGas(long price) {
    return BigInteger.valueOf(price).multiply(WEI_PER_UNIT);
  }

  /** Returns the Outbox's price, rounded up. The argument is at most {@link #WEI_PER_GAS_MAX}. */
  public static long price(BigInteger weiPerGas) {
    return Math.ceilDiv(weiPerGas.longValueExact(), WEI_PER_UNIT.longValueExact());
  }

  /**
   * Returns the gas that each message pays for on top of its own. It is permanent, so it covers a
   * certificate of each chain with all places taken by equal validators.
   */
  public static long messageGas(int localPlaces, int remotePlaces, GasCosts remote) {
    return MessagePrice.MESSAGE_GAS_MIN
        + signers(localPlaces) * remote.signerGas()
        + signers(remotePlaces) * SIGNER_GAS;
  }

  private static long signers(int validators) {
    return 2L * validators / 3 + 1;
  }
}
