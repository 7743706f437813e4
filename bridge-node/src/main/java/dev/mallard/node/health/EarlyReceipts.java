package dev.mallard.node.health;

import dev.mallard.chain.InboxEvent.ReceiptReceived;
import dev.mallard.chain.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds back the failed and expired outcomes of receipts, on a chain that executes entries in any
 * order ([AVM-4]). There a receipt can overtake the response that pays a refund. A response
 * precedes its receipt in the stream, so an outcome is passed on once all earlier entries are
 * settled. That also covers messages that get no response. Confined to the event worker.
 */
final class EarlyReceipts {
  /** The maximum number of held runs of outcomes; above it, the oldest is passed on ([G-4]). */
  private static final int HELD_MAX = 4_096;

  private record Held(ReceiptReceived run, long acceptedCount) {}

  private final Deque<Held> held = new ArrayDeque<>();
  private final Consumer<ReceiptReceived> sink;

  EarlyReceipts(Consumer<ReceiptReceived> sink) {
    this.sink = sink;
  }

  /**
   * Passes on the runs of executed messages, and holds the others.
   *
   * @param acceptedCount the Inbox's entry count at the receipt's block or later
   */
  void add(ReceiptReceived receipt, long acceptedCount) {
    List<Outcome> outcomes = receipt.outcomes();
    int from = 0;
    for (int end = 1; end <= outcomes.size(); end++) {
      if (end < outcomes.size() && outcomes.get(end) == outcomes.get(from)) {
        continue;
      }
      ReceiptReceived run =
          new ReceiptReceived(
              receipt.block(),
              receipt.transaction(),
              receipt.firstIndex() + from,
              outcomes.subList(from, end));
      if (outcomes.get(from) == Outcome.EXECUTED) {
        sink.accept(run);
      } else {
        held.add(new Held(run, acceptedCount));
      }
      from = end;
    }
    while (held.size() > HELD_MAX) {
      sink.accept(held.remove().run());
    }
  }

  /** Passes on the runs that wait only for the first {@code count} entries. */
  void onSettled(long count) {
    while (!held.isEmpty() && held.element().acceptedCount() <= count) {
      sink.accept(held.remove().run());
    }
  }
}
