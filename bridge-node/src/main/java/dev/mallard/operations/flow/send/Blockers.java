package dev.mallard.operations.flow.send;

import dev.mallard.operations.flow.send.Journal.Place;
import dev.mallard.operations.flow.send.TransactionPort.Sender;
import dev.mallard.operations.flow.send.TransactionRecord.Kind;
import dev.mallard.operations.flow.send.TransactionRecord.Status;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Deals with the pooled transactions of interrupted runs, behind which a new transaction of the
 * same account would wait. A command names them before its plan is confirmed, also in a dry run.
 *
 * <p>Normally the user is asked whether to finish such a transaction, with higher fees if
 * necessary. The transaction of a guarded step, which only its own command may send again, is left
 * as it is, and the command waits behind it. An urgent command, such as a pause, does not ask. It
 * takes the transaction's nonce if that is the account's lowest open one, and the transaction is
 * stuck or in no visible pool.
 *
 * <p>A transaction that no pool holds is never sent, because the user may have meant to abort it.
 * The fees of a transaction without a record are never raised.
 */
final class Blockers {
  private final Invocation invocation;
  private final Tracker tracker;
  private final Journal journal;

  /**
   * The ids of the pending transactions that the user has been told about, and has not declined to
   * finish.
   */
  private final Set<String> announced = new HashSet<>();

  /** For each account, the earlier transaction in whose place this run sends. */
  private final Map<Sender, TransactionRecord> superseded = new HashMap<>();

  Blockers(Invocation invocation, Tracker tracker) {
    this.invocation = invocation;
    this.tracker = tracker;
    this.journal = tracker.journal();
  }

  /** Makes the account's next transaction replace an earlier one that can still execute. */
  void supersede(TransactionRecord open) {
    superseded.merge(
        open.sender(), open, (known, next) -> holdsNonceOf(known, next) ? known : next);
  }

  /**
   * Returns whether {@code known} rather than {@code other} probably occupies the nonce that both
   * have. That is the transaction that the node's pool shows, or else the newer one.
   */
  private static boolean holdsNonceOf(TransactionRecord known, TransactionRecord other) {
    return known.sender().hasNonces()
        && other.status() != Status.POOLED
        && (known.status() == Status.POOLED || known.sentMillis() > other.sentMillis());
  }

  /**
   * Returns the nonce of the pooled transaction that this run replaces. It is empty if no pool
   * shows that transaction, because its nonce is then the account's next one anyway.
   */
  Optional<Long> supersededSlot(Sender sender) {
    return superseded(sender)
        .filter(one -> one.status() == Status.POOLED)
        .map(one -> one.signed().slot());
  }

  Optional<TransactionRecord> superseded(Sender sender) {
    return Optional.ofNullable(superseded.get(sender));
  }

  void forgetSuperseded(Sender sender) {
    superseded.remove(sender);
  }

  /**
   * Tells the user which pending transactions of interrupted runs would delay an account's next
   * one, and asks whether to finish them. Sends nothing.
   */
  void announce(TransactionPort<?> port) throws IOException {
    visit(port, /* finishes= */ false);
    if (invocation.isUrgent() && port.sender().hasNonces()) {
      Backlog backlog = Backlog.read(port);
      if (!backlog.isEmpty()) {
        invocation.user().warn(backlog + ": this command replaces any that delays it");
      }
    }
  }

  /**
   * Finishes the pending transactions of interrupted runs that would delay an account's next one.
   * It first asks about any that the user has not been told about.
   */
  void finish(TransactionPort<?> port) throws IOException {
    if (!invocation.isUrgent()) {
      visit(port, /* finishes= */ true);
    }
  }

  private void visit(TransactionPort<?> port, boolean finishes) throws IOException {
    Sender sender = port.sender();
    Predicate<TransactionRecord> isOpen =
        one -> one.sender().equals(sender) && one.status().isOpen();
    List<RunRecord> runs = sender.hasNonces() ? journal.others(isOpen) : List.of();
    if (runs.isEmpty()) {
      return;
    }
    long first = port.firstOpenSlot();
    long end = supersededSlot(sender).orElse(Long.MAX_VALUE);
    Predicate<TransactionRecord> isAhead =
        isOpen.and(one -> one.signed().slot() >= first && one.signed().slot() < end);
    for (RunRecord run : runs) {
      boolean wasHeld = journal.holds(run.key());
      if (!run.has(isAhead) || !(wasHeld || journal.adopt(run.key()))) {
        continue;
      }
      try {
        for (Place place : journal.places(run.key(), isAhead)) {
          TransactionRecord found = tracker.lookUp(port, place);
          if (invocation.isUrgent()
              && found.status() == Status.MISSING
              && found.signed().slot() == first) {
            takeNonce(found); // The node may hide its pool.
          }
          if (found.status() != Status.POOLED) {
            continue;
          }
          announceOnce(found, first);
          if (finishes && found.kind() != Kind.GUARDED) {
            tracker.finish(port, place);
          }
        }
      } finally {
        if (!wasHeld) {
          journal.release(run.key());
        }
      }
    }
  }

  private void takeNonce(TransactionRecord open) {
    invocation
        .user()
        .warn(
            "an interrupted command's "
                + open.describe()
                + ": this command takes its nonce if it can, which cancels it");
    supersede(open);
  }

  private void announceOnce(TransactionRecord pooled, long firstOpenSlot) throws IOException {
    if (announced.contains(pooled.id())) {
      return;
    }
    Invocation.User user = invocation.user();
    String text = "an interrupted command's " + pooled.describe();
    // An urgent command replaces only a stuck transaction. If it tried to outbid one that is about
    // to be mined, it would lose the race for the nonce, and with it time.
    if (invocation.isUrgent()
        && pooled.signed().slot() == firstOpenSlot
        && tracker.isStuck(pooled)) {
      takeNonce(pooled);
    } else if (invocation.isUrgent()) {
      user.warn(text);
    } else if (pooled.kind() == Kind.GUARDED) {
      user.warn(
          text
              + ", and must execute first: if it is stuck, repeat its command, or cancel it in a wallet");
    } else {
      user.warn(
          text
              + ", and must execute first, with higher fees if necessary. To abort it, cancel it in a wallet");
      if (!invocation.isDryRun() && !user.confirms("If you confirm this plan, finish it first?")) {
        throw new IOException("this command stops; the earlier " + pooled.describe());
      }
    }
    announced.add(pooled.id());
  }

  /**
   * Fails if a new transaction that is meant to replace an earlier transaction could execute in
   * addition to it.
   */
  static void requireExclusive(TransactionRecord earlier, SignedTransaction next, Kind kind)
      throws IOException {
    String text = "the plan has changed, but the earlier " + earlier.describe();
    long slot = earlier.signed().slot();
    if (earlier.sender().hasNonces() && earlier.status() == Status.POOLED && next.slot() != slot) {
      throw new IOException(
          text + ", and cannot be outbid: wait for it, or raise fee-wei-max unless gas is free");
    }
    if (earlier.sender().hasNonces() && next.slot() > slot) {
      throw new IOException(
          "the earlier "
              + earlier.describe()
              + ", and a copy of it may be pending: repeat this command once nonce "
              + slot
              + " is mined");
    }
    if (!earlier.sender().hasNonces() && kind == Kind.GUARDED && !next.equals(earlier.signed())) {
      throw new IOException(text + ": repeat this command after round " + slot);
    }
  }
}
