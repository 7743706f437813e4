package dev.mallard.chain.evm;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;

/**
 * Upper bounds on the gas of deliveries, given what a chain charges for new state. {@link
 * DeliveryCost} assumes the costs of {@link StateGas#PRAGUE}. It cannot follow a hard fork that
 * raises them, because all validators use it to split a stream into the same bundles ([OUT-3]).
 * This class adds the gas that the higher costs require.
 */
public record WorstCaseGas(StateGas costs) {
  /**
   * The number of new storage slots that a stream's first delivery fills: one in the Inbox, and two
   * for the receipt that is sent back.
   */
  private static final int FIRST_DELIVERY_SLOTS = 3;

  /**
   * The Inbox's own gas for an entry that fails, apart from its payload and from the one new slot
   * that records the failure.
   */
  private static final long FAILURE_GAS = 25_000;

  /** Returns a gas limit that suffices for a delivery whatever its recipients do. */
  public long gas(Delivery delivery) {
    return DeliveryCost.gas(delivery)
        + extraPerDelivery()
        + delivery.entries().stream().mapToLong(this::extra).sum();
  }

  /** Returns the most gas that an entry adds to a delivery. */
  public long gas(OutboxEntry entry) {
    return DeliveryCost.gas(entry) + extra(entry);
  }

  long extraPerDelivery() {
    return FIRST_DELIVERY_SLOTS * extraPerSlot();
  }

  private long extra(OutboxEntry entry) {
    return TableUpdate.isIn(entry) ? extraPerSet(entry.payload().size()) : extraPerMessage();
  }

  long extraPerMessage() {
    return Math.max(0, FAILURE_GAS + costs.slot() - DeliveryCost.PER_ENTRY);
  }

  /**
   * Returns the gas beyond Prague's costs of storing a validator set of the given size. The Inbox
   * stores the set as a new contract's code, and writes that contract's address to a storage slot.
   */
  long extraPerSet(long bytes) {
    return extraPerSlot()
        + (costs.account() - StateGas.PRAGUE.account())
        + (costs.codeByte() - StateGas.PRAGUE.codeByte()) * bytes;
  }

  private long extraPerSlot() {
    return costs.slot() - StateGas.PRAGUE.slot();
  }
}
