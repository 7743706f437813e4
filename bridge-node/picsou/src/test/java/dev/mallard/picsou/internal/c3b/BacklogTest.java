package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that bundles which wait in a receiver's queue do not count as lost, and that their delay
 * does not inflate later timeouts.
 */
@Tag("LOSS-1")
@Tag("FLOW-3")
final class BacklogTest {
  private static final int BACKLOG = 1_000;
  private static final int REPLICAS = 4;

  private final SenderHarness harness =
      new SenderHarness(
              C3bParameters.defaults(), 0, Tables.bft(1, 1, 1, 1, 1), Tables.bft(2, 1, 1, 1, 1), 0)
          .started();

  /**
   * Raises every destination replica's cumulative ack from {@code from} to {@code to}, by {@code
   * bundlesPerStep} every 250 ms. Each ack reports the later bundles, up to {@code top}, as
   * missing.
   */
  private void drain(int from, int to, int bundlesPerStep, int top) {
    for (int held = from + bundlesPerStep; held <= to; held += bundlesPerStep) {
      harness.advance(250);
      acknowledge(held, top);
    }
  }

  private void acknowledge(int held, int top) {
    for (int replica = 0; replica < REPLICAS; replica++) {
      harness.missing(replica, held, Math.min(top - held, harness.parameters.phiBits()));
    }
  }

  private void stall(int held, int top, int millis) {
    for (int passed = 0; passed < millis; passed += 250) {
      harness.advance(250);
      acknowledge(held, top);
    }
  }

  private List<Effect.RoundOpened> losses() {
    return harness.take(Effect.RoundOpened.class);
  }

  @Test
  void aBacklogThatDrainsInOrderIsNotResent() {
    harness.certify(1, BACKLOG);
    drain(0, BACKLOG, 10, BACKLOG);
    assertEquals(BACKLOG, harness.sender.quacked());
    assertEquals(List.of(), losses());
  }

  @Test
  void aLossWithinABacklogIsFound() {
    harness.certify(1, BACKLOG);
    drain(0, 50, 10, BACKLOG);
    stall(50, BACKLOG, 5_000);
    assertEquals(51, losses().getFirst().sequence());
  }

  @Test
  void aTrickleHidesLossesOnlyUntilTheMaximumTimeout() {
    harness.certify(1, BACKLOG);
    drain(0, 116, 1, BACKLOG);
    assertEquals(List.of(), losses());
    drain(116, 124, 1, BACKLOG);
    assertFalse(losses().isEmpty());
  }

  @Test
  void silenceIsProbedWithOneResendBeforeTheRestFollow() {
    harness.certify(1, 64);
    stall(0, 64, 4_000);
    assertEquals(List.of(new Effect.RoundOpened(1, 1)), losses());
    stall(0, 64, 9_000);
    assertEquals(64, losses().stream().map(Effect.RoundOpened::sequence).distinct().count());
  }

  @Test
  void bundlesThatAYoungerOneOvertakesAreResentTogether() {
    harness.certify(1, 40);
    harness.advance(600);
    harness.certify(41, 41);
    for (int step = 0; step < 4; step++) {
      harness.advance(250);
      for (int replica = 0; replica < REPLICAS; replica++) {
        harness.ack(replica, 0, PhiList.of(new long[] {1L << 40}, 41));
      }
    }
    assertEquals(40, losses().size());
  }

  @Test
  void afterABacklogALossIsFoundWithinTheInitialTimeout() {
    harness.certify(1, BACKLOG);
    drain(0, BACKLOG, 10, BACKLOG);
    harness.clearEffects();
    harness.certify(BACKLOG + 1, BACKLOG + 1);
    stall(BACKLOG, BACKLOG + 1, harness.parameters.lossTimeoutMillisInitial() + 1_000);
    assertTrue(losses().stream().anyMatch(round -> round.sequence() == BACKLOG + 1));
  }
}
