package dev.mallard.operations.flow.send;

import dev.mallard.chain.AtomicFile;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.flow.send.Journal.Place;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Records and writes the unsigned transactions that a run exports for offline signing, and follows
 * those of earlier runs. A command has at most one outstanding file. Until that file has executed,
 * expired or been discarded, a repeated command points to it instead of writing another.
 */
final class Exports {
  /**
   * The key in {@link SignedTransaction#content} for the name of the file that holds the
   * transaction.
   */
  static final String FILE = "file";

  /**
   * The key in {@link SignedTransaction#content} for the number of transactions in the
   * transaction's file.
   */
  private static final String FILE_SIZE = "fileSize";

  /**
   * The key in {@link SignedTransaction#content} that marks the transaction whose execution
   * completes its command.
   */
  private static final String LAST = "last";

  /**
   * If the command's exported transaction executed longer ago than this, a repeated command more
   * likely means a new action than the one that has executed.
   */
  private static final Duration COMPLETION_AGE_MAX = Duration.ofDays(1);

  private static final DateTimeFormatter NAME_TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Invocation invocation;
  private final Invocation.User user;
  private final Journal journal;
  private final InstantSource clock;
  private final LabelledSteps labelled;
  private final List<TransactionRecord> batch = new ArrayList<>();

  /**
   * This command's earlier exported transactions that may still execute, or may have executed
   * unnoticed.
   */
  private final Map<Place, TransactionRecord> outstanding = new LinkedHashMap<>();

  private List<String> planned = List.of();

  private @Nullable ExportPort<?> batchPort;
  private Optional<Execution.ExportedFile> newestFile = Optional.empty();
  private boolean isLastPlan;
  private boolean hasFoundExecution;
  private boolean hasDiscarded;

  Exports(Invocation invocation, Tracker tracker, LabelledSteps labelled) {
    this.invocation = invocation;
    this.user = invocation.user();
    this.journal = tracker.journal();
    this.clock = tracker.clock();
    this.labelled = labelled;
  }

  private ExportRequest request() {
    return invocation.export().orElseThrow();
  }

  boolean hasFoundExecution() {
    return hasFoundExecution;
  }

  Optional<Execution.ExportedFile> newestFile() {
    return newestFile;
  }

  void markLastPlan() {
    // Marking the plan as last makes the run that finds its transaction on chain end the command.
    // That is never done for a payment, because every repeat with its idempotency key must go on
    // reporting the payment.
    isLastPlan = !invocation.isPayment();
  }

  /**
   * Warns of exported files that may still execute, although the command is complete without them.
   * Their records are deleted when the command ends, so no later run can warn of them.
   */
  void warnOfOutstanding() {
    if (invocation.isDryRun()) {
      return;
    }
    outstanding.values().stream()
        .map(Exports::name)
        .distinct()
        .forEach(name ->
            user.warn(
                name
                    + " is no longer needed. If it can still execute, withdraw it: it could repeat or undo a change"));
  }

