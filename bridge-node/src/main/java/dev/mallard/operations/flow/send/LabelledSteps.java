package dev.mallard.operations.flow.send;

import dev.mallard.operations.flow.send.TransactionPort.Sender;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Remembers what became of the labelled transactions of the earlier runs that this run continues.
 *
 * <p>A step has a label if a second execution would do harm, and the chain's state may not show the
 * first. Examples are a payment, a council's proposal, and added stake on Algorand. A repeated
 * command always honours the record of a payment. It honours the record of any other step only for
 * {@link #REUSE_AGE_MAX} after the transaction was sent. A later repeat is a new request, whatever
 * became of that transaction.
 */
final class LabelledSteps {
  /** After this time, an executed step that is no payment may be wanted again. */
  private static final Duration REUSE_AGE_MAX = Duration.ofHours(1);

  private final Tracker tracker;

  /** What became of each transaction, by its run's key and its first id. */
  private final Map<String, Fate> fates = new LinkedHashMap<>();

  /**
   * An earlier run's transaction with its status. {@code isBinding} says whether this run honours
   * it, which it does if the transaction is a payment or is recent.
   */
  private record Fate(TransactionRecord transaction, boolean isBinding) {}

  LabelledSteps(Tracker tracker) {
    this.tracker = tracker;
  }

  void note(RunRecord run, TransactionRecord found) {
    fates.put(
        run.key() + " " + found.signed().ids().getFirst(),
        new Fate(found, found.kind() == Kind.PAYMENT || tracker.isYounger(found, REUSE_AGE_MAX)));
  }

  Optional<TransactionRecord> find(Sender sender, String label, Status status) {
    return fates.values().stream()
        .filter(Fate::isBinding)
        .map(Fate::transaction)
        .filter(one -> one.counts() && one.status() == status)
        .filter(one -> one.sender().equals(sender) && one.label().equals(label))
        .findFirst();
  }

  /**
   * Fails if a step's earlier transaction may have executed, on a chain without nonces such as
   * Algorand. A new transaction could then repeat the step.
   */
  void requireKnown(Sender sender, String label) throws IOException {
    Optional<TransactionRecord> unknown = find(sender, label, Status.UNKNOWN);
    if (unknown.isPresent() && !sender.hasNonces()) {
      throw new IOException(
          "the earlier "
              + unknown.get().describe()
              + ". Use an archive node, or check the result and repeat this command after "
              + Instant.ofEpochMilli(unknown.get().sentMillis()).plus(REUSE_AGE_MAX));
    }
  }

  Optional<TransactionRecord> newest(Sender sender, String prefix) {
    return Stream.concat(
            fates.values().stream().map(Fate::transaction),
            tracker.journal().own().transactions().stream())
        .filter(startingWith(sender, prefix))
        .max(Comparator.comparingLong(TransactionRecord::sentMillis));
  }

  void forget(Sender sender, String prefix) {
    Predicate<TransactionRecord> isMeant = startingWith(sender, prefix);
    fates.values().removeIf(fate -> isMeant.test(fate.transaction()));
    tracker.journal().removeLabels(isMeant);
  }

  private static Predicate<TransactionRecord> startingWith(Sender sender, String prefix) {
    return one -> one.counts() && one.sender().equals(sender) && one.label().startsWith(prefix);
  }
}
