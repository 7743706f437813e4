package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.WorstCaseGas;
import dev.mallard.chain.evm.internal.probe.EvmTrial;
import dev.mallard.chain.evm.internal.rpc.RpcPool;

/**
 * Knows the most gas that a delivery can need, and the most that it may get ([DLV-2]). Both depend
 * on the chain's gas for new state, which is measured only after a sign that it may have risen.
 */
final class DeliveryBounds {
  private final RpcPool pool;
  private final NonceQueue queue;

  /** The highest costs that were measured. Gas that a delivery does not use is not charged. */
  private volatile StateGas costs = StateGas.PRAGUE;

  private volatile boolean isMeasurementDue;

  DeliveryBounds(RpcPool pool, NonceQueue queue) {
    this.pool = pool;
    this.queue = queue;
  }

  /** Returns a gas limit that suffices whatever the recipients do, at the known costs. */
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

  /** Records that a delivery was mined and reverted, perhaps because of a fork. */
  void onReverted() {
    isMeasurementDue = true;
  }

  /** Returns the highest gas limit of a delivery that could be split. It forms no reservoir. */
  long usualMax() throws ChainUnavailableException {
    long configured = queue.gasMax();
    if (isMeasurementDue || (configured > StateGas.EXECUTION_GAS_MAX && !costs.isRepriced())) {
      boolean _ = measureCosts();
    }
    return costs.isRepriced() ? Math.min(configured, StateGas.EXECUTION_GAS_MAX) : configured;
  }

  /**
   * Returns the highest gas limit of a single bundle that needs the given gas: the usual maximum if
   * that suffices, else the most that forms no reservoir, else the chain's limit. A reservoir is
   * the last resort, because recipients can use it beyond their gas limits, at this node's expense.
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
