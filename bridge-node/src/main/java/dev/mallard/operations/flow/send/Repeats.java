package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Journal.Place;
import dev.mallard.operations.flow.send.TransactionPort.Sender;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The part of the {@link Executor} that continues the interrupted runs of its command. */
final class Repeats implements EarlierRuns {
  /**
   * The longest time for which a transaction that no pool holds may be sent again. After it, the
   * step's checks are outdated, so the step is planned again and its new transaction takes the same
   * nonce.
   */
  private static final Duration RESEND_AGE_MAX = Duration.ofMinutes(5);

  private final Invocation invocation;
  private final Invocation.User user;
  private final Journal journal;
  private final Tracker tracker;
  private final Blockers blockers;
  private final LabelledSteps labelled;
  private final Exports exports;
  private final Optional<UrgentNonces> urgent;
  private final RepeatedPayments repeated;
  private final Set<Sender> resumed = new HashSet<>();
  private Optional<Execution> ending = Optional.empty();

  private record Recorded(Sender sender, LabelledSteps labelled, Blockers blockers)
      implements AccountHistory {
    @Override
    public Optional<TransactionRecord> executed(String label) {
      return labelled.find(sender, label, Status.EXECUTED);
    }

    @Override
    public Optional<TransactionRecord> newest(String prefix) {
      return labelled.newest(sender, prefix);
    }

    @Override
    public void forget(String prefix) {
      labelled.forget(sender, prefix);
    }

    @Override
    public Optional<Long> supersededSlot() {
      return blockers.supersededSlot(sender);
    }
  }

  Repeats(
      Invocation invocation,
      Tracker tracker,
      Blockers blockers,
      LabelledSteps labelled,
      Exports exports,
      Optional<UrgentNonces> urgent) {
    this.invocation = invocation;
    this.user = invocation.user();
    this.journal = tracker.journal();
    this.tracker = tracker;
    this.blockers = blockers;
    this.labelled = labelled;
    this.exports = exports;
    this.urgent = urgent;
    this.repeated = new RepeatedPayments(tracker);
  }

  /** See {@link Executor#hasEnded}. */
  Optional<Execution> ending() {
    return ending;
  }

  /** Returns the port through which this run finishes an account's earlier transactions. */
  TransactionPort<?> portOf(TransactionPort.Payer account) {
    return forThisRun(account.port());
  }

  private TransactionPort<?> forThisRun(TransactionPort<?> port) {
    return urgent.isPresent() ? port.urgently(urgent.get()) : port;
  }

  @Override
  public AccountHistory resolve(TransactionPort<?> account) throws IOException {
    account.reportTo(user::tellProgress);
    if (ending.isEmpty() && !resumed.contains(account.sender())) {
      warnIfUrgent(() -> resumeRuns(forThisRun(account)));
      resumed.add(account.sender());
    }
    return new Recorded(account.sender(), labelled, blockers);
  }

  /** Deals with the earlier runs of the plans' accounts, before the plans are checked and shown. */
  void prepare(List<? extends Plan> plans) throws IOException {
    for (Plan plan : plans) {
      if (plan.payer() instanceof TransactionPort.Payer wallet) {
        AccountHistory _ = resolve(wallet.port());
        if (ending.isPresent()) {
          return;
        }
        if (invocation.isPayment()) {
          List<String> payments =
              plan.steps().stream().map(Step::payment).filter(one -> !one.isEmpty()).toList();
          repeated.requireNew(portOf(wallet), payments);
        } else if (journal.own().has(one -> one.status().isOpen())) {
          warnIfUrgent(() -> continueRun(portOf(wallet), journal.own()));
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
  void announceBlockers(List<Plan> plans) throws IOException {
    for (Plan plan : plans) {
      if (plan.payer() instanceof TransactionPort.Payer wallet) {
        warnIfUrgent(() -> blockers.announce(portOf(wallet)));
      }
    }
  }

  /**
   * Returns the earlier run's transaction that the account's next transaction must replace, if
   * there is any. If the earlier transaction can no longer execute, it may have been mined since
   * the planning. The plan may then be outdated, so this method fails, unless the run is urgent.
   */
  Optional<TransactionRecord> superseded(TransactionPort<?> port) throws IOException {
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

  /**
   * Returns the error for a plan that may be outdated, because an earlier run's transaction may
   * have executed since the planning.
   */
  IOException stalePlan(TransactionRecord earlier) {
    resumed.remove(earlier.sender());
    return new IOException(
        "the earlier transaction "
            + earlier.id()
            + " may have executed since this was planned: repeat the command");
  }

  /**
   * Runs a task that deals with earlier runs. If this command is urgent, a failure only causes a
   * warning, because it must not stop the command.
   */
  private void warnIfUrgent(Plan.Preparation work) throws IOException {
    try {
      work.run();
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
        if (ending.isPresent()) {
          return;
        }
      } else if (port.exporter().isPresent()) {
        throw new IOException(
            "another command holds the record of this export: repeat this one when it has ended");
      }
    }
  }

  private void continueRun(TransactionPort<?> port, RunRecord run) throws IOException {
    if (port.exporter().isPresent()) {
      ending = exports.resume(port, run);
      return;
    }
    for (Place place :
        journal.places(
            run.key(),
            one -> one.sender().equals(port.sender()) && (one.counts() || one.status().isOpen()))) {
      boolean wasOpen = journal.get(place).status().isOpen();
      // An urgent run on Algorand skips the search, which can read 1,000 blocks. Sending the same
      // transaction group again is safe without it.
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
}
