package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;

/**
 * A stream's entries in a block that is not finalized and may still be reorged. They are for
 * display only, and must never be signed.
 *
 * @param millis the block's timestamp, in milliseconds since the Unix epoch
 * @param transactions the transaction hash of each entry
 */
public record UnfinalEntries(
    StreamId stream,
    BlockRef block,
    long millis,
    List<OutboxEntry> entries,
    List<Hash32> transactions) {
  public UnfinalEntries {
    entries = List.copyOf(entries);
    transactions = List.copyOf(transactions);
  }
}
