package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.deliver.DeliveryAssembly;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.deliver.DeliveryPlan;
import dev.mallard.picsou.internal.deliver.ReceiptWait;
import dev.mallard.picsou.internal.deliver.SuccessReceipt;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits an incoming stream's bundles to the Inbox when {@link DeliveryPlan} gives this replica
 * the turn. Transactions are prepared one at a time, and the oldest pending transaction is polled
 * until it is mined or dropped. Confined to the stream's event loop; blocking disk and chain calls
 * run on dedicated workers, so that a hanging chain delays nothing else.
 */
final class DeliveryRunner implements Deliveries {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryRunner.class);

  /**
   * The maximum interval between checks of a pending transaction. It is also checked at every
   * block.
   */
  private static final long CHECK_INTERVAL_MILLIS_MAX = 5_000;

  /**
   * The maximum number of bundles in a transaction, which is lowered temporarily after a delivery
   * proves too large or too expensive.
   */
  private static final int BUNDLES_MAX = 64;

  private final StreamId stream;
  private final StreamLoop loop;
  private final DeliveryPlan plan;
  private final DeliveryLimits limits;
  private final CertificateRenewal renewal;
  private final DeliverySubmitter submitter;
  private final Journal journal;
  private final Workers workers;

  /** The transactions that were sent and are not yet known to be mined, oldest first. */
  private final Deque<PendingDelivery> inFlight = new ArrayDeque<>();

  private final ReceiptWait receipts;
  private long held;
  private long due;
  private volatile long receiptsHeldTo;
  private boolean isChecking;

  /** How often the submitter was replaced: now, and when the oldest pending delivery began. */
  private int replacements;

  private int replacementsAtFirst;

  private int bundlesMax = BUNDLES_MAX;

  /** The number of bundles in the delivery that a worker submitted last. */
  private volatile int bundlesTried;

  private long checkedAtMillis;
  private long executed;
  private long executedCount;

  /** The epoch of the validator set that the Inbox trusts. */
  private Epoch trustedEpoch = Epoch.FIRST;

  private long submitted;
  private long failed;
  private String lastError = "";

  /** Whether a delivery failure has been logged, and no recovery since. */
  private boolean isFailureLogged;

  private final SubmissionFailures submissionFailures = new SubmissionFailures();

  /** A pending transaction, and the last bundle that it carries. */
  private record PendingDelivery(Submission.Sent sent, long to) {}

  /** The result of an attempt to submit a delivery. */
  private sealed interface SubmitResult {
    /** No bundle is left to deliver. */
    record Nothing() implements SubmitResult {}

    /**
     * Nothing was submitted, because the Inbox no longer trusts the validator set that certified
     * the delivery's last bundle ([EPOCH-8]).
     */
    record Untrusted(DeliveryAssembly assembly, CertifiedBundle last) implements SubmitResult {}

    /**
     * The chain's response to a delivery of {@code bundles} bundles, of which the last is {@code
     * to}.
     */
    record Submitted(Submission submission, long to, int bundles) implements SubmitResult {}
  }

  DeliveryRunner(
      StreamId stream,
      StreamLoop loop,
      DeliveryPlan plan,
      DeliveryLimits limits,
      CertificateRenewal renewal,
      DeliverySubmitter submitter,
      Journal journal,
      Workers workers) {
    this.stream = stream;
    this.loop = loop;
    this.plan = plan;
    this.limits = limits;
    this.receipts = new ReceiptWait(limits.receiptWaitMillis());
    this.renewal = renewal;
    this.submitter = submitter;
    this.journal = journal;
    this.workers = workers;
  }

  // --- Inputs ---

  @Override
  public void onHeld(long sequence) {
    held = sequence;
    updateDue();
    submitIfDue();
  }

  @Override
  public void onReceipts(long sequence, SuccessReceipt receipt) {
    receipts.onReceipts(sequence, receipt);
  }

  /** The plan sees only the bundles that are due, so a wait makes no submitter late. */
  private void updateDue() {
    due = receipts.due(held, executed, loop.nowMillis());
    receiptsHeldTo = receipts.reportedIndex();
    plan.onHeld(due);
  }

  @Override
  public void onInbox(InboxState latest) {
    if (latest.sequence() > executed) {
      lastError = ""; // The Inbox has advanced, so this replica's last error is obsolete.
    }
    executed = latest.sequence();
    executedCount = latest.count();
    trustedEpoch = latest.epoch();
    plan.onInbox(latest.sequence(), latest.at().number());
    checkOldest();
    submitIfDue();
  }

  @Override
  public void onDelivered(long sequence, BridgeAddress by) {
    plan.onDelivered(sequence, by);
    submitIfDue();
  }

  @Override
  public void onSubmitterReplaced() {
    replacements++;
  }

  @Override
  public void onTablesChanged() {
    plan.onTablesChanged();
    submitIfDue();
  }

  @Override
  public void onDown(Set<ReplicaId> replicas) {
    plan.onDown(replicas);
  }

  @Override
  public void onTick(long nowMillis) {
    if (held > due) {
      updateDue();
      submitIfDue();
    }
    if (turn().isPresent()) {
      submitter.onWaiting();
    }
    if (plan.onTick(nowMillis, submitter.hasEmptyBlocks())) {
      submitIfDue();
    }
    if (nowMillis - checkedAtMillis >= CHECK_INTERVAL_MILLIS_MAX) {
      checkOldest();
    }
    if (submissionFailures.isProbeDue(nowMillis) && tryRunOnWorker(this::probe, this::onProbed)) {
      submissionFailures.onProbeStarted();
    }
  }

  /**
   * Returns empty if the chain accepts deliveries again; otherwise the reason, which is an empty
   * string if unknown. Runs on a worker.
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
        reason -> submissionFailures.onProbeFailed(reason, loop.nowMillis()),
        () -> submissionFailures.onProbePassed(loop.nowMillis()));
  }

  // --- Submitting ---

  private void submitIfDue() {
    plan.next()
        .ifPresent(range -> {
          long last = Math.min(range.to(), range.from() + bundlesMax - 1);
          Epoch epoch = trustedEpoch;
          prepare(() -> submit(assemble(range.from(), last), epoch));
        });
  }

  private void prepare(Callable<SubmitResult> submission) {
    if (inFlight.isEmpty()) {
      replacementsAtFirst = replacements;
    }
    if (!tryRunOnWorker(submission, this::onSubmitResult)) {
      failToSend("the workers are busy");
    }
  }

  /**
   * Submits the assembled bundles, unless their certificate must be renewed first. Runs on a
   * worker.
   *
   * @param epoch the epoch of the validator set that the Inbox trusts
   */
  private SubmitResult submit(DeliveryAssembly assembly, Epoch epoch)
      throws ChainUnavailableException {
    if (assembly.last().isEmpty()) {
      return new SubmitResult.Nothing(); // The bundles were executed and pruned from the store.
    }
    CertifiedBundle last = assembly.last().get();
    // A bundle of a later epoch than the Inbox's needs no new certificate: the Inbox will trust
    // that epoch once the earlier bundles are delivered.
    boolean isTrusted =
        last.proof().attestation().epoch().equals(epoch)
            || last.header().epoch().compareTo(epoch) > 0;
    return isTrusted
        ? submit(assembly.delivery(last.proof()))
        : new SubmitResult.Untrusted(assembly, last);
  }

  private SubmitResult submit(Delivery delivery) throws ChainUnavailableException {
    int bundles = (int) (delivery.sequence() - delivery.previousSequence());
    bundlesTried = bundles;
    return new SubmitResult.Submitted(submitter.submit(delivery), delivery.sequence(), bundles);
  }

  private DeliveryAssembly assemble(long from, long to) throws StoreException {
    DeliveryAssembly assembly =
        new DeliveryAssembly(
            limits.withEntriesAtMost(submitter.entriesMax()), submitter.entriesBytesMax());
    for (long sequence = from; sequence <= to && !assembly.isNearlyFull(); sequence++) {
      Optional<CertifiedBundle> bundle = journal.readInbound(stream, sequence);
      if (bundle.isEmpty() || !assembly.add(bundle.get())) {
        break;
      }
    }
    return assembly;
  }

  private void onSubmitResult(SubmitResult result) {
    switch (result) {
      case SubmitResult.Nothing nothing -> onNothingToDo();
      case SubmitResult.Untrusted untrusted -> onUntrusted(untrusted);
      case SubmitResult.Submitted submitted -> onSubmitted(submitted);
    }
  }

  private void onUntrusted(SubmitResult.Untrusted untrusted) {
    CertifiedBundle last = untrusted.last();
    Optional<Certificate> renewed = renewal.certificate(trustedEpoch, last.sequence());
    if (renewed.isEmpty()) {
      onNothingToDo();
    } else if (renewed
        .get()
        .attestation()
        .equals(last.proof().attestation().withEpoch(trustedEpoch))) {
      prepare(() -> submit(untrusted.assembly().delivery(renewed.get())));
    } else {
      failToSend(
          "bundle "
              + last.sequence()
              + " is stored on this node in a version that its source never sent, certified by"
              + " validators that are no longer trusted; other replicas must deliver it");
    }
  }

  private void onSubmitted(SubmitResult.Submitted result) {
    switch (result.submission()) {
      case Submission.Sent sent -> onSent(new PendingDelivery(sent, result.to()));
      case Submission.AlreadyDelivered done -> onNothingToDo();
      case Submission.NotYet later -> onNothingToDo();
      case Submission.TooLarge large ->
          retryWithFewerBundles(
              result.bundles(),
              "a bundle needs "
                  + (large.isExact() ? large.gasNeeded() : "more than " + large.gasMax())
                  + " gas, and a transaction may have "
                  + large.gasMax()
                  + ": raise chain.transaction-gas-max or the block gas limit, whichever is lower");
      case Submission.Refused refused ->
          failToSend("the Inbox rejected the delivery: " + refused.reason());
      case Submission.CannotPay cannotPay ->
          retryWithFewerBundles(result.bundles(), cannotPay.reason());
    }
  }

  private void onSent(PendingDelivery transaction) {
    LOG.info(
        "stream {}: bundles up to {} sent to the Inbox in transaction {}",
        stream,
        transaction.to(),
        submitter.transactionId(transaction.sent().transaction()));
    submitted++;
    submissionFailures.onSent();
    lastError = "";
    bundlesMax = Math.min(BUNDLES_MAX, bundlesMax + 1);
    checkedAtMillis = loop.nowMillis();
    inFlight.add(transaction);
    plan.onSent(transaction.to());
    submitIfDue();
  }

  private void onNothingToDo() {
    lastError = "";
    plan.onSendDeferred();
  }

  /**
   * Retries with half as many bundles, which need less gas and a lower balance. Fails if the
   * delivery had only one bundle.
   */
  private void retryWithFewerBundles(int bundles, String reason) {
    if (bundles == 1) {
      failToSend(reason);
      return;
    }
    bundlesMax = bundles / 2;
    plan.onNotSent();
    submitIfDue();
  }

  // --- Tracking pending transactions ---

  private void checkOldest() {
    PendingDelivery first = inFlight.peek();
    if (first != null && replacementsAtFirst != replacements) {
      // The new submitter would never raise their fees. As after a restart, it sends them again.
      inFlight.clear();
      plan.onFailed();
    } else if (!isChecking && first != null) {
      // If the workers are busy, the transaction stays pending and is checked later. Treating it as
      // failed could make this replica submit the same bundles twice.
      isChecking = tryRunOnWorker(() -> check(first), status -> onChecked(first, status));
    }
  }

  /**
   * Returns a transaction's status, which counts as pending while the RPC is unreachable. Runs on a
   * worker.
   */
  private SubmissionStatus check(PendingDelivery transaction) {
    try {
      return submitter.check(transaction.sent());
    } catch (ChainUnavailableException e) {
      LOG.debug("stream {}: transaction not checked: {}", stream, e.getMessage());
      return new SubmissionStatus.Pending(transaction.sent());
    }
  }

  private void onChecked(PendingDelivery transaction, SubmissionStatus status) {
    isChecking = false;
    checkedAtMillis = loop.nowMillis();
    if (!transaction.equals(inFlight.peek())) {
      return; // A delivery failure cleared the pending transactions while this check ran.
    }
    switch (status) {
      case SubmissionStatus.Pending pending -> {
        inFlight.remove();
        inFlight.addFirst(new PendingDelivery(pending.current(), transaction.to()));
      }
      case SubmissionStatus.Mined mined -> onMined(transaction, mined);
      case SubmissionStatus.Dropped dropped -> onDropped();
    }
  }

  private void onDropped() {
    String reason = "the transaction was dropped";
    if (submitter.isRefused()) {
      submissionFailures.onFailure(reason, loop.nowMillis());
    }
    fail(reason);
  }

  private void onMined(PendingDelivery transaction, SubmissionStatus.Mined mined) {
    if (mined.success()) {
      if (isFailureLogged) {
        isFailureLogged = false;
        LOG.info("stream {}: this node's deliveries have recovered", stream);
      }
      inFlight.remove();
      plan.onMined();
    } else if (transaction.to() <= executed) {
      LOG.info(
          "stream {}: transaction {} reverted because another node delivered first; only its fee"
              + " was lost",
          stream,
          submitter.transactionId(mined.transaction()));
      failed++;
      inFlight.remove();
      plan.onPreempted();
    } else {
      failed++;
      fail("transaction " + submitter.transactionId(mined.transaction()) + " reverted");
      return;
    }
    checkOldest();
    submitIfDue();
  }

  // --- Failures ---

  /**
   * Records a failed delivery and abandons all pending transactions, because none can succeed after
   * an earlier one has failed.
   */
  private void fail(String reason) {
    if (isFailureLogged) {
      LOG.debug("stream {}: a delivery failed again: {}", stream, reason);
    } else {
      isFailureLogged = true;
      LOG.warn(
          "stream {}: this node's delivery failed; retrying with exponential back-off: {}",
          stream,
          reason);
    }
    inFlight.clear();
    lastError = reason;
    plan.onFailed();
  }

  /**
   * Handles a delivery that could not be sent. If earlier transactions are pending, they are kept
   * and the delivery is retried at the next block, since it may succeed once they are mined.
   * Otherwise it is retried after a back-off.
   */
  private void failToSend(String reason) {
    if (inFlight.isEmpty()) {
      plan.onNotSent();
      fail(reason);
    } else {
      plan.onSendDeferred();
      lastError = reason;
    }
  }

  private void onChainUnavailable(String reason) {
    submissionFailures.onFailure(reason, loop.nowMillis());
    // Halve the next delivery, in case the chain node timed out while simulating a large one.
    bundlesMax = Math.max(1, Math.min(bundlesMax, bundlesTried) / 2);
    failToSend("the transaction could not be submitted: " + reason);
  }

  /**
   * Runs a blocking call on a worker, and then handles its result or failure on the loop. Returns
   * false if the workers' queue is full.
   */
  private <T> boolean tryRunOnWorker(Callable<T> blocking, Consumer<T> then) {
    Runnable onError = () -> loop.post(this::onInternalError);
    return workers.offer(() -> run(blocking, then), onError);
  }

  private void onInternalError() {
    isChecking = false;
    submissionFailures.onProbeFailed("", loop.nowMillis());
    plan.onNotSent();
    fail("an internal error, see the log");
  }

  private <T> void run(Callable<T> blocking, Consumer<T> then) {
    try {
      T result = blocking.call();
      loop.post(() -> then.accept(result));
    } catch (ChainUnavailableException e) {
      loop.post(() -> onChainUnavailable(String.valueOf(e.getMessage())));
    } catch (StoreException e) {
      loop.post(() -> failToSend("the store cannot be read: " + e.getMessage()));
    } catch (Exception e) {
      throw new IllegalStateException("internal error in a delivery", e);
    }
  }

  // --- Status ---

  @Override
  public boolean areReceiptsWaiting() {
    return held > executed && due <= executed;
  }

  @Override
  public long receiptsHeldTo() {
    return receiptsHeldTo;
  }

  @Override
  public long executed() {
    return executed;
  }

  @Override
  public long executedCount() {
    return executedCount;
  }

  @Override
  public long submitted() {
    return submitted;
  }

  @Override
  public long failed() {
    return failed;
  }

  @Override
  public Optional<ReplicaId> turn() {
    return plan.currentSubmitter();
  }

  @Override
  public String persistentError() {
    return submissionFailures.persistentReason();
  }

  @Override
  public String lastError() {
    return lastError;
  }
}
