package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.DeliveryBudget;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.internal.probe.EvmTrial;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits one stream's deliveries to the Inbox, with several in flight at a time ([DLV-2]). Each
 * delivery is simulated as if its predecessors were accepted, and then handed to the account's
 * {@link NonceQueue}. A duplicate submission is harmless, because the Inbox rejects entries that it
 * already has ([DLV-3]).
 */
public final class EvmSubmitter implements DeliverySubmitter {
  private static final int ATTEMPTS_MAX = 4;
  private static final Logger LOG = LoggerFactory.getLogger(EvmSubmitter.class);

  private final RpcPool pool;
  private final BridgeAddress inbox;
  private final BridgeAddress payer;
  private final NonceQueue queue;
  private final BooleanSupplier hasEmptyBlocks;

  /** Tells whether a recent block has logs of a transaction, so that its receipt should exist. */
  private final Predicate<Hash32> isSeen;

  private final long transactionBytesMax;
  private final GasLimitPolicy gasLimitPolicy;
  private final DeliveryBounds bounds;
  private final RecoveryProbe probe;

  /**
   * Identifies the last delivery whose simulation failed at all endpoints, by the index of its
   * first entry; -1 if there is none. It is used to detect a second failure for the same delivery.
   */
  private volatile long failedSimulationIndex = -1;

  private final DeliverySimulation simulation;
  private final AtomicBoolean isNoOverridesLogged = new AtomicBoolean();

  public EvmSubmitter(
      RpcPool pool,
      BridgeAddress inbox,
      BridgeAddress payer,
      NonceQueue queue,
      long transactionBytesMax,
      BooleanSupplier hasEmptyBlocks,
      Predicate<Hash32> isSeen) {
    this.isSeen = isSeen;
    this.transactionBytesMax =
        Math.min(transactionBytesMax, DeliveryBudget.TRANSACTION_BYTES_USUAL);
    this.pool = pool;
    this.inbox = inbox;
    this.payer = payer;
    this.queue = queue;
    this.hasEmptyBlocks = hasEmptyBlocks;
    this.gasLimitPolicy = new GasLimitPolicy();
    this.bounds = new DeliveryBounds(pool, queue);
    this.probe = new RecoveryProbe(pool, queue, bounds, payer);
    this.simulation = new DeliverySimulation(payer, inbox, pool.tip());
  }

  private EvmSubmitter(EvmSubmitter stalled) {
    this.transactionBytesMax = stalled.transactionBytesMax;
    this.pool = stalled.pool;
    this.inbox = stalled.inbox;
    this.payer = stalled.payer;
    this.queue = stalled.queue;
    this.isSeen = stalled.isSeen;
    this.hasEmptyBlocks = stalled.hasEmptyBlocks;
    this.gasLimitPolicy = stalled.gasLimitPolicy.withoutEstimates();
    this.bounds = stalled.bounds;
    this.probe = stalled.probe.copy();
    this.simulation = new DeliverySimulation(payer, inbox, pool.tip());
  }

  /**
   * Returns a new submitter to replace this one after it has stalled. The new submitter shares the
   * account's {@link NonceQueue}, which holds the pending nonces and the fees offered for them.
   */
  @Override
  public Optional<DeliverySubmitter> successor() {
    return Optional.of(new EvmSubmitter(this));
  }

  @Override
  public boolean isRefused() {
    return probe.hasRefusedDelivery();
  }

  @Override
  public boolean isAtFeeBound() {
    return queue.health().isAtFeeBound();
  }

