package dev.mallard.operations.algorand.claim;

import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The incoming entries that wait for a retry or a refund claim, but got no box because the Outbox's
 * ALGO for boxes had run out ([AVM-5]). They form a stack, which is read from the top down, as far
 * as algod has the blocks with their logs.
 *
 * @param gap why the rest of the stack cannot be read
 */
record OverflowStack(List<AppEvent.Overflowed> entries, Optional<String> gap) {
  static final int DEPTH_MAX = 4_096;

  /** Supplies the events that a deployment's applications have logged. */
  @FunctionalInterface
  interface Events {
    /** Returns the events of a round, or empty if its block is pruned. */
    Optional<List<AppEvent>> inRound(long round) throws IOException;
  }

  static OverflowStack read(Hash32 top, long topRound, Events events) throws IOException {
    List<AppEvent.Overflowed> entries = new ArrayList<>();
    Map<Hash32, AppEvent.Overflowed> inRound = new HashMap<>();
    Hash32 next = top;
    long round = topRound;
    while (!next.equals(Hash32.ZERO)) {
      if (entries.size() == DEPTH_MAX) {
        return new OverflowStack(
            entries, Optional.of("only the top " + DEPTH_MAX + " entries without a box were read"));
      }
      if (!inRound.containsKey(next)) {
        inRound.clear();
        for (AppEvent event : events.inRound(round).orElse(List.of())) {
          if (event instanceof AppEvent.Overflowed overflowed) {
            inRound.put(overflowed.stackHash(), overflowed);
          }
        }
      }
      AppEvent.Overflowed entry = inRound.get(next);
      if (entry == null) {
        return new OverflowStack(
            entries,
            Optional.of(
                "an entry was kept without a box in round "
                    + round
                    + ", whose block algod lacks: use an archival algod"));
      }
      entries.add(entry);
      next = entry.below();
      round = entry.belowRound();
    }
    return new OverflowStack(entries, Optional.empty());
  }

  List<Hash32> entryHashes() {
    return entries.stream().map(AppEvent.Overflowed::entryHash).toList();
  }

  /**
   * Returns the entries from the top down to the given one, which must be given boxes in this
   * order. Returns none if that entry is not on the stack.
   */
  List<AppEvent.Overflowed> downTo(Hash32 entryHash) {
    return entries.subList(0, entryHashes().indexOf(entryHash) + 1);
  }
}
