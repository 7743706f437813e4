package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Shows the plans of one run of a command, and sends or exports their transactions. It builds,
 * signs, records and only then sends each. Its record and its locks last until it is closed.
 *
 * <p>Most commands work towards a state that the chain shows. When such a command is repeated, it
 * only has to finish its pending transactions before it plans. A payment leaves no such state, so
 * its steps have labels. A repeated payment continues the earlier run's record, which says which
 * labelled steps have executed.
 */
public final class Executor implements AutoCloseable {
  /** The label of a step that {@code transfer --follow} can find. */
  public static final String TRANSFER = "transfer";

  private static final int VARIATIONS_MAX = 32;
  private static final Execution NOTHING_SENT = new Execution.Executed(List.of());

  private final Path folder;
  private final Invocation invocation;
  private final Invocation.User user;
  private final InstantSource clock;
  private final Journal journal;
  private final Tracker tracker;
  private final Blockers blockers;
  private final Optional<UrgentNonces> urgent;
  private final LabelledSteps labelled;
  private final Exports exports;
  private final Repeats repeats;

  /**
   * The executors that this one has created and that are still open: one for each {@link #newRound}
   * and each urgent plan.
   */
  private final Set<Executor> parts = ConcurrentHashMap.newKeySet();

  private Optional<Executor> whole = Optional.empty();
  private boolean isRecorded = true;
  private boolean isComplete;

  /**
   * The step of a plan that the executor is taking.
   *
   * @param progress receives the step's progress lines; if empty, each chain's present receiver of
   *     such lines stays in use
   * @param sent collects the ids of the step's executed transactions
   */
  private record Turn(
      Step step, boolean isGuarded, Optional<Consumer<String>> progress, List<String> sent) {}

  /** Creates an executor that keeps its records in the given folder. It does no I/O yet. */
  public Executor(Path folder, Invocation invocation, InstantSource clock) {
    this(folder, invocation, clock, new UrgentQueue(clock).join("", 0, /* hasPriority= */ true));
  }

  /**
   * Creates an executor that, if its run is urgent, coordinates its nonces with the other runs of
   * an {@link UrgentQueue}.
   */
  public Executor(
      Path folder, Invocation invocation, InstantSource clock, UrgentQueue.Ticket place) {
    Optional<UrgentQueue.Ticket> ticket = Optional.of(place).filter(_ -> invocation.isUrgent());
    this.folder = folder;
    this.invocation = invocation;
    this.user = invocation.user();
    this.clock = clock;
    this.journal = new Journal(folder, invocation, clock);
    this.tracker = new Tracker(journal, user, clock, ticket);
    this.blockers = new Blockers(invocation, tracker);
    this.urgent = ticket.map(own -> new UrgentNonces(tracker, blockers, own));
    this.labelled = new LabelledSteps(tracker);
    this.exports = new Exports(invocation, tracker, labelled);
    this.repeats = new Repeats(invocation, tracker, blockers, labelled, exports, urgent);
  }

  /** Returns an executor for {@link Unrecorded}. It uses no folder, and need not be closed. */
  static Executor unrecorded() {
    Executor executor = new Executor(Path.of(""), Invocation.UNRECORDED, InstantSource.system());
    executor.isRecorded = false;
    return executor;
  }

  // --- The run ---

  /** Locks the command's idempotency key, if it has one. This must precede all planning. */
  public void claimKey() throws IOException {
    if (invocation.key().isPresent()) {
      journal.claimKey();
    }
  }

  /**
   * Returns a new executor for one iteration of a command that repeats its work indefinitely. Each
   * iteration has a record of its own, and continues the records of failed iterations as a repeated
   * command would.
   */
  public Executor newRound() {
    return newPart(invocation);
  }

  private Executor newPart(Invocation properties) {
    Executor part = new Executor(folder, properties, clock);
    part.whole = Optional.of(this);
    parts.add(part);
    return part;
  }

  /** Notes that the command has done all its work, so that a repeat is a new request. */
  public void markComplete() {
    isComplete = true;
  }

