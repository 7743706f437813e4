package dev.mallard.replica;

import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.deliver.DeliveryAssembly;
import dev.mallard.deliver.DeliveryLimits;
import dev.mallard.deliver.DeliveryPlan;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.Journal;
import dev.mallard.store.kv.StoreException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits an incoming stream's bundles when {@link DeliveryPlan} says that it is this replica's
 * turn: transactions are prepared one after the other, and watched from the first under way on. On
 * the stream's loop; what blocks (disk, chain) is done by workers of its own, so that a chain that
 * hangs holds up nothing else.
 */
final class DeliveryRunner {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryRunner.class);

  /** A transaction is looked at with every block, and at least this often. */
  private static final long WATCH_MILLIS_MAX = 5_000;

  /** Bundles of a transaction, where the chain has shown no other limit. */
  private static final int BUNDLES_MAX = 64;

  private final StreamId stream;
  private final StreamLoop loop;
  private final DeliveryPlan plan;
  private final DeliveryLimits limits;
  private final Renewal renewal;
  private final DeliverySubmitter submitter;
  private final Journal journal;
  private final Workers workers;

  /** With the chain and not in a block yet, as far as is known; the first to be mined first. */
  private final Deque<Flight> underWay = new ArrayDeque<>();

  private boolean isChecking;
  private int bundlesMax = BUNDLES_MAX;

  /** In the delivery that a worker has brought to the chain last. */
  private volatile int bundlesTried;

  private long checkedAtMillis;
  private long executed;
  private long executedCount;

  /** The epoch by whose validators the Inbox verifies. */
  private Epoch believed = Epoch.FIRST;

  private long submitted;
  private long failed;
  private String trouble = "";

  /** Whether the log says that deliveries fail, and not yet that they go on. */
  private boolean isTroubleTold;

  private final SubmissionFailures unsent = new SubmissionFailures();

  /** A transaction under way, and the last bundle that it carries. */
  private record Flight(Submission.Sent sent, long to) {}

  /** What became of a delivery that was to be made. */
  private sealed interface Answered {
    /** There is nothing to deliver any more. */
    record Nothing() implements Answered {}

    /** Whoever certified the last bundle is believed no more ([EPOCH-8]). */
    record Unbelieved(DeliveryAssembly assembly, CertifiedBundle last) implements Answered {}

    /** The chain's answer to a delivery of so many bundles. */
    record Submitted(Submission submission, long to, int bundles) implements Answered {}
  }

  DeliveryRunner(
      StreamId stream,
      StreamLoop loop,
      DeliveryPlan plan,
      DeliveryLimits limits,
      Renewal renewal,
      DeliverySubmitter submitter,
      Journal journal,
      Workers workers) {
    this.stream = stream;
    this.loop = loop;
    this.plan = plan;
    this.limits = limits;
    this.renewal = renewal;
    this.submitter = submitter;
    this.journal = journal;
    this.workers = workers;
  }

  // --- inputs ---

  void onHeld(long sequence) {
    plan.onHeld(sequence);
    submitIfDue();
  }

  void onInbox(InboxState latest) {
    if (latest.sequence() > executed) {
      trouble = ""; // somebody has delivered what this replica could not
    }
    executed = latest.sequence();
    executedCount = latest.count();
    believed = latest.epoch();
    plan.onInbox(latest.sequence(), latest.at().number());
    checkFirst();
    submitIfDue();
  }

  /** Whose transaction brought a bundle and those before it. */
  void onDelivered(long sequence, BridgeAddress by) {
    plan.onDelivered(sequence, by);
    submitIfDue();
  }

  /** Others validate here now. */
  void onTablesChanged() {
    plan.onTablesChanged();
    submitIfDue();
  }

  /** These replicas are seen to be down ([DLV-5]). */
  void onDown(Set<ReplicaId> replicas) {
    plan.onDown(replicas);
  }

  void onTick(long nowMillis) {
    if (turn().isPresent()) {
      submitter.onWaiting();
    }
    if (plan.onTick(nowMillis, submitter.hasEmptyBlocks())) {
      submitIfDue();
    }
    if (nowMillis - checkedAtMillis >= WATCH_MILLIS_MAX) {
      checkFirst();
    }
    if (unsent.isProbeDue(nowMillis) && isTaken(this::probe, this::onProbed)) {
      unsent.onProbeStarted();
    }
  }

  /**
   * On a worker. Empty if the chain takes deliveries again; otherwise the reason, if one is known.
   */
  private Optional<String> probe() {
    try {
      return submitter.hasRecovered() ? Optional.empty() : Optional.of("");
    } catch (ChainUnavailableException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void onProbed(Optional<String> failure) {
    failure.ifPresentOrElse(
        reason -> unsent.onProbeFailed(reason, loop.nowMillis()),
        () -> unsent.onProbePassed(loop.nowMillis()));
  }

  // --- submitting ---

  private void submitIfDue() {
    plan.next()
        .ifPresent(range -> {
          long last = Math.min(range.to(), range.from() + bundlesMax - 1);
          Epoch epoch = believed;
          prepare(() -> submit(assemble(range.from(), last), epoch));
        });
  }

  private void prepare(Callable<Answered> submission) {
    if (!isTaken(submission, this::onAnswered)) {
      failToSend("the workers are busy");
    }
  }

  /**
   * On a worker.
   *
   * @param epoch by whose validators the Inbox verifies
   */
  private Answered submit(DeliveryAssembly assembly, Epoch epoch) throws ChainUnavailableException {
    if (assembly.last().isEmpty()) {
      return new Answered.Nothing(); // executed and dropped from the store
    }
    CertifiedBundle last = assembly.last().get();
    boolean isBelieved =
        last.proof().attestation().epoch().equals(epoch)
            || last.header().epoch().compareTo(epoch) > 0; // it is, once those before it are there
    return isBelieved
        ? submit(assembly.delivery(last.proof()))
        : new Answered.Unbelieved(assembly, last);
  }

  private Answered submit(Delivery delivery) throws ChainUnavailableException {
    int bundles = (int) (delivery.sequence() - delivery.previousSequence());
    bundlesTried = bundles;
    return new Answered.Submitted(submitter.submit(delivery), delivery.sequence(), bundles);
  }

  private DeliveryAssembly assemble(long from, long to) throws StoreException {
    DeliveryAssembly assembly = new DeliveryAssembly(limits, submitter.entriesBytesMax());
    for (long sequence = from; sequence <= to; sequence++) {
      Optional<CertifiedBundle> bundle = journal.readInbound(stream, sequence);
      if (bundle.isEmpty() || !assembly.add(bundle.get())) {
        break;
      }
    }
    return assembly;
  }

  private void onAnswered(Answered answered) {
    switch (answered) {
      case Answered.Nothing nothing -> onNothingToDo();
      case Answered.Unbelieved unbelieved -> onUnbelieved(unbelieved);
      case Answered.Submitted submitted -> onSubmitted(submitted);
    }
  }

  private void onUnbelieved(Answered.Unbelieved unbelieved) {
    CertifiedBundle last = unbelieved.last();
    Optional<Certificate> renewed = renewal.certificate(believed, last.sequence());
    if (renewed.isEmpty()) {
      onNothingToDo();
    } else if (renewed.get().attestation().equals(last.proof().attestation().in(believed))) {
      prepare(() -> submit(unbelieved.assembly().delivery(renewed.get())));
    } else {
      failToSend(
          "bundle "
              + last.sequence()
              + " is held here in a version that its source never sent, certified by validators"
              + " that are no longer trusted; other replicas must deliver it");
    }
  }

  private void onSubmitted(Answered.Submitted answered) {
    switch (answered.submission()) {
      case Submission.Sent sent -> onSent(new Flight(sent, answered.to()));
      case Submission.AlreadyDelivered done -> onNothingToDo();
      case Submission.NotYet later -> onNothingToDo();
      case Submission.TooLarge large ->
          sendLess(
              answered.bundles(),
              "a bundle needs "
                  + large.gasNeeded()
                  + " gas, and a transaction may have "
                  + large.gasMax()
                  + ": raise delivery.gas-max, chain.transaction-gas-max or the block gas limit, whichever is lowest");
      case Submission.Refused refused -> failToSend("the Inbox refuses it: " + refused.reason());
      case Submission.CannotPay broke -> sendLess(answered.bundles(), broke.reason());
    }
  }

  private void onSent(Flight flight) {
    LOG.info(
        "stream {}: bundles up to {} sent to the Inbox in transaction {}",
        stream,
        flight.to(),
        flight.sent().transaction().toHex());
    submitted++;
    unsent.onSent();
    trouble = "";
    bundlesMax = Math.min(BUNDLES_MAX, bundlesMax + 1);
    checkedAtMillis = loop.nowMillis();
    underWay.add(flight);
    plan.onSent(flight.to());
    submitIfDue();
  }

  private void onNothingToDo() {
    trouble = "";
    plan.onNothingSent();
  }

  /** Half as many bundles need less gas, and fewer coins. */
  private void sendLess(int bundles, String reason) {
    if (bundles == 1) {
      failToSend(reason);
      return;
    }
    bundlesMax = bundles / 2;
    plan.onNotSent();
    submitIfDue();
  }

  // --- watching ---

  private void checkFirst() {
    Flight first = underWay.peek();
    if (!isChecking && first != null) {
      // If no worker has room it is looked at later: forgetting it could send a second one.
      isChecking = isTaken(() -> check(first), status -> onChecked(first, status));
    }
  }

  /** On a worker; an RPC that is away only makes it wait. */
  private SubmissionStatus check(Flight flight) {
    try {
      return submitter.check(flight.sent());
    } catch (ChainUnavailableException e) {
      LOG.debug("stream {}: transaction not checked: {}", stream, e.getMessage());
      return new SubmissionStatus.Pending(flight.sent());
    }
  }

  private void onChecked(Flight flight, SubmissionStatus status) {
    isChecking = false;
    checkedAtMillis = loop.nowMillis();
    if (!flight.equals(underWay.peek())) {
      return; // given up meanwhile
    }
    switch (status) {
      case SubmissionStatus.Pending pending -> {
        underWay.remove();
        underWay.addFirst(new Flight(pending.current(), flight.to()));
      }
      case SubmissionStatus.Mined mined -> onMined(flight, mined);
      case SubmissionStatus.Dropped dropped -> fail("the transaction was dropped");
    }
  }

  private void onMined(Flight flight, SubmissionStatus.Mined mined) {
    if (mined.success()) {
      if (isTroubleTold) {
        isTroubleTold = false;
        LOG.info("stream {}: this node delivers again", stream);
      }
      underWay.remove();
      plan.onMined();
    } else if (flight.to() <= executed) {
      LOG.info(
          "stream {}: another node was faster than transaction {}, nothing was lost but its fee",
          stream,
          mined.transaction().toHex());
      failed++;
      underWay.remove();
      plan.onBeaten();
    } else {
      failed++;
      fail("transaction " + mined.transaction().toHex() + " reverted");
      return;
    }
    checkFirst();
    submitIfDue();
  }

  // --- what goes wrong ---

  /** Nothing that stands behind a transaction that failed can succeed. */
  private void fail(String reason) {
    if (isTroubleTold) {
      LOG.debug("stream {}: a delivery failed again: {}", stream, reason);
    } else {
      isTroubleTold = true;
      LOG.warn(
          "stream {}: this node's delivery failed, and is tried again after a longer pause each time: {}",
          stream,
          reason);
    }
    underWay.clear();
    trouble = reason;
    plan.onFailed();
  }

  /** What is under way goes on, and may clear the way; if nothing is, the next try comes later. */
  private void failToSend(String reason) {
    if (underWay.isEmpty()) {
      plan.onNotSent();
      fail(reason);
    } else {
      plan.onNothingSent();
      trouble = reason;
    }
  }

  private void failUnsent(String reason) {
    unsent.onFailure(reason, loop.nowMillis());
    // Perhaps the chain node could not simulate so much in time.
    bundlesMax = Math.max(1, Math.min(bundlesMax, bundlesTried) / 2);
    failToSend("the chain does not take it: " + reason);
  }

  /**
   * Lets a worker do what blocks, and goes on on the loop, whatever happens there; false if no
   * worker has room.
   */
  private <T> boolean isTaken(Callable<T> blocking, Consumer<T> then) {
    Runnable bug = () -> loop.post(this::onBug);
    return workers.offer(() -> run(blocking, then), bug);
  }

  private void onBug() {
    isChecking = false;
    unsent.onProbeFailed("", loop.nowMillis());
    plan.onNotSent();
    fail("an internal error, see the log");
  }

  private <T> void run(Callable<T> blocking, Consumer<T> then) {
    try {
      T result = blocking.call();
      loop.post(() -> then.accept(result));
    } catch (ChainUnavailableException e) {
      loop.post(() -> failUnsent(String.valueOf(e.getMessage())));
    } catch (StoreException e) {
      loop.post(() -> failToSend("the store cannot be read: " + e.getMessage()));
    } catch (Exception e) {
      throw new IllegalStateException("a delivery met a bug", e);
    }
  }

  // --- views ---

  long executed() {
    return executed;
  }

  long executedCount() {
    return executedCount;
  }

  long submitted() {
    return submitted;
  }

  long failed() {
    return failed;
  }

  /** Whose turn it is. */
  Optional<ReplicaId> turn() {
    return plan.turn();
  }

  /** Why this replica can't submit whatever its turn brings; empty if it can. */
  String unable() {
    return unsent.lastingReason();
  }

  /** What stands in the way of this replica's own submission; empty if nothing does. */
  String trouble() {
    return trouble;
  }
}
