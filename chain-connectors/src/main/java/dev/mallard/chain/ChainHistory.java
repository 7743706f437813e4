package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;

/**
 * Reads past finalized blocks for the message index, newest first. Its reads share no cache or
 * queue with relaying, and their failures do not count against an endpoint's health. Each call
 * blocks, makes only a few requests, and fails if no endpoint has block {@code to}.
 */
public interface ChainHistory {
  /**
   * The contents of the newest blocks of a requested range, in the chain's order.
   *
   * @param first the oldest block that the page covers
   */
  record Page<T>(BlockHead first, List<T> items) {
    public Page {
      items = List.copyOf(items);
    }
  }

  /**
   * An outgoing entry as its block logged it. The caller must verify it.
   *
   * @param acc the accumulator after the entry
   */
  record Sent(BlockHead block, Hash32 transaction, OutboxEntry entry, Hash32 acc) {}

  /** Returns the block of the bridge's deployment, or an earlier one if unknown. Never blocks. */
  long firstBlock();

  /**
   * Returns the newest page of what {@link ChainConnector#inboxEvents} returns for these blocks.
   */
  Page<InboxEvent> events(StreamId incoming, long from, long to) throws ChainUnavailableException;

  /** Returns the entries of an inclusive index range in the newest blocks up to {@code to}. */
  Page<Sent> sent(StreamId outgoing, long firstIndex, long lastIndex, long to)
      throws ChainUnavailableException;
}
