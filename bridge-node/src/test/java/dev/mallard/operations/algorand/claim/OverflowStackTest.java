package dev.mallard.operations.algorand.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests reading, from the blocks' logs, the stack of entries that wait for a retry or a refund
 * claim but got no storage box on Algorand.
 */
@Tag("AVM-5")
final class OverflowStackTest {
  private final Map<Long, List<AppEvent>> blocks = new HashMap<>();
  private Hash32 top = Hash32.ZERO;
  private long topRound;

  private AppEvent.Overflowed push(long round) {
    AppEvent.Overflowed entry =
        new AppEvent.Overflowed(
            new RsmId(1), KeccakAccumulator.keccak(top.toBytes()), top, topRound);
    blocks.computeIfAbsent(round, _ -> new ArrayList<>()).add(entry);
    top = entry.stackHash();
    topRound = round;
    return entry;
  }

  private OverflowStack read() throws IOException {
    return OverflowStack.read(top, topRound, round -> Optional.ofNullable(blocks.get(round)));
  }

  @Test
  void followsTheHashesPastAnEntryThatWasRestored() throws IOException {
    List<AppEvent.Overflowed> kept = List.of(push(3), push(7), push(7));
    AppEvent.Overflowed restored = push(7);
    top = restored.below();

    assertEquals(new OverflowStack(kept.reversed(), Optional.empty()), read());
    assertEquals(List.of(kept.get(2), kept.get(1)), read().downTo(kept.get(1).entryHash()));
    assertEquals(List.of(), read().downTo(restored.entryHash()));
  }

  @Test
  void keepsTheEntriesAboveAPrunedBlock() throws IOException {
    push(3);
    AppEvent.Overflowed recent = push(7);
    blocks.remove(3L);

    assertEquals(List.of(recent), read().entries());
    assertTrue(
        read()
            .gap()
            .orElseThrow()
            .endsWith("round 3, whose block algod lacks: use an archival algod"));
  }

  @Test
  void readsABoundedDepth() throws IOException {
    for (int round = 0; round <= OverflowStack.DEPTH_MAX; round++) {
      push(round + 1);
    }

    assertEquals(OverflowStack.DEPTH_MAX, read().entries().size());
    assertTrue(read().gap().isPresent());
  }
}
