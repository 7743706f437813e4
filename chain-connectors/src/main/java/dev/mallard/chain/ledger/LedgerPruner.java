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
 * Releases the blocks of a ledger that nobody needs any more ([G-4]). What stays: entries without a
 * receipt, stake tables, and the last few seconds, which nodes are still reading. One thread;
 * several nodes may do it at once.
 */
public final class LedgerPruner {
  private static final Duration KEPT = Duration.ofSeconds(5);
  private static final int READ_BLOCKS_MAX = 256;
  private static final int READINGS_MAX = 16;

  private final LedgerDesk desk;
  private final NavigableMap<Long, Seen> seen = new TreeMap<>();

  /**
   * What decides whether a block stays.
   *
   * @param sent the last entry that leaves with it, by destination
   */
  private record Seen(Instant at, Map<RsmId, Long> sent, boolean namesValidators) {}

  /** One that has read nothing. */
  public LedgerPruner(LedgerDesk desk) {
    this.desk = desk;
  }

  /** Reads on for a moment, and releases what it can; to be called every second or so. */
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
   * Its time counts from when the next one came. Before a ledger's own table, it tells where the
   * former one is.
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
