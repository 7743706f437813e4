package dev.mallard.chain.ledger;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Releases the ledger blocks that are no longer needed ([G-4]). It keeps blocks with entries that
 * lack a receipt, blocks with local or currently trusted remote validator sets, and the last few
 * seconds of blocks, which nodes may still be reading. Not thread-safe, but several nodes may prune
 * one ledger concurrently.
 */
public final class LedgerPruner {
  private static final Duration RETENTION = Duration.ofSeconds(5);
  private static final int READ_BLOCKS_MAX = 256;
  private static final int READS_MAX = 16;

  private final LedgerDesk client;
  private final NavigableMap<Long, BlockSummary> summaries = new TreeMap<>();

  /**
   * The facts about a block that decide whether it is kept.
   *
   * @param sent for each destination, the index of the last entry that the block sends to it
   */
  private record BlockSummary(Instant readAt, Map<RsmId, Long> sent, boolean hasValidators) {}

  public LedgerPruner(LedgerDesk desk) {
    this.client = desk;
  }

  /**
   * Reads a bounded number of new blocks, and releases those that are no longer needed. Call this
   * about once a second.
   */
  public void prune() throws IOException {
    LedgerBlock newest = client.blocks().newest();
    for (int i = 0; i < READS_MAX && lastRead() < newest.number(); i++) {
      client
          .blocks()
          .blocks(lastRead() + 1, Math.min(newest.number(), lastRead() + READ_BLOCKS_MAX))
          .forEach(this::summarize);
    }
    long first = 0;
    for (long number : List.copyOf(summaries.keySet())) {
      if (!isNeeded(number, newest)) {
        first = first == 0 ? number : first;
      } else if (first != 0) {
        client.ledger().release(first, number - 1);
        summaries.subMap(first, number).clear();
        first = 0;
      }
    }
  }

  private long lastRead() {
    return summaries.isEmpty() ? 0 : summaries.lastKey();
  }

  private void summarize(LedgerBlock block) {
    Map<RsmId, Long> sent = new HashMap<>();
    block
        .sent()
        .forEach((to, sentEntries) -> sent.put(to, sentEntries.entries().getLast().index()));
    summaries.put(
        block.number(),
        new BlockSummary(client.clock().instant(), sent, block.validators().isPresent()));
  }

  /**
   * Returns whether a block must be kept. A block is kept until a few seconds after this pruner
   * first read its successor, while its entries lack receipts, and while it holds a currently
   * trusted remote validator set. A block with a local validator set is kept permanently, and so is
   * the block before it, which points to the previous set.
   */
  private boolean isNeeded(long number, LedgerBlock newest) {
    BlockSummary block = Objects.requireNonNull(summaries.get(number));
    Map.Entry<Long, BlockSummary> next = summaries.higherEntry(number);
    return next == null
        || next.getValue().readAt().plus(RETENTION).isAfter(client.clock().instant())
        || next.getValue().hasValidators()
        || block.hasValidators()
        || newest.links().entrySet().stream()
            .anyMatch(link ->
                link.getValue().believed().namedAt() == number
                    || link.getValue().confirmed() < block.sent().getOrDefault(link.getKey(), 0L));
  }
}
