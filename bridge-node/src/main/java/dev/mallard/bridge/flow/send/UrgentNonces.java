package dev.mallard.bridge.flow.send;

import dev.mallard.bridge.flow.send.Journal.Place;
import dev.mallard.bridge.flow.send.TransactionPort.Sender;
import dev.mallard.bridge.flow.send.TransactionRecord.Status;
import dev.mallard.chain.TimedWait;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Chooses the nonces of an urgent command. Each of its transactions takes the account's lowest
 * unmined nonce, so that no pending transaction can delay it, whichever program has sent that.
 */
public final class UrgentNonces {
  /** The time that pending transactions get to be mined: about two of Ethereum's blocks. */
  private static final Duration GRACE = Duration.ofSeconds(25);

  private final Tracker tracker;
  private final Blockers blockers;
  private final Supplier<String> currentStep;

  /** For each account, the nonce below which all pending transactions have had their time. */
  private final Map<Sender, Long> overdue = new HashMap<>();

  private boolean skipsGrace;

  /** A nonce, and whether a pending transaction is known to have it. */
  public record Choice(long nonce, boolean isReplacement) {}

  UrgentNonces(Tracker tracker, Blockers blockers, Supplier<String> currentStep) {
    this.tracker = tracker;
    this.blockers = blockers;
    this.currentStep = currentStep;
  }

  /** Makes the next transaction replace a pending one at once, because that can be sent again. */
  public void skipGrace() {
    skipsGrace = true;
  }

  /** Waits briefly for transactions that are merely in flight, and returns the nonce to use. */
  public Choice choose(TransactionPort<?> port) throws IOException {
    Sender sender = port.sender();
    Backlog backlog = Backlog.read(port);
    if (!backlog.isEmpty()
        && backlog.first() >= overdue.getOrDefault(sender, 0L)
        && blockers.supersededSlot(sender).isEmpty()
        && !skipsGrace) {
      String status = backlog + "; waiting up to " + GRACE.toSeconds() + " s for a block";
      tracker.user().tell("  " + status);
      TimedWait wait = new TimedWait(GRACE, _ -> {}, tracker.clock());
      while (!backlog.isEmpty() && wait.pause(status)) {
        backlog = Backlog.read(port);
      }
      overdue.put(sender, backlog.end());
    }
    skipsGrace = false;
    if (!backlog.isEmpty()) {
      tracker
          .user()
          .warn(
              backlog
                  + ": this command takes nonce "
                  + backlog.first()
                  + " if it can, which cancels the transaction that has it");
    }
    return new Choice(backlog.first(), !backlog.isEmpty());
  }

  /**
   * Reports that the current step must wait behind a transaction. If an earlier run has already
   * queued that step, finishes its transaction and returns the id, so that retries do not pile up.
   */
  public Optional<String> onNotReplaced(TransactionPort<?> port, IOException reason)
      throws IOException {
    tracker.user().warn(reason.getMessage() + ". This command's transaction waits behind it");
    Journal journal = tracker.journal();
    long first = port.firstOpenSlot();
    Predicate<TransactionRecord> isQueued =
        one ->
            one.sender().equals(port.sender())
                && one.status() == Status.POOLED
                && one.signed().slot() > first
                && one.step().equals(currentStep.get());
    Optional<Place> queued =
        journal.others(isQueued).stream()
            .filter(run -> journal.holds(run.key()))
            .flatMap(run -> journal.places(run.key(), isQueued).stream())
            .findFirst();
    return queued.isEmpty() ? Optional.empty() : Optional.of(tracker.broadcast(port, queued.get()));
  }
}
