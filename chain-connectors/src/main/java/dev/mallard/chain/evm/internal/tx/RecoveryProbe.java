package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Submission;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import dev.mallard.stake.BridgeAddress;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Finds out whether the fault behind a failed submission has ended, by repeating the step that
 * failed. No cheaper request is conclusive, because a pool may refuse a transaction for its nonce,
 * size, recipient or fee. Not thread-safe.
 */
final class RecoveryProbe {
  /**
   * The most by which {@link #isAcceptedWithMoreGas} multiplies a refused delivery's gas limit. It
   * covers a repricing such as EIP-7623, which made call data up to 2.5 times as expensive.
   */
  private static final int GAS_FACTOR = 3;

  private final RpcPool pool;
  private final NonceQueue queue;
  private final DeliveryBounds bounds;
  private final BridgeAddress payer;
  private volatile Optional<RpcPool.Reading<DeliverySimulation.Verdict>> simulation =
      Optional.empty();
  private volatile Optional<Refused> refused = Optional.empty();

  /**
   * The highest gas limit that {@link #simulation} considers. A higher result is not an estimate,
   * and only means that the simulation ran out of gas.
   */
  private volatile long simulationGasMax;

  /** Whether {@link #simulation} is that of the refused delivery, and not of a later one. */
  private volatile boolean isRefusedSimulated;

  /** The gas limit that {@link #isAcceptedWithMoreGas} has tried last, or 0. */
  private volatile long raisedGas;

  /**
   * The gas needs of the most recent deliveries that a pool has accepted, keyed by the index of
   * each delivery's first entry.
   */
  private final NavigableMap<Long, Size> accepted = new ConcurrentSkipListMap<>();

  private record Size(long gasMin, boolean isSplittable) {}

  /**
   * The last delivery that was broadcast and not accepted.
   *
   * @param gasMin the gas that the simulation found necessary, without the safety margin
   * @param isSplittable whether a delivery of fewer bundles can take its place
   */
  private record Refused(DeliveryCall call, long nonce, long gasMin, boolean isSplittable) {
    Refused withoutMargin() {
      return new Refused(call.withGasAtMost(gasMin), nonce, gasMin, isSplittable);
    }

    /** Returns this delivery with more gas, if its simulation now needs more. */
    Refused needing(long gas) {
      long limit = Math.max(call.gas(), GasLimitPolicy.withMargin(gas));
      return gas > gasMin ? new Refused(call.withGas(limit), nonce, gas, isSplittable) : this;
    }
  }

  RecoveryProbe(RpcPool pool, NonceQueue queue, DeliveryBounds bounds, BridgeAddress payer) {
    this.bounds = bounds;
    this.pool = pool;
    this.queue = queue;
    this.payer = payer;
  }

  /**
   * Returns a copy that remembers the same simulation and refused delivery. This method may be
   * called from any thread.
   */
  RecoveryProbe copy() {
    RecoveryProbe copy = new RecoveryProbe(pool, queue, bounds, payer);
    copy.simulation = simulation;
    copy.simulationGasMax = simulationGasMax;
    copy.refused = refused;
    copy.raisedGas = raisedGas;
    copy.isRefusedSimulated = isRefusedSimulated;
    copy.accepted.putAll(accepted);
    return copy;
  }

  /** Remembers the latest simulation, so that {@link #run} can repeat it. */
  void onSimulating(RpcPool.Reading<DeliverySimulation.Verdict> reading, long gasMax) {
    simulation = Optional.of(reading);
    simulationGasMax = gasMax;
    isRefusedSimulated = false;
  }

  /**
   * Sends a delivery through the nonce queue. If it is broadcast but not accepted, it is kept so
   * that {@link #run} can broadcast it again.
   */
  NonceQueue.Attempt send(DeliveryCall call, long gasMin, boolean isSplittable)
      throws ChainUnavailableException {
    NonceQueue.Attempt attempt =
        queue.send(
            call,
            nonce -> {
              refused = Optional.of(new Refused(call, nonce, gasMin, isSplittable));
              isRefusedSimulated = true;
              raisedGas = 0;
            });
    if (attempt.submission().filter(Submission.Sent.class::isInstance).isPresent()) {
      refused = Optional.empty();
      accepted.tailMap(call.firstIndex()).clear();
      accepted.put(call.firstIndex(), new Size(gasMin, isSplittable));
      if (accepted.size() > NonceQueue.UNMINED_MAX) {
        accepted.pollFirstEntry();
      }
    }
    return attempt;
  }

