package dev.mallard.bridge.family.model.price;

/**
 * The gas figures of a chain that depend on its cost of new state, which a hard fork can raise.
 *
 * @param arrivalGas the gas that a payout of the TokenBridge needs on this chain
 * @param failureGas what the delivery of a failed message to this chain costs beyond the Outbox's
 *     own estimate
 * @param receiptGas what the receipt of a failed message from this chain costs beyond that estimate
 */
public record GasNeeds(long arrivalGas, long failureGas, long receiptGas) {
  /** The default arrival gas of every family's TokenBridge, and the least that it accepts. */
  public static final long ARRIVAL_GAS_MIN = 150_000;

  /** The most arrival gas that a TokenBridge accepts. */
  public static final long ARRIVAL_GAS_MAX = 600_000;

  /** The needs of a chain for which the contracts' own figures suffice. */
  public static final GasNeeds DEFAULT = new GasNeeds(ARRIVAL_GAS_MIN, 0, 0);

  /** Returns the gas to add to the {@code messageGas} of the stream from this chain to another. */
  public long extraMessageGas(GasNeeds destination) {
    return receiptGas + destination.failureGas;
  }
}
