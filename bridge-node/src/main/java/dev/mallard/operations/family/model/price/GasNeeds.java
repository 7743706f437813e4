package dev.mallard.operations.family.model.price;

import dev.mallard.operations.family.model.transfer.Carrier;
import java.util.Map;

/**
 * The gas figures of a chain that depend on what it charges for creating new state, such as a
 * storage slot. A hard fork can raise that charge.
 *
 * @param raisedArrivalGas the gas that a payout needs on this chain, for each kind of sending
 *     contract whose default is less
 * @param failureGas what the delivery of a failed message to this chain costs beyond the Outbox's
 *     own estimate
 * @param receiptGas what the receipt of a failed message from this chain costs beyond that estimate
 */
public record GasNeeds(Map<Carrier.Kind, Long> raisedArrivalGas, long failureGas, long receiptGas) {
  /** The gas figures of a chain on which the contracts' default gas and own estimates suffice. */
  public static final GasNeeds DEFAULT = new GasNeeds(Map.of(), 0, 0);

  /**
   * Returns the gas that a payout needs on this chain, if the given kind of contract has sent it.
   */
  public long arrivalGas(Carrier.Kind carrier) {
    return raisedArrivalGas.getOrDefault(carrier, carrier.gasMin());
  }

  /** Returns the gas to add to the {@code messageGas} of the stream from this chain to another. */
  public long extraMessageGas(GasNeeds destination) {
    return receiptGas + destination.failureGas;
  }
}
