package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Keeps a payment without an idempotency key from being made twice. A run that repeats an
 * unfinished payment continues its record. If it is unclear whether the run is a repeat, it is
 * refused, because either guess would be wrong for some user.
 */
record RepeatedPayments(Tracker tracker) {
  /**
   * How long an equal command counts as a repeat of an unfinished payment. It is shorter than a
   * day, so that a daily job is not mistaken for a repeat of the previous day's.
   */
  private static final Duration REPEAT_AGE_MAX = Duration.ofHours(12);

  private static final String PAY_AGAIN =
      "To make a second payment, name it with a new --idempotency-key";

  /** Continues the record of an unfinished run that had this run's arguments and account. */
  void resume(TransactionPort<?> port) throws IOException {
    Journal journal = tracker.journal();
    for (RunRecord run : unfinished(port, _ -> true)) {
      if (!run.request().equals(journal.own().request())) {
        continue;
      }
      List<TransactionRecord> found = lookUp(port, run);
      boolean isRecent = tracker.clock().millis() - run.startedMillis() < REPEAT_AGE_MAX.toMillis();
      if (!found.isEmpty() && isRecent && run.hasRandomKey() && journal.takeOver(run.key())) {
        tracker
            .user()
            .tell(
                "This command finishes an earlier payment, and makes no new one. "
                    + PAY_AGAIN
                    + ".");
        return;
      }
      refuseIfAnyCounts(found, run);
    }
  }

  /**
   * Fails if an unfinished run with other arguments has made one of these payments, or may have,
   * because its record is unreadable.
   */
  void requireNew(TransactionPort<?> port, List<String> payments) throws IOException {
    for (RunRecord run : unfinished(port, one -> payments.contains(one.payment()))) {
      refuseIfAnyCounts(lookUp(port, run), run);
    }
    if (tracker.journal().hasSeenDamage() && !tracker.journal().isContinued()) {
      throw new Refusal("nothing was sent, because the unreadable record may be of this payment");
    }
  }

  private List<RunRecord> unfinished(TransactionPort<?> port, Predicate<TransactionRecord> test) {
    return tracker.journal().isContinued()
        ? List.of()
        : tracker.journal().others(test.and(one -> isPaymentFrom(port, one)));
  }

  private static boolean isPaymentFrom(TransactionPort<?> port, TransactionRecord one) {
    return one.counts() && one.sender().equals(port.sender());
  }

  /** Returns the fates of a run's payments, unless the chain has been reset since. */
  private List<TransactionRecord> lookUp(TransactionPort<?> port, RunRecord run)
      throws IOException {
    List<TransactionRecord> found = new ArrayList<>();
    for (TransactionRecord recorded : run.transactions()) {
      if (isPaymentFrom(port, recorded)) {
        found.add(tracker.lookUp(port, run, recorded));
      }
    }
    found.removeIf(one -> one.status() == TransactionRecord.Status.OTHER_CHAIN);
    return found;
  }

  private static void refuseIfAnyCounts(List<TransactionRecord> found, RunRecord run)
      throws Refusal {
    for (TransactionRecord one : found) {
      if (one.counts()) {
        throw new Refusal(
            ("nothing was sent, because an equal payment is unfinished: its " + one.describe())
                + ". To finish it once its command has ended, repeat that command with"
                + (" --idempotency-key " + run.key() + ". " + PAY_AGAIN));
      }
    }
  }
}
