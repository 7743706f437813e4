package dev.mallard.bridge.send;

import dev.mallard.bridge.send.Journal.Place;
import dev.mallard.bridge.send.TransactionPort.Sender;
import dev.mallard.bridge.send.TransactionRecord.Status;
import dev.mallard.family.model.Plan;
import dev.mallard.family.model.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends the transactions of one run of a command: it builds, signs, records and only then sends
 * each. Wallets find the runner through the command's thread, so no command can bypass it.
 *
 * <p>Most commands work towards a state that the chain shows. Their repeat only has to finish what
 * is pending before it plans. A payment leaves no such state, so its steps have labels, and the
 * record of its idempotency key says which of them have executed.
 */
public final class Runner {
  /** The label of a step that {@code transfer --follow} can find. */
  public static final String TRANSFER = "transfer";

  /** After this time, a step that no pool holds has stale checks, and a new one takes its nonce. */
  private static final Duration RESEND_AGE_MAX = Duration.ofMinutes(5);

  /** After this time, an executed step that is no payment may be wanted again. */
  private static final Duration REUSE_AGE_MAX = Duration.ofHours(1);

  private static final ScopedValue<Runner> CURRENT = ScopedValue.newInstance();
  private static final ScopedValue<String> STEP = ScopedValue.newInstance();
  private static final ScopedValue<String> LABEL = ScopedValue.newInstance();

  private final Invocation invocation;
  private final Invocation.User user;
  private final InstantSource clock;
  private final Journal journal;
  private final Set<Sender> resumed = new HashSet<>();

  /** The keys of the interrupted runs that this one repeats. */
  private final Set<String> repeated = new HashSet<>();

  /** The transactions of other runs that this payment would duplicate. */
  private final Set<String> duplicated = new HashSet<>();

  /** The executed transactions of earlier runs that this one must not send again. */
  private final List<TransactionRecord> executed = new ArrayList<>();

  private boolean isPaid;

