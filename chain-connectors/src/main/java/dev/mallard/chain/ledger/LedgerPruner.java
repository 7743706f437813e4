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
 * lack a receipt, blocks with validator sets, and the last few seconds of blocks, which nodes may
 * still be reading. Not thread-safe, but several nodes may prune one ledger concurrently.
 */
public final class LedgerPruner {
  private static final Duration KEPT = Duration.ofSeconds(5);
  private static final int READ_BLOCKS_MAX = 256;
  private static final int READINGS_MAX = 16;

  private final LedgerDesk desk;
  private final NavigableMap<Long, Seen> seen = new TreeMap<>();

  /**
   * The facts about a block that decide whether it is kept.
   *
   * @param sent the index of the last entry that the block sends, by destination
   */
  private record Seen(Instant at, Map<RsmId, Long> sent, boolean namesValidators) {}

  public LedgerPruner(LedgerDesk desk) {
    this.desk = desk;
  }

  /**
   * Reads a bounded number of new blocks, and releases those that are no longer needed. Call this
   * about once a second.
   */
  public void prune() throws IOException {
    LedgerBlock newest = desk.blocks().newest();
    for (int i = 0; i < READINGS_MAX && readTo() < newest.number(); i++) {
      desk.blocks()
          .blocks(readTo() + 1, Math.min(newest.number(), readTo() + READ_BLOCKS_MAX))
          .forEach(this::note);
    }
    long first = 0;
    for (long number : List.copyOf(seen.keySet())) {
      if (!isNeeded(number, newest)) {
        first = first == 0 ? number : first;
      } else if (first != 0) {
        desk.ledger().release(first, number - 1);
        seen.subMap(first, number).clear();
        first = 0;
      }
    }
  }

  private long readTo() {
    return seen.isEmpty() ? 0 : seen.lastKey();
  }

  private void note(LedgerBlock block) {
    Map<RsmId, Long> sent = new HashMap<>();
    block.sent().forEach((to, departure) -> sent.put(to, departure.entries().getLast().index()));
    seen.put(
        block.number(), new Seen(desk.clock().instant(), sent, block.validators().isPresent()));
  }

  /**
   * Returns whether a block must be kept. Its retention time starts when its successor is first
   * read. The block before a new local validator set is always kept, because it points to the
   * previous set.
   */
  private boolean isNeeded(long number, LedgerBlock newest) {
    Seen block = Objects.requireNonNull(seen.get(number));
    Map.Entry<Long, Seen> next = seen.higherEntry(number);
    return next == null
        || next.getValue().at().plus(KEPT).isAfter(desk.clock().instant())
        || next.getValue().namesValidators()
        || block.namesValidators()
        || newest.links().entrySet().stream()
            .anyMatch(link ->
                link.getValue().believed().namedAt() == number
                    || link.getValue().confirmed() < block.sent().getOrDefault(link.getKey(), 0L));
  }
}