  /**
   * Looks up an earlier run's exported transactions on chain. Returns the command's outcome if they
   * have completed the command, or if a payment's file may still execute. If the file of any other
   * step is outstanding, the user is pointed to it only later, once its steps have been checked
   * again.
   */
  Optional<Execution> resume(TransactionPort<?> sending, RunRecord run) throws IOException {
    ExportPort<?> port = sending.exporter().orElseThrow();
    List<TransactionRecord> open = new ArrayList<>();
    for (Place place :
        journal.places(
            run.key(),
            one ->
                one.sender().equals(sending.sender()) && (one.counts() || one.status().isOpen()))) {
      TransactionRecord recorded = journal.get(place);
      TransactionRecord found =
          port.lookUp(
              recorded,
              execution ->
                  recorded.kind() != Kind.PAYMENT
                      || journal.claim(run, execution, /* isPayment= */ true));
      boolean isSettled = !found.status().isOpen() && !found.status().isUndecided();
      if (isSettled) {
        user.tell(describe(found) + " " + found.status().text() + ".");

        if (found.status() == Status.EXECUTED && found.signed().content().containsKey(LAST)) {
          return Optional.of(complete(port, place, found));
        }
        journal.settle(place, found);
        hasFoundExecution |= found.status() == Status.EXECUTED;
        // Collecting signatures can take days, so the transaction is treated as sent just now. If
        // it has executed, its step then counts as done, however long ago it was exported.
        labelled.note(run, found.sentAt(clock.millis()));
      } else if (discards(port, found)) {
        journal.settle(place, found.with(Status.DROPPED));
      } else if (invocation.isPayment() && found.status().isOpen()) {
        open.add(found);
      } else if (found.kind() == Kind.PAYMENT) {
        throw mayPayTwice(port, found);
      } else if (found.status() != Status.OTHER_CHAIN) {
        user.tell(describe(found) + " has not been seen on chain.");
        labelled.note(run, found);
        outstanding.put(place, found);
      }
    }
    if (open.isEmpty()) {
      return Optional.empty();
    }
    if (!invocation.isDryRun()) {
      return Optional.of(write(port, open, /* isNew= */ false));
    }
    user.tell(describe(open.getFirst()) + " has not been seen on chain.");
    return Optional.empty();
  }

  /**
   * Ends a command whose last exported transaction has executed. If the command went on, its checks
   * would refuse the action that is already done, or plan it again.
   */
  private Execution complete(ExportPort<?> port, Place place, TransactionRecord last)
      throws IOException {
    boolean isOld = port.sinceExecution(last).compareTo(COMPLETION_AGE_MAX) > 0;
    journal.settle(place, last.withoutLabel());
    if (isOld) {
      throw new Refusal(
          "that completed this command over a day ago. Nothing new was exported: repeat the command only if you want to do the same again");
    }
    user.tell("This command is complete. Another run would be a new request.");
    return new Execution.Completed();
  }

  /**
   * Returns whether the user has given up an exported file with {@code --discard}. Signed copies of
   * a file cannot be recalled. If its transactions expire, the file can therefore be discarded only
   * once they have expired, unless executing them would be harmless.
   */
  private boolean discards(ExportPort<?> port, TransactionRecord found) throws Refusal {
    if (!invocation.export().flatMap(ExportRequest::discarded).equals(Optional.of(name(found)))) {
      return false;
    }
    if (mustExpire(port, found)) {
      throw new Refusal(
          name(found) + " can still execute, so it cannot be discarded: " + remedy(port, found));
    }
    user.warn(
        name(found)
            + " is discarded. If it executes all the same, this step can happen twice: "
            + found.step());
    hasDiscarded = true;
    return true;
  }

  private static boolean mustExpire(ExportPort<?> port, TransactionRecord found) {
    return port.expires()
        && found.status().isOpen()
        && (found.kind() != Kind.PLAIN || found.counts() || port.spends(found.signed()));
  }

  /**
   * Says how the user can get rid of an outstanding exported file, so that the command plans again.
   */
  private String remedy(ExportPort<?> port, TransactionRecord found) {
    return mustExpire(port, found)
        ? "repeat this command after round " + found.signed().slot()
        : "make sure that it has not executed and never will, and "
            + (invocation.export().isPresent() ? "add" : "repeat its export with")
            + " --discard "
            + name(found);
  }

  /**
   * Fails if a signed transaction would pay a bond or fund an account, and an exported file may
   * make the same payment.
   */
  void requireNoFilePays(TransactionPort<?> port, TransactionRecord signed) throws IOException {
    // A command that is itself a payment needs no check here: it is compared with all unfinished
    // payments before its plan is confirmed.
    if (!invocation.isPayment() && signed.counts() && port.exportedFiles().isPresent()) {
      requireNoRival(port.exportedFiles().orElseThrow(), signed);
    }
  }