  /** Creates a runner that keeps its records in the given folder. It does no I/O yet. */
  public Runner(Path folder, Invocation invocation, InstantSource clock) {
    this.invocation = invocation;
    this.user = invocation.user();
    this.clock = clock;
    this.journal = new Journal(folder, invocation, clock);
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
      close(code == 0 || (code > 0 && isPaid));
    }
  }

  private void close(boolean isComplete) {
    if (isComplete && !invocation.isPayment()) {
      journal.close(_ -> true); // The chain is in the wanted state.
      return;
    }
    RunRecord own = journal.own();
    if (!isComplete
        && invocation.isPayment()
        && invocation.key().isEmpty()
        && own.has(TransactionRecord::counts)) {
      user.warn("this payment is unfinished. " + advice(own));
    }
    journal.close(run ->
        !run.has(one -> one.status().isOpen())
            && (isComplete || !run.has(TransactionRecord::counts)));
  }

  // --- For wallets ---

  /** Builds, signs, records and sends a transaction, and returns the id that a block includes. */
  public static <U> String send(TransactionPort<U> port, TransactionPort.Builder<U> builder)
      throws IOException {
    if (CURRENT.isBound()) {
      return CURRENT.get().sendRecorded(port, builder);
    }
    try {
      return port.send(newRecord(port, port.sign(builder.build()), Map.of()), _ -> {}).id();
    } catch (TransactionPort.Dropped dropped) {
      throw dropped.reason();
    }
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

  /**
   * Finishes the pooled transactions of interrupted runs, behind which a new one would wait. One
   * that no pool holds is left alone, because the user may have meant to abort it.
   */
  public static void unblock(TransactionPort<?> port) throws IOException {
    if (CURRENT.isBound() && port.sender().hasNonces()) {
      Runner runner = CURRENT.get();
      runner.forOpenOfOthers(
          port.sender(),
          place -> {
            TransactionRecord found = runner.lookUp(port, place);
            if (found.status() == Status.POOLED) {
              runner.user.tell("An earlier " + found.describe() + ", and must execute first.");
              runner.finish(port, place);
            }
          });
    }
  }

  private <U> String sendRecorded(TransactionPort<U> port, TransactionPort.Builder<U> builder)
      throws IOException {
    if (invocation.isDryRun()) {
      throw new IllegalStateException("a dry run must not send");
    }
    // Concurrent equal payments would otherwise sign the same bytes, and both count them as theirs.
    Optional<String> turn =
        invocation.isPayment() && port.sender().hasNonces()
            ? Optional.of(journal.awaitTurn(port.sender()))
            : Optional.empty();
    try {
      unblock(port);
      SignedTransaction signed = port.sign(builder.build());
      return broadcast(port, journal.append(newRecord(port, signed, port.checkpoints(signed))));
    } catch (TransactionPort.Dropped dropped) {
      throw dropped.reason();
    } finally {
      if (turn.isPresent()) {
        journal.release(turn.get());
      }
    }
  }

  private static TransactionRecord newRecord(
      TransactionPort<?> port, SignedTransaction signed, Map<Long, String> checkpoints) {
    return new TransactionRecord(
        port.sender(),
        STEP.orElse(""),
        LABEL.orElse(""),
        checkpoints,
        signed,
        Status.SIGNED,
        signed.ids().getLast());
  }

  private String broadcast(TransactionPort<?> port, Place place) throws IOException {
    try {
      TransactionRecord included =
          port.send(
              journal.get(place),
              replaced -> journal.put(place, journal.get(place).with(replaced)));
      settle(port, place, included);
      return included.id();
    } catch (TransactionPort.Dropped dropped) {
      journal.settle(place, Status.DROPPED, journal.get(place).id());
      throw dropped;
    }
  }

  private void finish(TransactionPort<?> port, Place place) throws IOException {
    try {
      String _ = broadcast(port, place);
      user.tell("The earlier " + journal.get(place).describe() + ".");
    } catch (TransactionPort.Dropped dropped) {
      user.tell("The earlier " + journal.get(place).describe() + ": " + dropped.getMessage());
    }
  }

  private TransactionRecord lookUp(TransactionPort<?> port, Place place) throws IOException {
    TransactionRecord found = port.lookUp(journal.get(place));
    // These two describe the node that was asked, and another node may know more.
    if (found.status() != Status.UNKNOWN && found.status() != Status.OTHER_CHAIN) {
      settle(port, place, found);
    }
    return found;
  }

  /**
   * Records a transaction's status. If it has used its nonce, first drops its rivals in other
   * records: an equal payment may even have the same hash, and only one of them has been made.
   */
  private void settle(TransactionPort<?> port, Place place, TransactionRecord found) {
    boolean isIncluded = found.status() == Status.EXECUTED || found.status() == Status.REVERTED;
    if (isIncluded && found.sender().hasNonces() && journal.get(place).status().isOpen()) {
      try {
        forOpenOfOthers(
            found.sender(),
            other -> {
              TransactionRecord rival = journal.get(other);
              if (!other.equals(place)
                  && rival.signed().slot() == found.signed().slot()
                  && port.lookUp(rival).status() != Status.OTHER_CHAIN) {
                journal.settle(other, Status.DROPPED, rival.id());
              }
            });
      } catch (IOException failure) {
        user.warn("the record of an interrupted run was not updated: " + failure.getMessage());
      }
    }
    journal.settle(place, found.status(), found.id());
  }

  @FunctionalInterface
  private interface Visitor {
    void visit(Place place) throws IOException;
  }

  private void forOpenOfOthers(Sender sender, Visitor visitor) throws IOException {
    Predicate<TransactionRecord> isOpen =
        one -> one.sender().equals(sender) && one.status().isOpen();
    for (RunRecord run : journal.others(isOpen)) {
      boolean wasHeld = journal.holds(run.key());
      try {
        if (wasHeld || journal.adopt(run.key())) {
          for (Place place : journal.places(run.key(), isOpen)) {
            visitor.visit(place);
          }
        }
      } finally {
        if (!wasHeld) {
          journal.release(run.key());
        }
      }
    }
  }

  // --- Repeats ---

  private void resumeOnce(TransactionPort<?> port) throws IOException {
    if (resumed.contains(port.sender())) {
      return;
    }
    if (invocation.key().isPresent()) {
      continueRun(port, journal.own());
    }
    for (RunRecord run : journal.others(one -> one.sender().equals(port.sender()))) {
      if (!run.request().equals(journal.own().request())) {
        continue;
      }
      if (invocation.isPayment()) {
        warnOfDuplicate(port, run);
      } else if (journal.adopt(run.key())) {
        continueRun(port, run);
      }
    }
    resumed.add(port.sender());
  }

  private void continueRun(TransactionPort<?> port, RunRecord run) throws IOException {
    Duration age =
        invocation.isPayment()
            ? Duration.ZERO
            : Duration.ofMillis(clock.millis() - run.startedMillis());
    boolean isResent = age.compareTo(RESEND_AGE_MAX) < 0 || !port.sender().hasNonces();
    for (Place place :
        journal.places(
            run.key(),
            one -> one.sender().equals(port.sender()) && (one.counts() || one.status().isOpen()))) {
      TransactionRecord found = lookUp(port, place);
      if (found.status() == Status.UNKNOWN || found.status() == Status.OTHER_CHAIN) {
        onUntraceable(found);
        continue;
      }
      user.tell("An earlier run's " + found.describe() + ".");
      if (found.status() == Status.POOLED || (found.status() == Status.MISSING && isResent)) {
        if (invocation.isDryRun()) {
          user.tell("Without --dry-run, this command finishes it, and does not repeat its step.");
        } else if (user.confirms("Finish it?")) {
          finish(port, place);
        } else {
          throw new IOException("cancelled: the earlier " + found.describe());
        }
      }
      if (journal.get(place).status() == Status.EXECUTED
          && (found.status().isOpen() || age.compareTo(REUSE_AGE_MAX) < 0)) {
        executed.add(journal.get(place));
      }
    }
  }

  /** Refuses to continue a payment. For any other step, the chain's state decides. */
  private void onUntraceable(TransactionRecord found) throws IOException {
    if (invocation.isPayment() && !found.label().isEmpty()) {
      throw new IOException(
          ("the idempotency key's " + found.describe() + ". Nothing was sent: ")
              + (found.status() == Status.UNKNOWN
                  ? "repeat this later or with an archive node, or check the account and choose a new key"
                  : "choose a new key"));
    }
    if (found.status() == Status.UNKNOWN) {
      user.warn("an earlier run's " + found.describe());
    }
  }

  private void warnOfDuplicate(TransactionPort<?> port, RunRecord run) throws IOException {
    if (journal.own().has(TransactionRecord::counts)) {
      return; // This run continues a payment, and begins none.
    }
    for (TransactionRecord recorded : run.transactions()) {
      if (recorded.sender().equals(port.sender())
          && recorded.counts()
          && !duplicated.contains(recorded.id())) {
        TransactionRecord found = port.lookUp(recorded);
        if (found.counts()) {
          duplicated.add(recorded.id());
          repeated.add(run.key());
          user.warn(
              "this repeats an unfinished payment, and pays again: the earlier "
                  + found.describe()
                  + ". "
                  + advice(run));
        }
      }
    }
  }

  // --- For commands ---

  /** Returns the transaction with which an earlier run has executed the labelled step. */
  public static Optional<TransactionRecord> executed(Plan.Payer payer, String label)
      throws IOException {
    if (!CURRENT.isBound() || !(payer instanceof TransactionPort.Payer wallet)) {
      return Optional.empty();
    }
    resume(wallet.port());
    Sender sender = wallet.port().sender();
    return CURRENT.get().executed.stream()
        .filter(one -> one.sender().equals(sender) && one.label().equals(label))
        .findFirst();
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
    return () -> runWith(LABEL, label, task);
  }

  private static void runWith(ScopedValue<String> name, String value, Step.Task task)
      throws IOException {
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
          // Other arguments can spell the same payment.
          for (RunRecord run :
              journal.others(one -> one.counts() && plan.descriptions().contains(one.step()))) {
            warnOfDuplicate(wallet.port(), run);
          }
        } else if (journal.own().has(one -> one.status().isOpen())) {
          continueRun(wallet.port(), journal.own());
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

  /** Returns whether the user has been warned that this payment may have been made already. */
  public boolean mayPayAgain() {
    return invocation.isPayment() && (!duplicated.isEmpty() || journal.hasSeenDamage());
  }

  /** Executes plans that were prepared and confirmed. */
  public void execute(List<Plan> plans, Consumer<String> progress) throws IOException {
    for (Plan plan : plans) {
      plan.with(
              plan.steps().stream()
                  .map(step ->
                      step.with(
                          step.isDone(), () -> runWith(STEP, step.description(), step.task())))
                  .toList())
          .run(progress);
    }
    isPaid = invocation.isPayment();
    // The user has chosen to pay again, so these runs need no further warning.
    repeated.forEach(journal::archive);
  }

  /** Returns the ids of all recorded versions of a transaction, beginning with the given one. */
  public List<String> versions(String id) {
    return journal.versions(id);
  }

  /** Prevents new transactions, and returns lines that say what is pending. Thread-safe. */
  public List<String> interrupt() {
    List<String> lines = new ArrayList<>();
    for (RunRecord run : journal.stop()) {
      for (TransactionRecord one : run.transactions()) {
        if (one.status().isOpen() || one.counts()) {
          lines.add("Interrupted: " + one.describe() + ".");
          if (one.label().equals(TRANSFER)) {
            lines.add("Follow it with: mallard transfer --follow " + one.signed().reference());
          }
        }
      }
    }
    if (!lines.isEmpty()) {
      boolean hasBegun = !invocation.isPayment() || !journal.own().transactions().isEmpty();
      lines.add(hasBegun ? advice(journal.own()) + "." : "This run has sent no new payment.");
    }
    return lines;
  }

  private String advice(RunRecord run) {
    if (!journal.isRecording()) {
      return "Look its transactions up before you repeat the command";
    }
    return invocation.isPayment()
        ? "To finish it without paying twice, repeat its command with --idempotency-key "
            + run.key()
        : "Repeat the command to finish it";
  }
}
