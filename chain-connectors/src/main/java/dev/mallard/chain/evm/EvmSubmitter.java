package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryBudget;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings deliveries of one stream into the Inbox, several one behind the other ([DLV-2]): simulates
 * each as if those before it were accepted, and hands it to the account's {@link FlightQueue}.
 * Submitting twice is harmless: the Inbox refuses what it has ([DLV-3]).
 */
final class EvmSubmitter implements DeliverySubmitter {
  private static final int ATTEMPTS_MAX = 4;
  private static final Logger LOG = LoggerFactory.getLogger(EvmSubmitter.class);

  private final RpcPool pool;
  private final BridgeAddress inbox;
  private final FlightQueue queue;
  private final BooleanSupplier hasEmptyBlocks;
  private final long transactionBytesMax;
  private final GasChoice gasChoice;
  private final RecoveryProbe probe;

  /** First entry of the last delivery that no RPC simulated in time. */
  private volatile long unansweredFrom = -1;

  private final DeliverySimulation simulation;
  private final AtomicBoolean isBlindnessTold = new AtomicBoolean();

  EvmSubmitter(
      RpcPool pool,
      BridgeAddress inbox,
      BridgeAddress payer,
      FlightQueue queue,
      long gasMax,
      long transactionBytesMax,
      BooleanSupplier hasEmptyBlocks) {
    this.transactionBytesMax =
        Math.min(transactionBytesMax, DeliveryBudget.TRANSACTION_BYTES_USUAL);
    this.pool = pool;
    this.inbox = inbox;
    this.queue = queue;
    this.hasEmptyBlocks = hasEmptyBlocks;
    this.gasChoice = new GasChoice(gasMax);
    this.probe = new RecoveryProbe(pool, queue, payer);
    this.simulation = new DeliverySimulation(payer, inbox, pool.tip());
  }

  @Override
  public synchronized Submission submit(Delivery delivery) throws ChainUnavailableException {
    queue.giveUp(delivery.stream(), delivery.firstIndex());
    String data = InboxCalls.deliver(delivery);
    long allowed = DeliveryCost.gas(delivery);
    long gasMax = queue.gasMax();
    // What can't be made smaller may take what a transaction may have, even if chains have new
    // prices.
    boolean isOneBundle = delivery.sequence() - delivery.previousSequence() == 1;
    long most = isOneBundle ? gasMax : Math.min(allowed, gasMax);
    String refused = "";
    boolean isMarginRefused = false;
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      DeliverySimulation.Verdict verdict = simulate(delivery, data, allowed, most);
      if (verdict.refusal().isPresent()) {
        return verdict.refusal().get();
      }
      long first = delivery.firstIndex();
      long needed = verdict.gas();
      if (needed > most && isOneBundle && allowed <= gasMax && isSimulationCapped(allowed)) {
        needed = allowed;
      }
      long wanted = gasChoice.limit(first, needed, allowed);
      if (needed > most || (wanted > gasMax && !isOneBundle)) {
        return new Submission.TooLarge(wanted, gasMax);
      }
      long gas = isMarginRefused ? needed : Math.min(wanted, gasMax);
      FlightQueue.Attempt sent =
          probe.send(
              new Parcel(inbox, Optional.of(delivery.stream()), first, data, gas),
              needed,
              !isOneBundle);
      if (sent.submission().isPresent()) {
        if (sent.submission().get() instanceof Submission.Sent) {
          gasChoice.onSent(delivery.lastIndex());
        }
        return sent.submission().get();
      }
      if (sent.isTooLarge() && !isOneBundle) {
        return new Submission.TooLarge(gas, gas - 1);
      }
      isMarginRefused |= sent.isTooLarge();
      refused = sent.reason();
    }
    throw new ChainUnavailableException("the chain takes no transaction: " + refused);
  }

  /** An RPC may simulate less gas than blocks hold; the cost model then decides. */
  private boolean isSimulationCapped(long gas) throws ChainUnavailableException {
    return pool.read("the RPC's gas cap", endpoint -> EvmTrial.isGasCapped(endpoint, gas));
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

  private DeliverySimulation.Verdict simulate(
      Delivery delivery, String data, long allowed, long most) throws ChainUnavailableException {
    OptionalLong behind = queue.last(delivery.stream());
    long guess = Math.min(gasChoice.guess(delivery, allowed), most);
    DeliverySimulation.Verdict verdict;
    try {
      RpcPool.Reading<DeliverySimulation.Verdict> reading =
          endpoint -> simulation.ask(endpoint, delivery, data, guess, most, behind);
      probe.onSimulating(reading);
      verdict = pool.tip().fresh(() -> pool.read("what the Inbox says to a delivery", reading));

    } catch (ChainUnavailableException unanswered) {
      if (allowed > most || unansweredFrom != delivery.firstIndex()) {
        unansweredFrom = delivery.firstIndex();
        throw unanswered;
      }
      // Code that is slow to simulate can't keep a delivery away that fits whatever it does.
      return new DeliverySimulation.Verdict(Optional.empty(), allowed);
    }
    if (verdict.refusal().isEmpty() && verdict.gas() != guess) {
      gasChoice.onEstimated(delivery, verdict.gas(), allowed);
    }
    if (verdict.isBlind() && !isBlindnessTold.getAndSet(true)) {
      LOG.info(
          "stream {}: the chain's RPC knows no state overrides, so one delivery is in flight at a"
              + " time; a node that knows them is faster",
          delivery.stream());
    }
    return verdict;
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    Optional<Parcel> parcel = queue.parcel(sent);
    SubmissionStatus status = queue.check(sent);
    if (status instanceof SubmissionStatus.Mined mined && !mined.success()) {
      parcel.ifPresent(reverted -> gasChoice.onFailed(reverted.firstIndex()));
    }
    return status;
  }
}
