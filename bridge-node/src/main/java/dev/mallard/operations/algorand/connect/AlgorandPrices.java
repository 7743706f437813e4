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

  /** The step and the bounds of a message price, as the Outbox's {@code prices.py} defines them. */
  public static final PriceRules RULES =
      new PriceRules(WEI_PER_UNIT, weiPerGas(100_000), WEI_PER_GAS_MAX, true);

  /**
   * The conversion from gas to Algorand transactions: nodes pay for one transaction for each 10,000
   * gas of a message's limit.
   */
  public static final long TRANSACTIONS_PER_MILLION_GAS = 100;

  /**
   * The gas for verifying one signature of a certificate. One transaction counts as 10,000 gas, and
   * adds enough logic signature budget to recover nine signers.
   */
  private static final long SIGNER_GAS = 1_200;

  private AlgorandPrices() {}

  /**
   * Returns the gas prices of deliveries on Algorand, given its minimum fee in microALGO. The usual
   * price is twice the bare cost, because the exchange rate drifts, and the validator that delivers
   * shares the fee with the others.
   */
  public static GasCosts costs(long minFee) {
    BigInteger least = weiPerGas(minFee * TRANSACTIONS_PER_MILLION_GAS);
    return new GasCosts(least.shiftLeft(1), least, SIGNER_GAS);
  }

  /** Converts an Outbox's price, in microALGO for a million gas, to wei per gas. */
  public static BigInteger weiPerGas(long price) {
    return BigInteger.valueOf(price).multiply(WEI_PER_UNIT);
  }

  /**
   * Converts wei per gas to an Outbox's price, in microALGO for a million gas, rounded up. The
   * argument is at most {@link #WEI_PER_GAS_MAX}.
   */
  public static long price(BigInteger weiPerGas) {
    return Math.ceilDiv(weiPerGas.longValueExact(), WEI_PER_UNIT.longValueExact());
  }

  /**
   * Returns the gas that each message pays for on top of its own gas limit. That amount can never
   * be changed, so it covers verifying one certificate of each chain even if both validator sets
   * are full and all stakes are equal.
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
