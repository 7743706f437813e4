package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.stream.Stream;

/**
 * Entries of one stream in one finalized block, in index order; never empty. All of them, unless a
 * reading ended within the block.
 *
 * @param transactions the source transaction of each entry, same order
 * @param accs the accumulator before the first entry and after each one, as the connector computed
 *     it from these entries ([OUT-2]), so that they are hashed only once; or empty
 */
public record BlockEntries(
    BlockHead block, List<OutboxEntry> entries, List<Hash32> transactions, List<Hash32> accs) {
  /** Without accumulators: whoever cuts bundles computes them. */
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

  /** With the entries of the same block that follow. */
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
