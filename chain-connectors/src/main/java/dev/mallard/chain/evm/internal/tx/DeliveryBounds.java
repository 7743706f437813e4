package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.WorstCaseGas;
import dev.mallard.chain.evm.internal.probe.EvmTrial;
import dev.mallard.chain.evm.internal.rpc.RpcPool;

/**
 * Computes the most gas that a delivery can need, and the highest gas limit that it may be given
 * ([DLV-2]). These bounds depend on what the chain charges for new state, which is measured only
 * after a sign that it may have risen.
 */
final class DeliveryBounds {
  private final RpcPool pool;
  private final NonceQueue queue;

  /**
   * The highest gas costs of new state that were measured so far. They are never lowered, because
   * gas that a delivery does not use is not charged.
   */
  private volatile StateGas costs = StateGas.PRAGUE;

  private volatile boolean isMeasurementDue;

  DeliveryBounds(RpcPool pool, NonceQueue queue) {
    this.pool = pool;
    this.queue = queue;
  }

  /**
   * Returns a gas limit that suffices for the delivery whatever its recipients do, at the gas costs
   * that were measured so far.
   */
  long worstCase(Delivery delivery) {
    return new WorstCaseGas(costs).gas(delivery);
  }

  /** Measures the chain's gas for new state, and returns whether it has risen. */
  boolean measureCosts() throws ChainUnavailableException {
    StateGas known = costs;
    StateGas measured = pool.read("the gas of new state", EvmTrial::stateGas).max(known);
    costs = measured;
    isMeasurementDue = false;
    return !measured.equals(known);
  }

  /**
   * Records that a delivery was mined and reverted. A hard fork may have raised the gas for new
   * state, so that gas will be measured again.
   */
  void onReverted() {
    isMeasurementDue = true;
  }

  /**
   * Returns the highest gas limit of a delivery that could be split into smaller ones. On a chain
   * with raised costs for new state, it is at most {@link StateGas#EXECUTION_GAS_MAX}, because any
   * excess would form a reservoir of gas that all recipients can use.
   */
  long usualMax() throws ChainUnavailableException {
    long configured = queue.gasMax();
    if (isMeasurementDue || (configured > StateGas.EXECUTION_GAS_MAX && !costs.isRepriced())) {
      boolean _ = measureCosts();
    }
    return costs.isRepriced() ? Math.min(configured, StateGas.EXECUTION_GAS_MAX) : configured;
  }

  /**
   * Returns the highest gas limit for a delivery of a single bundle that needs the given gas. That
   * is {@link #usualMax} if it suffices, else {@link StateGas#EXECUTION_GAS_MAX} if that suffices
   * and the chain allows it, else the chain's limit. Gas above {@code EXECUTION_GAS_MAX} is the
   * last resort, because it forms a reservoir that recipients can use beyond their own gas limits,
   * at this node's expense.
   */
  long maxFor(long needed) throws ChainUnavailableException {
    long usual = usualMax();
    if (needed <= usual) {
      return usual;
    }
    long chainMax = queue.chainGasMax();
    return needed <= StateGas.EXECUTION_GAS_MAX
        ? Math.min(chainMax, StateGas.EXECUTION_GAS_MAX)
        : chainMax;
  }
}
