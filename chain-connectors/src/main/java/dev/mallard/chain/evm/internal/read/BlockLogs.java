package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;

/**
 * The decoded logs of one block that concern the streams to and from one remote chain.
 *
 * @param outbox the Outbox's state after the block. It comes from an earlier RPC response than the
 *     logs, so that each can confirm the other
 * @param sent the entries that the block has sent; their running hash has not been recomputed yet
 * @param deliveries all of the Inbox's events in the block; empty if the Inbox accepted no entries
 *     there, in which case its events were not requested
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
