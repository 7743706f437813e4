package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TableUpdate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Executes the entries that the Inbox has accepted, each in isolation ([DLV-1]), and records the
 * order of execution.
 */
final class EntryRunner {
  private final TransferApplication application;
  private final TokenLedger ledger;
  private final VirtualOutbox outbox;
  private final ChainObserver observer;
  private final List<Execution> executions = new ArrayList<>();

  EntryRunner(
      TransferApplication application,
      TokenLedger ledger,
      VirtualOutbox outbox,
      ChainObserver observer) {
    this.application = application;
    this.ledger = ledger;
    this.outbox = outbox;
    this.observer = observer;
  }

  List<Execution> executions() {
    return Collections.unmodifiableList(executions);
  }

  int mark() {
    return executions.size();
  }

  void undoTo(int mark) {
    executions.subList(mark, executions.size()).clear();
  }

  /**
   * Executes a delivery's entries, except for the first {@code skip}, and returns their outcomes.
   */
  List<Outcome> run(Delivery delivery, int skip, BlockHead block) {
    int entries = delivery.entries().size();
    List<Outcome> outcomes = new ArrayList<>(entries - skip);
    for (int i = skip; i < entries; i++) {
      OutboxEntry entry = delivery.entries().get(i);
      Outcome outcome = run(entry, block);
      executions.add(new Execution(entry.index(), outcome, block.ref().number()));
      outcomes.add(outcome);
    }
    return outcomes;
  }

  private Outcome run(OutboxEntry entry, BlockHead block) {
    if ((entry.flags() & OutboxEntry.SYSTEM) != 0) {
      return runSystem(entry);
    }
    if (entry.deadlineSeconds() != 0 && block.timestampSeconds() > entry.deadlineSeconds()) {
      return Outcome.EXPIRED;
    }
    int mark = ledger.mark();
    if (application.onMessage(entry, ledger)) {
      return Outcome.EXECUTED;
    }
    ledger.undoTo(mark);
    return Outcome.FAILED;
  }

  /**
   * Executes an entry that the bridge's contracts sent themselves: a validator set update, or a
   * receipt from the remote Inbox. A malformed receipt fails without any other effect ([DLV-4]).
   */
  private Outcome runSystem(OutboxEntry entry) {
    if (TableUpdate.isIn(entry)) {
      return Outcome.EXECUTED; // VirtualInbox.accept has already applied the update.
    }
    Optional<Receipt> receipt = Receipt.decode(entry.payload());
    if (receipt.isEmpty()) {
      return Outcome.FAILED;
    }
    long index = receipt.get().firstIndex();
    for (Outcome outcome : receipt.get().outcomes()) {
      if (index <= outbox.count() && isReceiptRequested(outbox.entry(index))) {
        boolean refunded = application.onReceipt(outbox.entry(index), outcome, ledger);
        observer.onReceipt(index, outcome, refunded);
      }
      index++;
    }
    return Outcome.EXECUTED;
  }

  static boolean isReceiptRequested(OutboxEntry entry) {
    return (entry.flags() & OutboxEntry.RECEIPT) != 0;
  }
}