  /**
   * Fails if an exported file whose outcome is not yet recorded may pay the same bond or fund the
   * same account, even if a command with other arguments has exported it.
   */
  private void requireNoRival(ExportPort<?> port, TransactionRecord next) throws IOException {
    Predicate<TransactionRecord> isRival =
        one ->
            one.status().isOpen()
                && one.sender().equals(next.sender())
                && one.signed().content().containsKey(FILE)
                && port.spends(one.signed())
                && !port.target(one).isEmpty()
                && port.target(one).equals(port.target(next));
    for (RunRecord run : journal.others(isRival)) {
      boolean isRepeated = run.request().equals(journal.own().request());
      for (TransactionRecord rival : run.transactions().stream().filter(isRival).toList()) {
        TransactionRecord found = port.lookUp(rival, _ -> true);
        boolean hasExecuted = !isRepeated && found.status() == Status.EXECUTED;
        boolean mayExecute =
            found.status() == Status.UNKNOWN || (!isRepeated && found.status().isOpen());
        if (!hasExecuted && !mayExecute) {
          continue;
        }
        if ((mayExecute && !discards(port, found)) || !journal.adopt(run.key())) {
          throw mayPayTwice(port, found);
        }
        TransactionRecord fate = hasExecuted ? found : rival.with(Status.DROPPED);
        journal.places(run.key(), rival::equals).forEach(place -> journal.settle(place, fate));
        journal.release(run.key());
        if (hasExecuted) {
          throw new Refusal(
              name(found)
                  + " has executed, perhaps since this amount was planned: repeat the command");
        }
      }
    }
  }

  private Refusal mayPayTwice(ExportPort<?> port, TransactionRecord found) {
    return new Refusal(
        (invocation.export().isPresent() ? "nothing was exported" : "this step was not sent")
            + ", because that could pay twice. "
            + describe(found)
            + " "
            + (found.status() == Status.UNKNOWN ? port.describeUnknown() : found.status().text())
            + ". To plan again, "
            + remedy(port, found));
  }

  /** Begins to export plans, and returns them in the order in which their steps are added. */
  List<Plan> begin(List<Plan> plans) {
    // The plans are grouped by payer, because a file is for one account. Steps that belong
    // together, such as registering a token and setting its limit, must not be separated by another
    // chain's steps.
    Map<Plan.Payer, List<Plan>> byPayer =
        plans.stream()
            .collect(Collectors.groupingBy(Plan::payer, LinkedHashMap::new, Collectors.toList()));
    planned = plans.stream().flatMap(plan -> plan.descriptions().stream()).toList();
    return byPayer.values().stream().flatMap(List::stream).toList();
  }

  /** Adds a transaction to the file. Returns false if it belongs in a later one. */
  <U> boolean add(
      ExportPort<U> port,
      U unsigned,
      String label,
      Function<SignedTransaction, TransactionRecord> toRecord)
      throws IOException {
    Optional<String> payment =
        invocation.key().filter(_ -> !label.isEmpty()).map(key -> key + " " + label);
    TransactionRecord next = toRecord.apply(port.prepare(unsigned, request(), payment));
    if (!invocation.isPayment() && port.spends(next.signed())) {
      requireNoRival(port, next);
    }
    if (!batch.isEmpty()
        && !(batch.getFirst().sender().equals(next.sender())
            && port.fits(Stream.concat(batch.stream(), Stream.of(next)).toList()))) {
      return false;
    }
    boolean isLast = isLastPlan && planned.indexOf(next.step()) == planned.size() - 1;
    batch.add(isLast ? next.with(next.signed().with(LAST, "")) : next);
    batchPort = port;
    return true;
  }

  /** Returns whether transactions have been added, and their file has not been written yet. */
  boolean hasBatch() {
    return !batch.isEmpty();
  }

