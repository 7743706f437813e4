package dev.mallard.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerLogTest {
  private static final int SWEEP_MILLIS = 1_000;
  private static final int DAY_SECONDS = 86_400;
  private static final String NAME = "31338/2 (10.0.0.7:7001)";

  private final LogLines lines = new LogLines(PeerLog.class);
  private final PeerLog log = new PeerLog(() -> NAME);
  private long now;

  @AfterEach
  void stopListening() {
    lines.close();
  }

  /**
   * Simulates an outage of the given length, cycling through the reasons, followed by a reconnect.
   */
  private void away(int seconds, String... reasons) {
    log.onDown(now);
    for (int i = 0; i < seconds; i++) {
      now += SWEEP_MILLIS;
      log.onAway(reasons[i % reasons.length], now);
    }
    log.onUp(now);
  }

  @Test
  void anAbsenceHasABeginAndAnEndThatNameThePeer() {
    log.onUp(now);
    away(3_600, "refused");
    assertEquals(
        List.of(
            "INFO peer 31338/2 (10.0.0.7:7001) is connected",
            "INFO peer 31338/2 (10.0.0.7:7001) is unreachable, other replicas take over: refused",
            "INFO peer 31338/2 (10.0.0.7:7001) is connected again after 3600 s"),
        lines.written());
  }

  @Test
  void aRestartIsNoNews() {
    log.onUp(now);
    for (int i = 0; i < 100; i++) {
      away(9, "refused");
    }
    assertEquals(1, lines.written().size(), lines.written()::toString);
  }

  @Test
  void reasonsThatTakeTurnsFillNoLog() {
    away(DAY_SECONDS, "refused", "no route", "closed", "reset", "timed out");
    assertEquals(4, lines.written().size(), lines.written()::toString);
  }

  @Test
  void whoComesAndGoesAllDayFillsNoLog() {
    log.onUp(now);
    for (int i = 0; i < DAY_SECONDS / 12; i++) {
      away(12, "closed");
    }
    int absencesTold = 25 * 6; // The limit is six per hour.
    assertTrue(lines.written().size() <= 1 + 2 * absencesTold, lines.written()::toString);
  }
}
