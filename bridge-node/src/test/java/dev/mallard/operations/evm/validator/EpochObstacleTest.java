package dev.mallard.operations.evm.validator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests the explanations of why an epoch cannot end. In each case the current validator set has 100
 * wei of stake.
 */
final class EpochObstacleTest {
  private static final String LEAVING =
      "stake is leaving, and until 2030-01-08T00:00:00Z the next validator set needs 67 % of the current"
          + " stake with a heartbeat, but has ";

  private static String explain(long awake, long offline, long excluded, long needed) {
    return new EpochObstacle(
            BigInteger.valueOf(offline),
            BigInteger.valueOf(excluded),
            Instant.parse("2030-01-08T00:00:00Z"),
            BigInteger.valueOf(100))
        .explain(BigInteger.valueOf(awake), BigInteger.valueOf(needed));
  }

  @Test
  void offlineNodesAreNotBlamedIfStartingThemWouldNotHelp() {
    String remedy = " %: bond more stake, or wait until that time";
    assertEquals("too much " + LEAVING + 60 + remedy, explain(60, 0, 0, 67));
    assertEquals("too much " + LEAVING + 55 + remedy, explain(55, 5, 0, 67));
    assertEquals("too much " + LEAVING + 0 + remedy, explain(0, 0, 0, 67));
  }

  @Test
  void withoutLeaversTheCauseIsMissingHeartbeats() {
    String cause = "too few validators have sent a heartbeat in the last day: they have ";
    assertEquals(cause + "60 % of the current stake, and 67 % is needed", explain(60, 40, 0, 67));
    assertEquals(cause + "40 % of the current stake, and 51 % is needed", explain(40, 60, 60, 51));
  }

  @Test
  void bothCausesAreNamedWhereBothCount() {
    assertEquals(
        LEAVING
            + "60 %; validators with 20 % have sent no heartbeat in the last day: start their"
            + " nodes, or wait until that time",
        explain(60, 20, 0, 67));
    assertEquals(
        LEAVING
            + "30 %; validators with 30 % have sent no heartbeat in the last day, which blocks the"
            + " end of the epoch after that time too",
        explain(30, 30, 0, 67));
  }
}