  /** Ends the file before a step that is not possible yet. */
  Execution finishBefore(String obstacle) throws IOException {
    user.tell("The next step is checked again after this file. For now: " + obstacle);
    return finish();
  }

  /** Records the added transactions, and only then writes their file. */
  Execution finish() throws IOException {
    ExportPort<?> port = Objects.requireNonNull(batchPort);
    String name =
        NAME_TIME.format(clock.instant())
            + Bytes.random(3).toUnprefixedHexString()
            + port.extension();
    List<TransactionRecord> named =
        batch.stream()
            .map(one ->
                one.with(
                    one.signed().with(FILE, name).with(FILE_SIZE, Integer.toString(batch.size()))))
            .toList();
    batch.clear();
    Map<Place, TransactionRecord> live = new LinkedHashMap<>(outstanding);
    live.values()
        .removeIf(one ->
            !one.sender().equals(named.getFirst().sender())
                || (port.expires() && !one.status().isOpen()));
    List<TransactionRecord> earlier = List.copyOf(live.values());
    if (calls(earlier).equals(calls(named))) {
      return write(port, earlier, /* isNew= */ false);
    }
    if (!earlier.isEmpty()) {
      String changed =
          "the plan has changed since " + name(earlier.getFirst()) + ", which can still execute";
      if (!invocation.isUrgent()) {
        throw new Refusal(
            changed + ": execute it if you still want it, or " + remedy(port, earlier.getFirst()));
      }
      user.warn(changed + ": withdraw it");
      live.forEach((place, one) -> journal.settle(place, one.with(Status.DROPPED)));
    }
    // The folder is created before the record is written, because a record whose file cannot be
    // written would block other exports.
    Files.createDirectories(request().folder());
    Place _ = journal.append(named);
    return write(port, named, /* isNew= */ true);
  }

  /**
   * Returns the values by which two files are compared. They include the number of transactions in
   * the file, so that the rest of a partly executed file matches no new plan.
   */
  private static List<String> calls(List<TransactionRecord> file) {
    return file.stream()
        .map(one -> one.signed().get(FILE_SIZE) + " " + one.signed().get(ExportPort.CALLS))
        .toList();
  }

  private Execution write(ExportPort<?> port, List<TransactionRecord> transactions, boolean isNew)
      throws IOException {
    String name = name(transactions.getFirst());
    request()
        .discarded()
        .filter(_ -> !hasDiscarded)
        .ifPresent(unknown ->
            user.warn(
                "nothing was discarded: "
                    + unknown
                    + " is not an outstanding file of this command"));
    Path file = request().folder().resolve(name);
    // An existing file is never overwritten, because it may hold signatures by now.
    if (Files.notExists(file)) {
      Files.createDirectories(request().folder());
      AtomicFile.write(file, port.encode(name, transactions).toArray());
    }
    List<String> steps = transactions.stream().map(TransactionRecord::step).toList();
    user.tell(
        isNew
            ? "Wrote " + file + ", unsigned:"
            : "The earlier " + file + " is outstanding. Send it only once:");
    steps.forEach(step -> user.tell("  - " + step));
    planned.stream()
        .filter(step -> !steps.contains(step))
        .forEach(step -> user.tell("Not in this file: " + step));
    port.instructions(file, transactions).forEach(user::tell);
    user.tell("Once it is on chain, repeat this command.");
    if (!isNew) {
      user.tell("To plan again, " + remedy(port, transactions.getFirst()) + ".");
    }
    newestFile =
        Optional.of(
            new Execution.ExportedFile(
                file.toString(), isNew, transactions.getFirst().sender().address(), steps));
    return new Execution.Exported(newestFile.get());
  }

  private static String name(TransactionRecord exported) {
    return exported.signed().get(FILE);
  }

  private static String describe(TransactionRecord exported) {
    return "The exported " + name(exported) + " (" + exported.step() + ")";
  }
}
