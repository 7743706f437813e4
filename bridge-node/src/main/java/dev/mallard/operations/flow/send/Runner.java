package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Journal.Place;
import dev.mallard.operations.flow.send.TransactionPort.Sender;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Sends the transactions of one run of a command: it builds, signs, records and only then sends
 * each. Wallets find the runner through the command's thread. On any other thread they refuse to
 * send, unless they {@linkplain TransactionPort#maySendUnrecorded may send without a record}.
 *
 * <p>Most commands work towards a state that the chain shows. Their repeat only has to finish what
 * is pending before it plans. A payment leaves no such state, so its steps have labels, and the
 * record that its repeat continues says which of them have executed.
 */
public final class Runner {
  /** The label of a step that {@code transfer --follow} can find. */
  public static final String TRANSFER = "transfer";

  /** After this time, a step that no pool holds has stale checks, and a new one takes its nonce. */
  private static final Duration RESEND_AGE_MAX = Duration.ofMinutes(5);

  private static final int VARIATIONS_MAX = 32;

  private record CurrentStep(String description, String payment, Kind kind) {
    static final CurrentStep NONE = new CurrentStep("", "", Kind.PLAIN);

    static CurrentStep of(Plan plan, Step step) {
      boolean isGuarded = plan.isGuarded() || !step.permanentEffects().isEmpty();
      return new CurrentStep(
          step.description(), step.payment(), isGuarded ? Kind.GUARDED : Kind.PLAIN);
    }
  }

  private static final ScopedValue<Runner> CURRENT = ScopedValue.newInstance();
  private static final ScopedValue<CurrentStep> STEP = ScopedValue.newInstance();
  private static final ScopedValue<String> LABEL = ScopedValue.newInstance();

  private final Path folder;
  private final Invocation invocation;
  private final Invocation.User user;
  private final InstantSource clock;
  private final Journal journal;
  private final Tracker tracker;
  private final Blockers blockers;
  private final UrgentNonces urgent;
  private final LabelledSteps labelled;
  private final Exports exports;
  private final Set<Sender> resumed = new HashSet<>();
  private final RepeatedPayments repeated;
  private boolean isRefunded;

  /** The runners of this command's rounds and urgent parts that are running. */
  private final Set<Runner> parts = ConcurrentHashMap.newKeySet();

  /** Creates a runner that keeps its records in the given folder. It does no I/O yet. */
  public Runner(Path folder, Invocation invocation, InstantSource clock) {
    this.folder = folder;
    this.invocation = invocation;
    this.user = invocation.user();
    this.clock = clock;
    this.journal = new Journal(folder, invocation, clock);
    this.tracker = new Tracker(journal, user, clock);
    this.blockers = new Blockers(invocation, tracker);
    this.urgent =
        new UrgentNonces(tracker, blockers, () -> STEP.orElse(CurrentStep.NONE).description());
    this.repeated = new RepeatedPayments(tracker);
    this.labelled = new LabelledSteps(tracker);
    this.exports = new Exports(invocation, tracker, labelled);
  }

  /** Returns the runner of this thread's command. Test networks also send outside commands. */
  public static Optional<Runner> current() {
    return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
  }

  /** Runs a command with this runner, and returns its exit code. */
  public int run(ScopedValue.CallableOp<Integer, IOException> command) throws IOException {
    int code = -1;
    try {
      if (invocation.key().isPresent()) {
        journal.claimKey();
      }
      code = ScopedValue.where(CURRENT, this).call(command);
      return code;
    } finally {
      close(code == 0 || (code > 0 && isRefunded));
    }
  }

  /**
   * Runs one round of a command that repeats its work indefinitely. Each round has a record of its
   * own, and continues those of failed rounds as a repeated command would.
   */
  public int runRound(ScopedValue.CallableOp<Integer, IOException> round) throws IOException {
    return runPart(invocation, round);
  }

  private int runPart(Invocation properties, ScopedValue.CallableOp<Integer, IOException> work)
      throws IOException {
    Runner runner = new Runner(folder, properties, clock);
    parts.add(runner);
    try {
      return runner.run(work);
    } finally {
      parts.remove(runner);
    }
  }

  /**
   * Runs a task whose transactions replace the account's pending ones, as those of {@code mallard
   * pause} do. They must do no harm if they execute twice.
   */
  public void runUrgently(Step.Task task) throws IOException {
    if (invocation.export().isPresent()) {
      task.execute();
      return;
    }
    int _ =
        runPart(
            invocation.urgently(),
            () -> {
              task.execute();
              return 0;
            });
  }

  private void close(boolean isComplete) {
    if (isComplete && !invocation.isPayment()) {
      exports.warnOfOutstanding();
      journal.close(_ -> true); // The chain is in the wanted state.
      return;
    }
    if (!isComplete && invocation.isPayment() && journal.own().has(TransactionRecord::counts)) {
      user.warn("this payment is unfinished. " + journal.advice());
    }
    journal.close(run ->
        !run.has(one -> one.status().isOpen() && !run.hasExecutedAtNonceOf(one))
            && (isComplete || !run.has(TransactionRecord::counts)));
  }

  // --- For wallets ---

  /**
   * Builds, signs, records and sends a transaction, and returns the id that a block includes.
   *
   * @throws Exported if the account has no signer, so that the result is not known in this run
   * @throws IllegalStateException if this thread has no runner, and the account needs records
   */
  public static <U> String send(TransactionPort<U> port, TransactionPort.Builder<U> builder)
      throws IOException {
    if (CURRENT.isBound()) {
      return CURRENT.get().sendRecorded(port, builder);
    }
    port.requireMaySendUnrecorded();
    try {
      SignedTransaction signed = port.sign(builder.build(), Optional.empty(), /* collisions= */ 0);
      return port.send(TransactionRecord.unstored(port.sender(), signed), _ -> true).id();
    } catch (TransactionPort.Dropped dropped) {
      throw dropped.reason();
    }
  }

  /** Adds a transaction whose result the step does not need to the exported file. */
  public static <U> void export(TransactionPort<U> port, U unsigned) throws IOException {
    Runner runner =
        CURRENT.orElseThrow(() -> new IllegalStateException("an export must be inside Runner.run"));
    runner.exports.add(
        port.exporter().orElseThrow(),
        unsigned,
        LABEL.orElse(""),
        prepared -> runner.toRecord(port, prepared));
  }

  /** Prints a line of progress, if this thread runs a command. */
  public static void tell(String line) {
    current().ifPresent(runner -> runner.user.tell("  " + line));
  }

  /**
   * Returns whether the current step has a label, and so is distinct from any equal transaction.
   */
  public static boolean isLabelled() {
    return LABEL.isBound();
  }

  /** Deals with what interrupted runs of this command have sent from an account. */
  public static void resume(TransactionPort<?> port) throws IOException {
    if (CURRENT.isBound()) {
      CURRENT.get().resumeOnce(port);
    }
  }

  /** Returns the slot of an earlier transaction whose place the account's next one takes. */
  public static Optional<Long> supersededSlot(Sender sender) {
    return current().flatMap(runner -> runner.blockers.supersededSlot(sender));
  }

  /** Returns the source of this thread's nonces if its command is urgent. */
  public static Optional<UrgentNonces> urgentNonces() {
    return current().filter(runner -> runner.invocation.isUrgent()).map(runner -> runner.urgent);
  }

  /** Finishes the pooled transactions of interrupted runs, behind which a new one would wait. */
  public static void unblock(TransactionPort<?> port) throws IOException {
    if (CURRENT.isBound()) {
      CURRENT.get().blockers.finish(port);
    }
  }

  private <U> String sendRecorded(TransactionPort<U> port, TransactionPort.Builder<U> builder)
      throws IOException {
    if (invocation.isDryRun()) {
      throw new IllegalStateException("a dry run must not send");
    }
    if (port.exporter().isPresent()) {
      export(port, builder.build());
    }
    exports.finishIfAny();
    // Concurrent payments would otherwise compete for one nonce.
    Optional<String> turn =
        invocation.isPayment() && port.sender().hasNonces()
            ? Optional.of(journal.awaitTurn(port.sender()))
            : Optional.empty();
    Optional<TransactionRecord> rival =
        blockers.superseded(port.sender()).filter(one -> one.sender().hasNonces());
    try {
      blockers.finish(port);
      return tracker.broadcast(port, journal.append(List.of(sign(port, builder.build()))));
    } catch (TransactionPort.Dropped dropped) {
      if (rival.isPresent() && !invocation.isUrgent()) {
        // Given the reason itself, a wallet would try the next nonce without the step's checks.
        user.tell("  " + dropped.getMessage());
        throw stalePlan(rival.get());
      }
      throw dropped.reason();
    } finally {
      if (turn.isPresent()) {
        journal.release(turn.get());
      }
    }
  }

  private <U> TransactionRecord sign(TransactionPort<U> port, U unsigned) throws IOException {

    labelled.requireKnown(port.sender(), LABEL.orElse(""));
    Optional<TransactionRecord> earlier = superseded(port);
    for (int attempt = 0; attempt < VARIATIONS_MAX; attempt++) {
      SignedTransaction signed = port.sign(unsigned, earlier, attempt);
      TransactionRecord next = toRecord(port, signed);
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

  private TransactionRecord toRecord(TransactionPort<?> port, SignedTransaction signed) {
    CurrentStep step = STEP.orElse(CurrentStep.NONE);
    Kind kind = invocation.isPayment() && isLabelled() ? Kind.PAYMENT : step.kind();
    return new TransactionRecord(
        port.sender(),
        step.description(),
        step.payment(),
        LABEL.orElse(""),
        kind,
        clock.millis(),
        port.checkpoints(signed),
        signed,
        Status.SIGNED,
        signed.ids().getLast());
  }

  /** Returns the transaction to supersede, whose state may have changed since the planning. */
  private Optional<TransactionRecord> superseded(TransactionPort<?> port) throws IOException {
    Optional<TransactionRecord> earlier = blockers.superseded(port.sender());
    if (earlier.isEmpty() || earlier.get().signed().slot() >= port.firstOpenSlot()) {
      return earlier;
    }
    blockers.forgetSuperseded(port.sender());
    if (invocation.isUrgent()) {
      return Optional.empty();
    }
    throw stalePlan(earlier.get());
  }

  private IOException stalePlan(TransactionRecord earlier) {
    resumed.remove(earlier.sender());
    return new IOException(
        "the earlier transaction "
            + earlier.id()
            + " may have executed since this was planned: repeat the command");
  }

  // --- Repeats ---

  private void resumeOnce(TransactionPort<?> port) throws IOException {
    if (!resumed.contains(port.sender())) {
      warnIfUrgent(() -> resumeRuns(port));
      resumed.add(port.sender());
    }
  }

  /** Runs work on earlier runs, whose failure must not stop an urgent command. */
  private void warnIfUrgent(Step.Task work) throws IOException {
    try {
      work.execute();
    } catch (IOException failure) {
      if (!invocation.isUrgent()) {
        throw failure;
      }
      user.warn("this command goes on despite an earlier one: " + failure.getMessage());
    }
  }

  private void resumeRuns(TransactionPort<?> port) throws IOException {
    if (invocation.isPayment()) {
      repeated.resume(port);
      if (journal.isContinued()) {
        continueRun(port, journal.own());
        return;
      }
    }
    for (RunRecord run : journal.others(one -> one.sender().equals(port.sender()))) {
      if (!run.request().equals(journal.own().request())
          || (invocation.isPayment() && (port.exporter().isPresent() || !run.isOnlyPreparing()))) {
        continue;
      }
      if (journal.adopt(run.key())) {
        if (invocation.isPayment() && !journal.get(run.key()).isOnlyPreparing()) {
          journal.release(run.key()); // It has paid before it was locked.
          throw new IOException("an equal payment has just been made: repeat this to check it");
        }
        continueRun(port, run);
      } else if (port.exporter().isPresent()) {
        throw new IOException(
            "another command holds the record of this export: repeat this one when it has ended");
      }
    }
  }

  private void continueRun(TransactionPort<?> port, RunRecord run) throws IOException {
    if (port.exporter().isPresent()) {
      exports.resume(port, run);
      return;
    }
    for (Place place :
        journal.places(
            run.key(),
            one -> one.sender().equals(port.sender()) && (one.counts() || one.status().isOpen()))) {
      boolean wasOpen = journal.get(place).status().isOpen();
      // A search can read 1,000 blocks, and sending a group again is safe without one.
      boolean skipsSearch = invocation.isUrgent() && !port.sender().hasNonces();
      TransactionRecord found = skipsSearch ? journal.get(place) : tracker.lookUp(port, place);
      if (found.status().isUndecided()) {
        labelled.note(run, found);
        tracker.onUndecided(found);
        continue;
      }
      user.tell("An earlier run's " + found.describe() + ".");
      if (found.status().isOpen()) {
        continueOpen(port, place);
      }
      TransactionRecord result = journal.get(place);
      labelled.note(run, result);
      if (result.status() == Status.REVERTING) {
        tracker.onUndecided(result);
      } else if (result.status() == Status.EXECUTED && wasOpen && result.kind() == Kind.GUARDED) {
        user.warn(
            "the earlier " + result.describe() + " after its command ended: check its result");
      }
    }
  }

  private void continueOpen(TransactionPort<?> port, Place place) throws IOException {
    TransactionRecord open = journal.get(place);
    boolean hasNonces = port.sender().hasNonces();
    if (invocation.isUrgent() && hasNonces && open.signed().slot() > port.firstOpenSlot()) {
      return; // It waits behind another transaction, whose nonce this run may take.
    }
    boolean isStale =
        hasNonces
            && !port.mayHaveOtherNonce(open)
            && open.status() == Status.MISSING
            && !tracker.isYounger(open, RESEND_AGE_MAX);
    if (open.kind() == Kind.GUARDED || isStale) {
      if (!invocation.isDryRun()) {
        tracker.await(port, place);
      }
      if (journal.get(place).status().isOpen()) {
        user.tell("Its step is checked and planned again, and takes its place.");
        blockers.supersede(journal.get(place));
      }
    } else if (invocation.isDryRun()) {
      user.tell("Without --dry-run, this command finishes it, and does not repeat its step.");
    } else if (user.confirms("Finish it?")) {
      tracker.finish(port, place);
    } else {
      throw new IOException("this command stops; the earlier " + open.describe());
    }
  }

  // --- For commands ---

  /** Returns the transaction with which an earlier run has executed the labelled step. */
  public static Optional<TransactionRecord> executed(Plan.Payer payer, String label)
      throws IOException {
    return resumedSender(payer)
        .flatMap(sender -> CURRENT.get().labelled.find(sender, label, Status.EXECUTED));
  }

  /**
   * Returns the newest transaction of this command whose label has the prefix, and that has
   * executed or may. The rest of its label can hold what its step was planned from.
   */
  public static Optional<TransactionRecord> newest(Plan.Payer payer, String prefix)
      throws IOException {
    return resumedSender(payer).flatMap(sender -> CURRENT.get().labelled.newest(sender, prefix));
  }

  /** Notes whether the command's payment goes back to its payer, so that a repeat is a new one. */
  public static void setRefunded(boolean isRefunded) {
    current().ifPresent(runner -> runner.isRefunded = isRefunded);
  }

  /** Removes the labels with the prefix from this command's records. */
  public static void forget(Plan.Payer payer, String prefix) throws IOException {
    resumedSender(payer).ifPresent(sender -> CURRENT.get().labelled.forget(sender, prefix));
  }

  private static Optional<Sender> resumedSender(Plan.Payer payer) throws IOException {
    if (!CURRENT.isBound() || !(payer instanceof TransactionPort.Payer wallet)) {
      return Optional.empty();
    }
    resume(wallet.port());
    return Optional.of(wallet.port().sender());
  }

  /**
   * Labels a plan's last steps, each of which sends one transaction, so that a run that continues
   * this one skips them once they have executed. Labels are stored, so they must never change.
   */
  public static Plan once(Plan plan, List<String> labels) {
    List<Step> steps = new ArrayList<>(plan.steps());
    int index = steps.size() - labels.size();
    for (String label : labels) {
      Step step = steps.get(index);
      steps.set(
          index++,
          step.with(
              () -> executed(plan.payer(), label).isPresent() || step.isDone().holds(),
              labelled(label, step.task())));
    }
    return plan.with(steps);
  }

  /** Returns the id of the labelled transaction, and sends it unless an earlier run has. */
  public static String once(
      Plan.Payer payer, String label, ScopedValue.CallableOp<String, IOException> send)
      throws IOException {
    Optional<TransactionRecord> earlier = executed(payer, label);
    return earlier.isPresent() ? earlier.get().id() : ScopedValue.where(LABEL, label).call(send);
  }

  /** Returns a task whose transaction {@link #executed} finds by the label. */
  public static Step.Task labelled(String label, Step.Task task) {
    Step.Task labelled = () -> runWith(LABEL, label, task);
    return labelled.costing(task.cost());
  }

  /** Labels a step's transaction. The chain's state still decides whether the step is done. */
  public static Step labelled(String label, Step step) {
    return step.with(step.isDone(), labelled(label, step.task()));
  }

  private static <T> void runWith(ScopedValue<T> name, T value, Step.Task task) throws IOException {
    boolean _ =
        ScopedValue.where(name, value)
            .call(() -> {
              task.execute();
              return true;
            });
  }

  /** Deals with the earlier runs of the plans' accounts, before the plans are checked and shown. */
  public void prepare(List<Plan> plans) throws IOException {
    for (Plan plan : plans) {
      if (plan.payer() instanceof TransactionPort.Payer wallet) {
        resumeOnce(wallet.port());
        if (invocation.isPayment()) {
          List<String> payments =
              plan.steps().stream().map(Step::payment).filter(one -> !one.isEmpty()).toList();
          repeated.requireNew(wallet.port(), payments);
        } else if (journal.own().has(one -> one.status().isOpen())) {
          warnIfUrgent(() -> continueRun(wallet.port(), journal.own()));
        }
      }
    }
    if (invocation.key().isPresent()
        && journal.own().has(one -> one.counts() && !resumed.contains(one.sender()))) {
      throw new IOException(
          "the idempotency key "
              + journal.own().key()
              + " was used with another account or chain: choose a new key for a new payment");
    }
  }

  /** Names the transactions behind which the plans would wait, before the plans are confirmed. */
  public void announceBlockers(List<Plan> plans) throws IOException {
    for (Plan plan : plans) {
      if (plan.payer() instanceof TransactionPort.Payer wallet) {
        warnIfUrgent(() -> blockers.announce(wallet.port()));
      }
    }
  }

  /** Returns whether this run has found an earlier run's exported transaction on chain. */
  public boolean hasExecutedExport() {
    return exports.hasFoundExecution();
  }

  /** Notes that the next plan completes the command, so an export ends once that has executed. */
  public void markLastPlan() {
    exports.markLastPlan();
  }

  /** Executes plans that were prepared and confirmed. */
  public void execute(List<Plan> plans, Consumer<String> progress) throws IOException {
    if (invocation.export().isPresent()) {
      exports.collect(plans, own -> runSteps(own, _ -> {}));
    } else {
      runSteps(plans, progress);
    }
  }

  private static void runSteps(List<Plan> plans, Consumer<String> progress) throws IOException {
    for (Plan plan : plans) {
      plan.with(
              plan.steps().stream()
                  .map(step ->
                      step.with(
                          step.isDone(),
                          () -> runWith(STEP, CurrentStep.of(plan, step), step.task())))
                  .toList())
          .run(progress);
    }
  }

  /** Returns the ids of all recorded versions of a transaction, beginning with the given one. */
  public List<String> versions(String id) {
    return journal.versions(id);
  }

  /** Prevents new transactions, and returns lines that say what is pending. Thread-safe. */
  public List<String> interrupt() {
    List<String> lines = new ArrayList<>(Interruption.stop(journal));
    parts.forEach(running -> lines.addAll(running.interrupt()));
    return lines;
  }
}