  @Override
  public synchronized Submission submit(Delivery delivery) throws ChainUnavailableException {
    queue.abandonFrom(delivery.stream(), delivery.firstIndex());
    String data = InboxCalls.deliver(delivery);
    boolean isOneBundle = isOneBundle(delivery);
    String refused = "";
    boolean isMarginRefused = false;
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      long gasMax = bounds.usualMax();
      DeliverySimulation.Verdict verdict = simulate(delivery, data, gasMax);
      if (verdict.gas() > bounds.worstCase(delivery) && bounds.measureCosts()) {
        verdict = simulate(delivery, data, gasMax);
      }
      // A delivery of one bundle cannot be made smaller, so it gets more gas if it needs more.
      while (isOneBundle && verdict.gas() > gasMax) {
        long higher = bounds.maxFor(gasMax + 1);
        if (higher <= gasMax) {
          break;
        }
        gasMax = higher;
        verdict = simulate(delivery, data, gasMax);
      }
      if (verdict.refusal().isPresent()) {
        return verdict.refusal().get();
      }
      long first = delivery.firstIndex();
      long worstCaseGas = bounds.worstCase(delivery);
      long gasCap = gasCap(delivery, gasMax);
      long needed = verdict.gas();
      if (needed > gasCap
          && isOneBundle
          && worstCaseGas <= gasMax
          && isSimulationCapped(worstCaseGas)) {
        needed = worstCaseGas;
        gasMax = bounds.maxFor(needed);
      }
      long wanted = gasLimitPolicy.limit(first, needed, worstCaseGas, gasMax);
      if (needed > gasCap && isOneBundle) {
        return new Submission.TooLarge(Math.max(wanted, gasWithoutCap(delivery, data)), gasMax);
      }
      if (needed > gasCap || (wanted > gasMax && !isOneBundle)) {
        return new Submission.TooLarge(wanted, gasMax);
      }
      long gas = isMarginRefused ? needed : wanted;
      if (gas > gasMax) {
        gas = Math.min(gas, bounds.maxFor(gas));
      }
      NonceQueue.Attempt sent =
          probe.send(
              new DeliveryCall(inbox, Optional.of(delivery.stream()), first, data, gas),
              needed,
              !isOneBundle);
      if (sent.submission().isPresent()) {
        if (sent.submission().get() instanceof Submission.Sent) {
          gasLimitPolicy.onSent(delivery.lastIndex());
        }
        return sent.submission().get();
      }
      if (sent.isTooLarge() && !isOneBundle) {
        return new Submission.TooLarge(gas, gas - 1);
      }
      isMarginRefused |= sent.isTooLarge();
      refused = sent.reason();
      gasLimitPolicy.onRefused();
    }
    throw new ChainUnavailableException("the chain rejects the transaction: " + refused);
  }

  private static boolean isOneBundle(Delivery delivery) {
    return delivery.sequence() - delivery.previousSequence() == 1;
  }

  /**
   * Returns the highest gas limit to simulate. One bundle may exceed its computed worst case, so
   * that it succeeds even if the chain has made opcodes more expensive than the computation
   * assumes.
   */
  private long gasCap(Delivery delivery, long gasMax) {
    return isOneBundle(delivery) ? gasMax : Math.min(bounds.worstCase(delivery), gasMax);
  }

  /**
   * Returns whether the endpoint limits simulated calls to less than the given gas. A delivery can
   * then run out of gas in the simulation although it would fit into a block, so the caller uses
   * the computed worst-case gas instead.
   */
  private boolean isSimulationCapped(long gas) throws ChainUnavailableException {
    return pool.read("the RPC's gas cap", endpoint -> EvmTrial.isGasCapped(endpoint, gas));
  }

  /**
   * Returns the endpoint's estimate of a delivery's gas if no gas limit of this node applies, or 0
   * if the estimate fails. The estimate can exceed the computed worst case, on a rollup that
   * charges for data in gas.
   */
  private long gasWithoutCap(Delivery delivery, String data) {
    try {
      return pool.read(
          "the gas of delivering entry " + delivery.firstIndex(),
          endpoint -> simulation.estimateWithoutCap(endpoint, data));
    } catch (ChainUnavailableException unknown) {
      return 0;
    }
  }

  @Override
  public synchronized boolean hasRecovered() throws ChainUnavailableException {
    probe.run();
    return true;
  }

  @Override
  public long entriesBytesMax() {
    return DeliveryCost.ENTRIES_BYTES_MAX
        * transactionBytesMax
        / DeliveryBudget.TRANSACTION_BYTES_USUAL;
  }

  @Override
  public boolean hasEmptyBlocks() {
    return hasEmptyBlocks.getAsBoolean();
  }

  private DeliverySimulation.Verdict simulate(Delivery delivery, String data, long gasMax)
      throws ChainUnavailableException {
    long worstCaseGas = bounds.worstCase(delivery);
    long gasCap = gasCap(delivery, gasMax);
    OptionalLong precedingNonce = queue.lastNonce(delivery.stream());
    long guess = Math.min(gasLimitPolicy.guess(delivery, worstCaseGas), gasCap);
    DeliverySimulation.Verdict verdict;
    try {
      RpcPool.Reading<DeliverySimulation.Verdict> reading =
          endpoint -> simulation.simulate(endpoint, delivery, data, guess, gasCap, precedingNonce);
      probe.onSimulating(reading, gasCap);
      verdict =
          pool.tip().readFresh(() -> pool.read("the result of a delivery simulation", reading));

    } catch (ChainUnavailableException unavailable) {
      if (failedSimulationIndex != delivery.firstIndex()) {
        failedSimulationIndex = delivery.firstIndex();
        throw unavailable;
      }
      boolean _ = bounds.measureCosts();
      long gas = bounds.worstCase(delivery);
      if (gas > (isOneBundle(delivery) ? bounds.maxFor(gas) : gasMax)) {
        throw unavailable;
      }
      // No endpoint could simulate this delivery, for the second time. Its worst-case gas fits into
      // a transaction, so send it with that gas limit. Otherwise a recipient whose code makes
      // simulations time out could block the stream.
      return new DeliverySimulation.Verdict(Optional.empty(), gas);
    }
    if (verdict.refusal().isEmpty() && verdict.gas() != guess) {
      gasLimitPolicy.onEstimated(delivery, verdict.gas(), worstCaseGas);
    }
    if (verdict.lacksStateOverrides() && !isNoOverridesLogged.getAndSet(true)) {
      LOG.info(
          "stream {}: the chain's RPC does not support state overrides, so only one delivery is in"
              + " flight at a time; a chain node that supports them gives higher throughput",
          delivery.stream());
    }
    return verdict;
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    if (isSeen.test(sent.transaction())) {
      Optional<SubmissionStatus.Mined> receipt =
          new TransactionLookup(pool).receiptOfSeen(sent.transaction());
      if (receipt.isPresent() && receipt.get().success() && queue.tryComplete(sent)) {
        return receipt.get();
      }
    }
    Optional<DeliveryCall> call = queue.callOf(sent);
    SubmissionStatus status = queue.check(sent);
    if (status instanceof SubmissionStatus.Mined mined && !mined.success()) {
      call.ifPresent(reverted -> gasLimitPolicy.onFailed(reverted.firstIndex()));
      bounds.onReverted();
    }
    if (status instanceof SubmissionStatus.Dropped && queue.health().problem().isPresent()) {
      call.ifPresent(dropped -> probe.onGivenUp(dropped, sent.nonce()));
    }
    return status;
  }
}