  /** Prevents new transactions, and returns lines that say what is pending. Thread-safe. */
  public List<String> interrupt() {
    List<String> lines = new ArrayList<>(Interruption.stop(journal));
    parts.forEach(running -> lines.addAll(running.interrupt()));
    return lines;
  }

  /** Retires the records that no repeat needs, and releases the locks. */
  @Override
  public void close() {
    if (isComplete && !invocation.isPayment()) {
      exports.warnOfOutstanding();
      journal.close(_ -> true); // The chain is in the wanted state.
    } else {
      if (!isComplete && invocation.isPayment() && journal.own().has(TransactionRecord::counts)) {
        user.warn("this payment is unfinished. " + journal.advice());
      }
      journal.close(run ->
          !run.has(one -> one.status().isOpen() && !run.hasExecutedAtNonceOf(one))
              && (isComplete || !run.has(TransactionRecord::counts)));
    }
    whole.ifPresent(command -> command.parts.remove(this));
  }

  // --- Earlier runs ---

  /**
   * Returns the resolver of this command's interrupted runs, with which its chains must be opened.
   */
  public EarlierRuns earlierRuns() {
    return repeats;
  }

  /** Resolves the earlier runs for a plan's account, and returns what they have sent from it. */
  public AccountHistory history(Plan.Payer payer) throws IOException {
    return payer instanceof TransactionPort.Payer wallet
        ? repeats.resolve(wallet.port())
        : AccountHistory.NONE;
  }

  /** Labels a plan's last steps, so that a repeat skips those that have executed. */
  public Plan once(Plan plan, List<String> labels) throws IOException {
    return history(plan.payer()).once(plan, labels);
  }

  /**
   * Returns whether this command has nothing to do because of a file of unsigned transactions that
   * an earlier run has exported. Either that file holds this payment and may still execute, or it
   * has completed the work of {@link #executeLast}. A command calls this as soon as it has opened
   * its account, because its checks could refuse an action that is already in flight.
   */
  public boolean hasEnded() {
    return repeats.ending().isPresent();
  }

  /**
   * Returns the outcome of a command that has nothing to do because of a file that an earlier run
   * has exported ({@link #hasEnded}). All its plans get that outcome.
   */
  public Execution ending() {
    return repeats.ending().orElseThrow();
  }

  /**
   * Returns the newest file of unsigned transactions that this run has written, or has pointed the
   * user to again.
   */
  public Optional<Execution.ExportedFile> exportedFile() {
    return exports.newestFile();
  }

  /** Returns whether this run has found an earlier run's exported transaction on chain. */
  public boolean hasExecutedExport() {
    return exports.hasFoundExecution();
  }

  /** Returns the ids of all recorded versions of a transaction, beginning with the given one. */
  public List<String> versions(String id) {
    return journal.versions(id);
  }

  /** Makes an urgent run's next transaction replace a pending one without waiting for a block. */
  public void skipGrace() {
    urgent.orElseThrow().skipGrace();
  }

  // --- Plans ---

  public Execution execute(Plan plan) throws IOException {
    return execute(List.of(plan));
  }

  /**
   * Shows the steps that are not done yet, with their cost. Unless this is a dry run, it then asks
   * for a confirmation, and sends or exports them.
   *
   * @throws IOException if a step fails; the steps before it need not be repeated. {@link
   *     Plan#blocksPayer} tells whether its transaction is still pending
   */
  public Execution execute(List<? extends Plan> plans) throws IOException {
    repeats.prepare(plans);
    if (hasEnded()) {
      return ending();
    }
    List<Plan> open = new ArrayList<>();
    for (Plan plan : plans) {
      Plan remaining = plan.remaining();
      if (!remaining.steps().isEmpty()) {
        open.add(remaining);
        PlanText.show(remaining, user::tell);
      }
    }
    if (open.isEmpty()) {
      return NOTHING_SENT;
    }
    repeats.announceBlockers(open);
    if (invocation.isDryRun()) {
      return new Execution.OnlyShown();
    }
    if (!user.confirms("Continue?")) {
      user.tell("Cancelled: this plan was not sent.");
      return new Execution.Declined();
    }
    return invocation.export().isPresent() ? export(open) : run(open, user::tellProgress);
  }

