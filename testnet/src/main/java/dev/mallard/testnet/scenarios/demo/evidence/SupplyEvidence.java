package dev.mallard.testnet.scenarios.demo.evidence;

import java.math.BigInteger;

/**
 * The supply of one token over all chains.
 *
 * @param before the circulating supply when the script began
 * @param circulating the amount that users can spend at the end, on all chains together
 * @param locked the amount that the bridge holds in escrow on the origin chain at the end
 * @param wrapped the supply of the wrapped token at the end
 */
public record SupplyEvidence(
    String token,
    BigInteger before,
    BigInteger circulating,
    BigInteger locked,
    BigInteger wrapped) {

  /**
   * Returns whether the circulating supply is unchanged and the locked amount exactly backs the
   * wrapped supply.
   */
  public boolean isConserved() {
    return before.equals(circulating) && locked.equals(wrapped);
  }
}
