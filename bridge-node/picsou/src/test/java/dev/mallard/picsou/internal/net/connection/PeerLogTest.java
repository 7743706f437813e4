package dev.mallard.picsou.internal.net.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.LogLines;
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
  private void simulateOutage(int seconds, String... reasons) {
    log.onDown(now);
    for (int i = 0; i < seconds; i++) {
      now += SWEEP_MILLIS;
      log.onStillDisconnected(reasons[i % reasons.length], now);
    }
    log.onUp(now);
  }

  @Test
  void theStartAndEndOfAnOutageAreLoggedWithThePeersName() {
    log.onUp(now);
    simulateOutage(3_600, "refused");
    assertEquals(
        List.of(
            "INFO peer 31338/2 (10.0.0.7:7001) is connected",
            "INFO peer 31338/2 (10.0.0.7:7001) is unreachable: refused",
            "INFO peer 31338/2 (10.0.0.7:7001) is connected again after 3600 s"),
        lines.written());
  }

  @Test
  void aShortOutageIsNotLogged() {
    log.onUp(now);
    for (int i = 0; i < 100; i++) {
      simulateOutage(9, "refused");
    }
    assertEquals(1, lines.written().size(), lines.written()::toString);
  }

  @Test
  void alternatingReasonsDoNotFloodTheLog() {
    simulateOutage(DAY_SECONDS, "refused", "no route", "closed", "reset", "timed out");
    assertEquals(4, lines.written().size(), lines.written()::toString);
  }

  @Test
  void aFlappingPeerDoesNotFloodTheLog() {
    log.onUp(now);
    for (int i = 0; i < DAY_SECONDS / 12; i++) {
      simulateOutage(12, "closed");
    }
    int outagesLogged = 25 * 6; // At most 6 per hour, and the day overlaps up to 25 hours.
    assertTrue(lines.written().size() <= 1 + 2 * outagesLogged, lines.written()::toString);
  }
}