  /**
   * Remembers a stalled delivery that the nonce queue has given up, so that {@link #run} can
   * broadcast it again. Nothing else would test whether the reported sending problem has ended,
   * because other validators may make all further deliveries.
   */
  void onGivenUp(DeliveryCall call, long nonce) {
    Size size = accepted.get(call.firstIndex());
    if (refused.isEmpty() && size != null) {
      isRefusedSimulated = false;
      refused = Optional.of(new Refused(call, nonce, size.gasMin(), size.isSplittable()));
    }
    queue.health().onGivenUp();
  }

  boolean hasRefusedDelivery() {
    return refused.isPresent();
  }

  /**
   * Tests whether deliveries can be submitted again: repeats the last simulation, and rebroadcasts
   * the last refused delivery, if there is one and its nonce is still free, with the gas that it
   * needs now. If another validator has made that delivery meanwhile, the rebroadcast transaction
   * reverts, so a recovery wastes at most one transaction's fee.
   *
   * @throws ChainUnavailableException with the current reason, if a step still fails
   */
  void run() throws ChainUnavailableException {
    OptionalLong needed = simulate();
    if (refused.isEmpty()) {
      AccountState _ = AccountState.read(pool, payer);
      return;
    }
    Refused last = refused.get().needing(needed.orElse(0));
    refused = Optional.of(last);
    long gasMax = last.isSplittable() ? bounds.usualMax() : bounds.maxFor(last.gasMin());
    Optional<TransactionSender.Broadcast> refusal =
        queue
            .offerAgain(last.call().withGasAtMost(gasMax), last.nonce())
            .filter(sent -> blocksNextDelivery(sent.verdict(), last, needed.isPresent()));
    boolean mayLackGas =
        needed.isEmpty() && refusal.filter(it -> it.verdict() == SendVerdict.UNKNOWN).isPresent();
    if (mayLackGas && isAcceptedWithMoreGas(last)) {
      refusal = Optional.empty();
    }
    if (refusal.isPresent()) {
      queue.health().onBroadcast(refusal.get());
      if (refusal.get().verdict().isTooLarge()) {
        refused = Optional.of(last.withoutMargin());
      }
      throw new ChainUnavailableException(
          "the chain rejects the transaction: " + refusal.get().refusal());
    }
    refused = Optional.empty();
    raisedGas = 0;
    queue.health().onAccepted();
  }

  /**
   * Broadcasts a refused delivery again with a higher gas limit, and returns whether a pool accepts
   * it. This is for a delivery whose gas cannot be simulated again. An unrecognized error may then
   * mean that the chain demands more gas, which the next delivery would get from its own estimate.
   * Each call adds only a quarter, because some chains charge for unused gas.
   */
  private boolean isAcceptedWithMoreGas(Refused delivery) throws ChainUnavailableException {
    long gas = delivery.call().gas();
    long next = Math.max(gas, raisedGas) * 5 / 4;
    long most = Math.min(bounds.usualMax(), GAS_FACTOR * gas);
    raisedGas = next < most ? next : 0;
    return most > gas
        && queue
            .offerAgain(delivery.call().withGas(Math.min(next, most)), delivery.nonce())
            .filter(sent -> sent.verdict() == SendVerdict.ACCEPTED)
            .isPresent();
  }

  /**
   * Repeats the last simulation, and returns the gas that the refused delivery needs now. That is
   * unknown once another validator has made the delivery, and if the simulation runs out of gas.
   */
  private OptionalLong simulate() throws ChainUnavailableException {
    if (simulation.isEmpty()) {
      return OptionalLong.empty();
    }
    RpcPool.Reading<DeliverySimulation.Verdict> reading = simulation.get();
    DeliverySimulation.Verdict verdict =
        pool.tip().readFresh(() -> pool.read("the result of a delivery simulation", reading));
    return isRefusedSimulated && verdict.refusal().isEmpty() && verdict.gas() <= simulationGasMax
        ? OptionalLong.of(verdict.gas())
        : OptionalLong.empty();
  }

  /**
   * Returns whether a pool's response to the rebroadcast delivery means that the next delivery
   * would fail too, even with fewer bundles.
   *
   * @param isGasCurrent whether the offered gas limit follows a new simulation
   */
  private static boolean blocksNextDelivery(
      SendVerdict verdict, Refused delivery, boolean isGasCurrent) {
    return switch (verdict) {
      case ACCEPTED -> false;
      case TOO_LARGE, OVER_FEE_CAP, CANNOT_PAY -> !delivery.isSplittable();
      case GAS_TOO_LOW -> isGasCurrent;
      case NONCE_USED, OUTBID, UNDERPRICED, WRONG_TYPE, UNKNOWN -> true;
    };
  }
}
