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
 * Withholds the failed and expired outcomes of receipts from the message index, on a chain that
 * executes entries in any order ([AVM-4]). There a receipt can be executed before the response, the
 * entry that makes the sending contract pay a refund. A response precedes its receipt in the
 * stream, so an outcome is passed on once all earlier entries have their own outcome. That also
 * covers messages that get no response.
 *
 * <p>A block is recorded as read only together with its withheld outcomes. If they are lost, as in
 * a restart, the block is therefore read again. Thread-safe.
 */
final class EarlyReceipts {
  /**
   * The maximum number of blocks whose outcomes are withheld ([G-4]). Further blocks count as
   * unread, so the backfill reads them again later.
   */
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

  /**
   * Returns whether a result of {@link #split} must be withheld from the index, because it is a
   * receipt of failed or expired messages.
   */
  static boolean mustWait(InboxEvent run) {
    return run instanceof ReceiptReceived receipt
        && receipt.outcomes().getFirst() != Outcome.EXECUTED;
  }

  /**
   * Withholds one block's receipts of failed or expired messages, until {@link #takeSettled}
   * returns them.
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

  /**
   * Removes and returns, by block, the withheld receipts that may be indexed once the Inbox's first
   * {@code count} entries have an outcome.
   */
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
