package dev.mallard.algorand.connect;

import dev.mallard.family.connect.GasCosts;
import dev.mallard.family.connect.MessagePrice;
import java.math.BigInteger;

/** Converts between Algorand's fees and the gas in which messages are priced ([AVM-4]). */
final class AlgorandPrices {
  /**
   * An Outbox's price is in microALGO for a million gas. One such unit is this many wei per gas.
   */
  private static final BigInteger WEI_PER_UNIT = BigInteger.TEN.pow(6);

  /** The Outbox's {@code PRICE_MAX}, in wei per gas. */
  static final BigInteger WEI_PER_GAS_MAX = BigInteger.TEN.pow(12).multiply(WEI_PER_UNIT);

  /** Nodes pay for one transaction for each 10,000 gas. */
  private static final long TRANSACTIONS_PER_MILLION_GAS = 100;

  /** The budget of one transaction's logic signature recovers nine signers. */
  private static final long SIGNER_GAS = 1_200;

  private AlgorandPrices() {}

  /**
   * Returns the costs at a minimum fee in microALGO. The usual price is twice the cost, because the
   * exchange rate drifts, and the validator that delivers shares the fee with the others.
   */
  static GasCosts costs(long minFee) {
    BigInteger least =
        BigInteger.valueOf(minFee * TRANSACTIONS_PER_MILLION_GAS).multiply(WEI_PER_UNIT);
    return new GasCosts(least.shiftLeft(1), least, SIGNER_GAS);
  }

  /** Returns the Outbox's price, rounded up. The argument is at most {@link #WEI_PER_GAS_MAX}. */
  static long price(BigInteger weiPerGas) {
    return Math.ceilDiv(weiPerGas.longValueExact(), WEI_PER_UNIT.longValueExact());
  }

  /**
   * Returns the gas that each message pays for on top of its own. It is permanent, so it covers a
   * certificate of each chain with all places taken by equal validators.
   */
  static long messageGas(int localPlaces, int remotePlaces, GasCosts remote) {
    return MessagePrice.MESSAGE_GAS_MIN
        + signers(localPlaces) * remote.signerGas()
        + signers(remotePlaces) * SIGNER_GAS;
  }

  private static long signers(int validators) {
    return 2L * validators / 3 + 1;
  }
}
