package dev.mallard.operations.flow.send;

import dev.mallard.chain.TimedWait;
import dev.mallard.operations.flow.send.Journal.Place;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Sends and looks up recorded transactions, and writes their status to the run's record.
 *
 * @param ticket the run's place in the {@link UrgentQueue} of its process, if the run must send
 *     ahead of pending transactions, as a pause must
 */
record Tracker(
    Journal journal,
    Invocation.User user,
    InstantSource clock,
    Optional<UrgentQueue.Ticket> ticket) {
  /** After this time, a transaction that is still in a pool counts as stuck. */
  static final Duration STUCK_AGE = Duration.ofMinutes(1);

  /**
   * How long to wait for an Algorand transaction that the chain node's pool does not show. If only
   * another chain node holds the transaction, this time suffices for it to reach a block.
   */
  private static final Duration RELAY_TIME = Duration.ofSeconds(15);

  private static final String DISPLACED = "another urgent transaction has taken its nonce";

  /** Sends a transaction, and returns the id that a block includes. */
  String broadcast(TransactionPort<?> port, Place place) throws IOException {
    try {
      if (!maySend(journal.get(place))) {
        throw new TransactionPort.Dropped(new IOException(DISPLACED));
      }
      TransactionRecord included = port.send(journal.get(place), next -> replace(place, next));
      journal.settle(place, included);
      return included.id();
    } catch (TransactionPort.Dropped dropped) {
      journal.settle(place, journal.get(place).with(Status.DROPPED));
      throw dropped;
    }
  }

  /**
   * Returns false if another urgent run of this process takes precedence for the transaction's
   * nonce.
   */
  private boolean maySend(TransactionRecord transaction) {
    return ticket.isEmpty()
        || !transaction.sender().hasNonces()
        || ticket.get().maySend(transaction.signed().slot());
  }

  private boolean replace(Place place, SignedTransaction next) throws IOException {
    TransactionRecord replaced = journal.get(place).with(next);
    if (!maySend(replaced)) {
      throw new IOException(DISPLACED);
    }
    boolean isOwn = journal.claim(journal.get(place.key()), replaced);
    if (isOwn) {
      journal.put(place, replaced);
    }
    return isOwn;
  }

  /** Sends an earlier run's transaction again, and reports its fate. */
  void finish(TransactionPort<?> port, Place place) throws IOException {
    journal.settle(place, journal.get(place).sentAt(clock.millis()));
    try {
      String _ = broadcast(port, place);
      user.tell("The earlier " + journal.get(place).describe() + ".");
    } catch (TransactionPort.Dropped dropped) {
      user.tell("The earlier " + journal.get(place).describe() + ": " + dropped.getMessage());
    }
  }

  /**
   * Gives an earlier run's pending transaction time to execute, before its step is planned again.
   */
  void await(TransactionPort<?> port, Place place) throws IOException {
    TransactionRecord found = journal.get(place);
    boolean isPooled = found.status() == Status.POOLED;
    if (!isPooled && port.sender().hasNonces()) {
      return; // Its successor has its nonce, so only one of them can execute.
    }
    TimedWait wait = new TimedWait(isPooled ? STUCK_AGE : RELAY_TIME, user::tell, clock);
    while (found.status().isOpen()
        && !isStuck(found)
        && wait.pause("waiting for a block to include it")) {
      found = lookUp(port, place);
    }
  }

  TransactionRecord lookUp(TransactionPort<?> port, Place place) throws IOException {
    TransactionRecord found = lookUp(port, journal.get(place.key()), journal.get(place));
    if (!found.status().isUndecided()) {
      journal.settle(place, found);
    }
    return found;
  }

  /** Looks up a run's transaction, and leaves its record as it is. */
  TransactionRecord lookUp(TransactionPort<?> port, RunRecord run, TransactionRecord recorded)
      throws IOException {
    TransactionRecord found = port.lookUp(recorded);
    boolean isCopy = !found.signed().ids().equals(recorded.signed().ids());
    return isCopy && !journal.claim(run, found) ? recorded.with(Status.DROPPED) : found;
  }

  boolean isStuck(TransactionRecord pooled) {
    return !isYounger(pooled, STUCK_AGE);
  }

  boolean isYounger(TransactionRecord transaction, Duration age) {
    return clock.millis() - transaction.sentMillis() < age.toMillis();
  }

  /**
   * Handles an earlier transaction whose outcome is not known. For a payment it fails, because
   * going on could pay twice. Any other step can be planned again from the chain's state.
   */
  void onUndecided(TransactionRecord found) throws IOException {
    if (found.kind() == Kind.PAYMENT) {
      String remedy =
          switch (found.status()) {
            case REVERTING -> "repeat this once that block is final";
            case BEHIND_GAP ->
                "repeat this once the node shows all nonces below " + found.signed().slot();
            case UNKNOWN ->
                "repeat this later or with an archive node, or check the account and pay with a new --idempotency-key";
            default -> "pay with a new --idempotency-key";
          };
      throw new IOException(
          "the earlier " + found.describe() + ". No new payment was sent: " + remedy);
    }
    if (found.status() == Status.UNKNOWN || found.status() == Status.BEHIND_GAP) {
      user.warn("an earlier run's " + found.describe());
    }
  }
}
