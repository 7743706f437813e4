package dev.mallard.operations.flow.send;

import dev.mallard.chain.TimedWait;
import dev.mallard.operations.flow.send.Journal.Place;
import dev.mallard.operations.flow.send.TransactionPort.Sender;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Chooses the nonces of an urgent command. Each of its transactions takes the account's lowest
 * unmined nonce, so that no pending transaction can delay it, whichever program has sent that. Only
 * the runs of one {@link UrgentQueue} take consecutive nonces instead of replacing each other's
 * transactions.
 */
public final class UrgentNonces {
  /** The time that pending transactions get to be mined: about two of Ethereum's blocks. */
  private static final Duration GRACE = Duration.ofSeconds(25);

  private final Tracker tracker;
  private final Blockers blockers;
  private final UrgentQueue.Ticket ticket;

  /**
   * For each account, the nonce below which all pending transactions have been given {@link #GRACE}
   * to be mined, and may be replaced at once.
   */
  private final Map<Sender, Long> overdue = new HashMap<>();

  private boolean skipsGrace;

  /** A nonce, and whether a pending transaction is known to have it. */
  public record Choice(long nonce, boolean isReplacement) {}

  UrgentNonces(Tracker tracker, Blockers blockers, UrgentQueue.Ticket ticket) {
    this.tracker = tracker;
    this.blockers = blockers;
    this.ticket = ticket;
  }

  /**
   * Makes the next transaction replace a pending one without waiting for a block. The caller knows
   * that the pending one can be sent again later.
   */
  void skipGrace() {
    skipsGrace = true;
  }

  /** Waits briefly for transactions that are merely in flight, and returns the nonce to use. */
  Choice choose(TransactionPort<?> port) throws IOException {
    Sender sender = port.sender();
    long replaceable =
        skipsGrace || blockers.supersededSlot(sender).isPresent()
            ? Long.MAX_VALUE
            : overdue.getOrDefault(sender, 0L);
    skipsGrace = false;
    Backlog backlog = Backlog.read(port);
    OptionalLong nonce = ticket.choose(backlog, replaceable, /* mustChoose= */ false);
    if (nonce.isEmpty()) {
      String status =
          (backlog.isEmpty() ? "another urgent transaction is being sent" : backlog)
              + ("; waiting up to " + GRACE.toSeconds() + " s for a block");
      if (!backlog.isEmpty()) {
        tracker.user().tell("  " + status);
      }
      TimedWait wait = new TimedWait(GRACE, _ -> {}, tracker.clock());
      while (nonce.isEmpty()) {
        boolean mustChoose = !wait.pause(status);
        backlog = mustChoose ? backlog : Backlog.read(port);
        nonce = ticket.choose(backlog, replaceable, mustChoose);
      }
      overdue.put(sender, backlog.end());
    }
    Choice choice = new Choice(nonce.getAsLong(), nonce.getAsLong() < backlog.end());
    if (choice.isReplacement()) {
      tracker
          .user()
          .warn(
              backlog
                  + ": this command takes nonce "
                  + choice.nonce()
                  + " if it can, which cancels the transaction that has it");
    }
    return choice;
  }

  /**
   * Returns whether the run should stop waiting for its transaction, and choose another nonce. That
   * is so if a run with a lower nonce has ended without using it, which leaves a gap.
   */
  public boolean mustChooseAgain(TransactionPort<?> port) {
    try {
      return ticket.mayBeBehindGap() && ticket.giveUpIfBehind(port.firstFreeSlot());
    } catch (IOException unreadable) {
      return false; // The next poll asks again.
    }
  }

  /**
   * Reports that the described step must wait behind a transaction. If an earlier run has already
   * queued that step, finishes its transaction and returns the id, so that retries do not pile up.
   */
  Optional<String> onNotReplaced(TransactionPort<?> port, String step, IOException reason)
      throws IOException {
    tracker.user().warn(reason.getMessage() + ". This command's transaction waits behind it");
    Journal journal = tracker.journal();
    long first = port.firstOpenSlot();
    Predicate<TransactionRecord> isQueued =
        one ->
            one.sender().equals(port.sender())
                && one.status() == Status.POOLED
                && one.signed().slot() > first
                && one.step().equals(step);
    Optional<Place> queued =
        journal.others(isQueued).stream()
            .filter(run -> journal.holds(run.key()))
            .flatMap(run -> journal.places(run.key(), isQueued).stream())
            .findFirst();
    return queued.isEmpty() ? Optional.empty() : Optional.of(tracker.broadcast(port, queued.get()));
  }
}
