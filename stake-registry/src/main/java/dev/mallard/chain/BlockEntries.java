package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.stream.Stream;

/**
 * The entries of one stream in one finalized block, in index order; never empty. It holds all the
 * block's entries, unless the connector stopped reading partway through the block.
 *
 * @param transactions the source transaction of each entry, in the same order
 * @param accs the accumulator before the first entry and after each entry, or an empty list. The
 *     connector passes on the values that it computed ([OUT-2]), so that entries are hashed only
 *     once
 */
public record BlockEntries(
    BlockHead block, List<OutboxEntry> entries, List<Hash32> transactions, List<Hash32> accs) {
  /**
   * Creates an instance without accumulators, which leaves computing them to the code that builds
   * bundles.
   */
  public BlockEntries(BlockHead block, List<OutboxEntry> entries, List<Hash32> transactions) {
    this(block, entries, transactions, List.of());
  }

  public BlockEntries {
    accs = List.copyOf(accs);
    if (!accs.isEmpty() && accs.size() != entries.size() + 1) {
      throw new IllegalArgumentException(
          entries.size() + " entries with " + accs.size() + " accumulators");
    }
    entries = List.copyOf(entries);
    transactions = List.copyOf(transactions);
    if (entries.isEmpty() || entries.size() != transactions.size()) {
      throw new IllegalArgumentException(
          entries.size() + " entries with " + transactions.size() + " transactions");
    }
  }

  /**
   * Returns these entries followed by {@code more}, which must be the next entries of the same
   * block.
   */
  public BlockEntries and(BlockEntries more) {
    boolean isChained =
        !accs.isEmpty() && !more.accs.isEmpty() && accs.getLast().equals(more.accs.getFirst());
    return new BlockEntries(
        block,
        Stream.concat(entries.stream(), more.entries.stream()).toList(),
        Stream.concat(transactions.stream(), more.transactions.stream()).toList(),
        isChained ? Stream.concat(accs.stream(), more.accs.stream().skip(1)).toList() : List.of());
  }
}
