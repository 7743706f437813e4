package dev.mallard.picsou.internal.c3b.quack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.StakeTable;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class QuackTest {
  /** Four validators with 100 units of stake in total, of which 33 may fail or be Byzantine. */
  private static final StakeTable UNEQUAL_STAKES = Tables.bft(2, 40, 30, 20, 10);

  @Test
  @Tag("QUACK-2")
  void quackProofHoldsTheNewestAckOfEachSupportingReplica() {
    QuackTracker quacks = new QuackTracker(UNEQUAL_STAKES, 0);
    assertFalse(quacks.onAck(3, 9, FakeStream.ack(3, 9)));
    assertFalse(quacks.onAck(2, 4, FakeStream.ack(2, 4)));
    assertFalse(quacks.onAck(2, 5, FakeStream.ack(2, 5)));
    assertTrue(quacks.onAck(1, 7, FakeStream.ack(1, 7)));
    assertEquals(7, quacks.quacked(), "10 of replica 3 and 30 of replica 1 exceed 33");
    assertEquals(
        Map.of(
            UNEQUAL_STAKES.replica(1),
            FakeStream.ack(1, 7),
            UNEQUAL_STAKES.replica(3),
            FakeStream.ack(3, 9)),
        quacks.proofs());
  }

  @Test
  @Tag("QUACK-1")
  void acksWithAtMostUStakeFormNoQuack() {
    QuackTracker quacks = new QuackTracker(UNEQUAL_STAKES, 0);
    assertFalse(quacks.onAck(1, Long.MAX_VALUE, FakeStream.ack(1, Long.MAX_VALUE)));
    assertEquals(0, quacks.quacked());
  }
}