  /**
   * Executes a plan that is its command's whole work, for a command that would refuse or redo that
   * work when repeated. If the plan is exported for offline signing, a later run that finds its
   * transaction on chain ends at once ({@link #hasEnded}). The plan's last step must send one
   * transaction.
   */
  public Execution executeLast(Plan plan) throws IOException {
    exports.markLastPlan();
    return execute(plan);
  }

  /** Takes all steps of plans without showing them, so that no estimate delays a pause. */
  public Execution executeUnattended(List<Plan> plans) throws IOException {
    repeats.prepare(plans);
    repeats.announceBlockers(plans);
    return run(plans, user::tellProgress);
  }

  /**
   * Writes the plans' next transactions to a file, unsigned. Steps are checked against the chain's
   * present state, so the file ends before a step that depends on an earlier one in it.
   */
  private Execution export(List<Plan> plans) throws IOException {
    Execution end;
    try {
      end = run(exports.begin(plans), _ -> {});
    } catch (IOException failure) {
      if (!exports.hasBatch()) {
        throw failure;
      }
      return exports.finishBefore(String.valueOf(failure.getMessage()));
    }
    if (!exports.hasBatch()) {
      return end;
    }
    return end instanceof Execution.Skipped(String reason)
        ? exports.finishBefore(reason)
        : exports.finish();
  }

  private Execution run(List<Plan> plans, Consumer<String> progress) throws IOException {
    List<String> sent = new ArrayList<>();
    for (Plan plan : plans) {
      Execution end = run(plan, progress);
      if (!(end instanceof Execution.Executed(List<String> transactions))) {
        return end;
      }
      sent.addAll(transactions);
    }
    return new Execution.Executed(sent);
  }

  Execution run(Plan plan, Consumer<String> progress) throws IOException {
    for (Plan.Preparation preparation : plan.preparations()) {
      preparation.run();
    }
    if (plan.handling() != Plan.Handling.URGENT || !isRecorded || invocation.export().isPresent()) {
      return takeSteps(plan, progress);
    }
    try (Executor part = newPart(invocation.urgently())) {
      Execution end = part.takeSteps(plan, progress);
      part.isComplete = end.isDone();
      return end;
    }
  }

  /** Does work that belongs to no plan. */
  Execution run(Work work) throws IOException {
    return perform(work, new Turn(new Step("", work), false, Optional.empty(), new ArrayList<>()));
  }

  private Execution takeSteps(Plan plan, Consumer<String> progress) throws IOException {
    List<String> sent = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    for (Step step : plan.steps()) {
      boolean isGuarded = step.isGuarded() || plan.handling() != Plan.Handling.ORDINARY;
      Execution end;
      try {
        end = perform(step.work(), new Turn(step, isGuarded, Optional.of(progress), sent));
      } catch (IOException failure) {
        throw plan.payer().explain(step, failure);
      }
      if (end instanceof Execution.Skipped(String reason)) {
        progress.accept("skipped: " + step.description() + " (" + reason + ")");
        skipped.add("did not " + step.description() + ": " + reason);
      } else if (end.isDone()) {
        progress.accept("done: " + step.description());
      } else {
        return end;
      }
    }
    return skipped.isEmpty()
        ? new Execution.Executed(sent)
        : new Execution.Skipped(String.join("; ", skipped));
  }

  /** Does a step's work. It stops early if a transaction is skipped, or ends an exported file. */
  private Execution perform(Work all, Turn turn) throws IOException {
    // A delivery can defer the rest of its work thousands of times, so an explicit stack is used
    // instead of recursion.
    Deque<Work> open = new ArrayDeque<>(List.of(all));
    Execution end = NOTHING_SENT;
    while (end.isDone() && !open.isEmpty()) {
      switch (open.pop()) {
        case Work.PlannedTransaction<?> transaction ->
            end = submit(transaction, Optional.empty(), turn);
        case Work.WithResult<?> wanted -> end = submit(wanted, turn);
        case Work.Sequence(List<Work> inOrder) -> inOrder.reversed().forEach(open::push);
        case Work.Deferred deferred -> open.push(deferred.planning().plan());
        case Work.Checked(Step.Check isNeeded, Work work) -> {
          if (isNeeded.holds()) {
            open.push(work);
          }
        }
        case Work.AfterPending(Plan.Payer account, Work work) -> {
          awaitPending(repeats.portOf((TransactionPort.Payer) account), turn);
          open.push(work);
        }
        case Work.Attempt(Work work, Work next, Work.Recovery recovery) -> {
          try {
            end = perform(work, turn);
            open.push(next);
          } catch (IOException failure) {
            open.push(recovery.after(failure));
          }
        }
      }
    }
    return end;
  }

