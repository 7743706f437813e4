package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;

/**
 * One block's decoded logs about one remote chain.
 *
 * @param outbox the Outbox's state after the block, from an earlier response than the logs
 * @param sent the block's entries, whose accumulator has not been recomputed
 * @param deliveries all of the Inbox's events, which are unknown if it accepted no entries
 * @param bytes an estimate of the memory that the logs take
 */
record BlockLogs(
    StreamPosition outbox, List<SentLog> sent, Optional<List<InboxEvent>> deliveries, long bytes) {
  /** Returns the block's entries within an index range. */
  List<SentLog> sentIn(OutboxLogs.IndexRange range) {
    long first = outbox.count() - sent.size() + 1;
    int from = Math.clamp(range.first() - first, 0, sent.size());
    return sent.subList(from, Math.clamp(range.last() - first + 1, from, sent.size()));
  }

  boolean hasEventsOf(Hash32 transaction) {
    return deliveries.isPresent()
        && deliveries.get().stream().anyMatch(event -> event.transaction().equals(transaction));
  }
}
