package dev.mallard.bridge.flow.send;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Finds the unfinished payments of interrupted runs that this run would make again. */
final class RepeatedPayments {
  private final Invocation.User user;
  private final Tracker tracker;
  private final Journal journal;

  /** The keys of the interrupted runs that this one repeats. */
  private final Set<String> runs = new HashSet<>();

  /** The transactions of those runs that this payment would duplicate. */
  private final Set<String> transactions = new HashSet<>();

  /** The labels of those transactions that have executed, or will. */
  private final Set<String> labels = new HashSet<>();

  RepeatedPayments(Invocation.User user, Tracker tracker) {
    this.user = user;
    this.tracker = tracker;
    this.journal = tracker.journal();
  }

  /** Warns once of each of a run's transactions from the account that has executed, or may. */
  void warnOf(TransactionPort<?> port, RunRecord run) throws IOException {
    if (journal.own().has(TransactionRecord::counts)) {
      return; // This run continues a payment, and begins none.
    }
    for (TransactionRecord recorded : run.transactions()) {
      if (recorded.sender().equals(port.sender())
          && recorded.counts()
          && !transactions.contains(recorded.id())) {
        TransactionRecord found = tracker.lookUp(port, run, recorded);
        if (found.counts()) {
          transactions.add(recorded.id());
          // A new transaction takes the nonce of one that the node lacks, so only one can execute.
          if (found.status() != TransactionRecord.Status.MISSING) {
            labels.add(recorded.label());
          }
          runs.add(run.key());
          user.warn(
              "this repeats an unfinished payment, and would pay again: the earlier "
                  + found.describe());
        }
      }
    }
  }

  boolean hasLabel(String label) {
    return labels.contains(label);
  }

  boolean isEmpty() {
    return transactions.isEmpty();
  }

  /** Tells the user how to finish each of the runs. */
  void advise() {
    runs.forEach(key -> user.warn("the earlier payment is unfinished. " + journal.advice(key)));
  }

  /** Marks the runs as finished, because the user has chosen to pay again. */
  void archive() {
    runs.forEach(journal::archive);
  }
}