  private void awaitPending(TransactionPort<?> port, Turn turn) throws IOException {
    turn.progress().ifPresent(port::reportTo);
    if (isRecorded) {
      blockers.finish(port);
    }
    port.awaitPending();
  }

  // --- Transactions ---

  private <R> Execution submit(Work.WithResult<R> wanted, Turn turn) throws IOException {
    Execution end = submit(wanted.transaction(), Optional.of(wanted.handler()), turn);
    // The result of an exported transaction is not known in this run.
    return end.isDone() && exports.hasBatch() ? exports.finish() : end;
  }

  private <R> Execution submit(
      Work.PlannedTransaction<R> transaction, Optional<Work.Handler<R>> handler, Turn turn)
      throws IOException {
    Dispatch<?, R> dispatch =
        ((Dispatch.Sendable<R>) transaction).dispatch(!turn.step().label().isEmpty(), urgent);
    Execution end = sendUntilDecided(dispatch, turn);
    if (end instanceof Execution.Executed(List<String> ids) && !ids.isEmpty()) {
      R result = dispatch.result(ids.getFirst());
      turn.sent().addAll(ids);
      if (handler.isPresent()) {
        handler.get().accept(result);
      }
    }
    return end;
  }

  private <U> Execution sendUntilDecided(Dispatch<U, ?> dispatch, Turn turn) throws IOException {
    for (int attempt = 1; ; attempt++) {
      TransactionPort<U> port = dispatch.port();
      turn.progress().ifPresent(port::reportTo);
      try {
        return dispatch.overtaking().isPresent()
            ? sendUrgently(dispatch, port, turn)
            : send(dispatch, port, turn);
      } catch (IOException failure) {
        if (!dispatch.mustRetry(failure, attempt)) {
          return NOTHING_SENT;
        }
      }
    }
  }

  /** Sends ahead of the account's pending transactions, or behind them if that is not possible. */
  private <U> Execution sendUrgently(Dispatch<U, ?> dispatch, TransactionPort<U> ahead, Turn turn)
      throws IOException {
    UrgentNonces nonces = urgent.orElseThrow();
    Dispatch.Overtaking<U> overtaking = dispatch.overtaking().orElseThrow();
    overtaking.take(nonces.choose(ahead));
    try {
      return send(dispatch, ahead, turn);
    } catch (IOException failure) {
      TransactionPort<U> behind = overtaking.portBehind(failure).orElseThrow(() -> failure);
      Optional<String> earlier = nonces.onNotReplaced(behind, turn.step().description(), failure);
      if (earlier.isPresent()) {
        return new Execution.Executed(List.of(earlier.get()));
      }
      overtaking.queueBehind();
      return send(dispatch, behind, turn);
    }
  }

  /** Makes one attempt, or exports the transaction if its account has no signer. */
  private <U> Execution send(Dispatch<U, ?> dispatch, TransactionPort<U> port, Turn turn)
      throws IOException {
    if (!isRecorded) {
      return sendUnrecorded(dispatch, port);
    }
    if (invocation.isDryRun()) {
      throw new IllegalStateException("a dry run must not send");
    }
    if (port.exporter().isPresent()) {
      return addToFile(dispatch, port, turn);
    }
    return exports.hasBatch() ? exports.finish() : sendRecorded(dispatch, port, turn);
  }

