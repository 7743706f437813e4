package dev.mallard.node.index;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxEvent.ReceiptReceived;
import dev.mallard.chain.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Holds back the failed and expired outcomes of receipts, on a chain that executes entries in any
 * order ([AVM-4]). There a receipt can overtake the response that pays a refund. A response
 * precedes its receipt in the stream, so an outcome is passed on once all earlier entries are
 * settled. That also covers messages that get no response.
 *
 * <p>A block is recorded as read only with its held outcomes, so losing them leaves a gap.
 * Thread-safe.
 */
final class EarlyReceipts {
  /** The maximum number of blocks with held outcomes; further blocks remain gaps ([G-4]). */
  static final int BLOCKS_MAX = 256;

  private record Held(List<InboxEvent> runs, long acceptedCount) {}

  private final NavigableMap<Long, Held> held = new TreeMap<>();

  /** Splits a receipt into runs of equal outcomes, and returns any other event unchanged. */
  static List<InboxEvent> split(InboxEvent event) {
    if (!(event instanceof ReceiptReceived receipt)) {
      return List.of(event);
    }
    List<InboxEvent> runs = new ArrayList<>();
    List<Outcome> outcomes = receipt.outcomes();
    int from = 0;
    for (int end = 1; end <= outcomes.size(); end++) {
      if (end == outcomes.size() || outcomes.get(end) != outcomes.get(from)) {
        runs.add(
            new ReceiptReceived(
                receipt.block(),
                receipt.transaction(),
                receipt.firstIndex() + from,
                outcomes.subList(from, end)));
        from = end;
      }
    }
    return List.copyOf(runs);
  }

  /** Returns whether a result of {@link #split} must be held. */
  static boolean mustWait(InboxEvent run) {
    return run instanceof ReceiptReceived receipt
        && receipt.outcomes().getFirst() != Outcome.EXECUTED;
  }

  /**
   * Holds the runs of one block.
   *
   * @param acceptedCount the Inbox's entry count at that block or later
   */
  synchronized void hold(long block, List<InboxEvent> runs, long acceptedCount) {
    if (!isFull()) {
      held.putIfAbsent(block, new Held(runs, acceptedCount));
    }
  }

  synchronized boolean isFull() {
    return held.size() >= BLOCKS_MAX;
  }

  synchronized List<Long> blocks() {
    return List.copyOf(held.keySet());
  }

  /** Removes and returns, by block, the runs that wait only for the first {@code count} entries. */
  synchronized Map<Long, List<InboxEvent>> takeSettled(long count) {
    Map<Long, List<InboxEvent>> settled = new TreeMap<>();
    held.forEach((block, waiting) -> {
      if (waiting.acceptedCount() <= count) {
        settled.put(block, waiting.runs());
      }
    });
    settled.keySet().forEach(held::remove);
    return settled;
  }
}