  private <U> Execution sendRecorded(Dispatch<U, ?> dispatch, TransactionPort<U> port, Turn turn)
      throws IOException {
    // Concurrent payments would otherwise compete for one nonce.
    Optional<String> lock =
        invocation.isPayment() && port.sender().hasNonces()
            ? Optional.of(journal.awaitTurn(port.sender()))
            : Optional.empty();
    Optional<TransactionRecord> rival =
        blockers.superseded(port.sender()).filter(one -> one.sender().hasNonces());
    try {
      blockers.finish(port);
      Optional<U> unsigned = dispatch.build();
      if (unsigned.isEmpty()) {
        return new Execution.Skipped(dispatch.whySkipped());
      }
      Journal.Place recorded = journal.append(List.of(sign(port, unsigned.get(), turn)));
      return new Execution.Executed(List.of(tracker.broadcast(port, recorded)));
    } catch (TransactionPort.Dropped dropped) {
      if (rival.isPresent() && !invocation.isUrgent()) {
        // The new transaction may have been dropped because the earlier transaction with its nonce
        // was mined, so the command stops. Throwing the original reason would instead cause another
        // attempt with the next nonce, without repeating the step's checks.
        user.tellProgress(String.valueOf(dropped.getMessage()));
        throw repeats.stalePlan(rival.get());
      }
      throw dropped.reason();
    } finally {
      if (lock.isPresent()) {
        journal.release(lock.get());
      }
    }
  }

  private <U> Execution addToFile(Dispatch<U, ?> dispatch, TransactionPort<U> port, Turn turn)
      throws IOException {
    Optional<U> unsigned = dispatch.build();
    if (unsigned.isEmpty()) {
      return new Execution.Skipped(dispatch.whySkipped());
    }
    boolean isAdded =
        exports.add(
            port.exporter().orElseThrow(),
            unsigned.get(),
            turn.step().label(),
            prepared -> toRecord(port, prepared, turn));
    return isAdded && dispatch.leavesFileOpen() ? NOTHING_SENT : exports.finish();
  }

  private static <U> Execution sendUnrecorded(Dispatch<U, ?> dispatch, TransactionPort<U> port)
      throws IOException {
    port.requireMaySendUnrecorded();
    Optional<U> unsigned = dispatch.build();
    if (unsigned.isEmpty()) {
      return new Execution.Skipped(dispatch.whySkipped());
    }
    try {
      SignedTransaction signed = port.sign(unsigned.get(), Optional.empty(), /* collisions= */ 0);
      TransactionRecord unstored = TransactionRecord.unstored(port.sender(), signed);
      return new Execution.Executed(List.of(port.send(unstored, _ -> true).id()));
    } catch (TransactionPort.Dropped dropped) {
      throw dropped.reason();
    }
  }

  private <U> TransactionRecord sign(TransactionPort<U> port, U unsigned, Turn turn)
      throws IOException {
    labelled.requireKnown(port.sender(), turn.step().label());
    Optional<TransactionRecord> earlier = repeats.superseded(port);
    for (int attempt = 0; attempt < VARIATIONS_MAX; attempt++) {
      SignedTransaction signed = port.sign(unsigned, earlier, attempt);
      TransactionRecord next = toRecord(port, signed, turn);
      exports.requireNoFilePays(port, next);
      if (earlier.isPresent() && !invocation.isUrgent()) {
        Blockers.requireExclusive(earlier.get(), signed, next.kind());
      }
      if (journal.claim(journal.own(), next)) {
        if (port.sender().hasNonces()
            || earlier.filter(one -> one.signed().equals(signed)).isPresent()) {
          blockers.forgetSuperseded(port.sender());
        }
        return next;
      }
    }
    throw new IOException("too many recorded payments equal this one, and have its nonce");
  }

  private TransactionRecord toRecord(TransactionPort<?> port, SignedTransaction signed, Turn turn) {
    Step step = turn.step();
    Kind usual = turn.isGuarded() ? Kind.GUARDED : Kind.PLAIN;
    return new TransactionRecord(
        port.sender(),
        step.description(),
        step.payment(),
        step.label(),
        invocation.isPayment() && !step.label().isEmpty() ? Kind.PAYMENT : usual,
        clock.millis(),
        port.checkpoints(signed),
        signed,
        Status.SIGNED,
        signed.ids().getLast());
  }
}
