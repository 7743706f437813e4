package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.status.HealthCode;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.picsou.internal.net.LogLines;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HealthLogTest {
  private final LogLines lines = new LogLines(HealthLog.class);
  private final HealthLog log = new HealthLog();

  @AfterEach
  void stopListening() {
    lines.close();
  }

  private void poll(boolean isOk, int times) {
    for (int i = 0; i < times; i++) {
      log.onPoll(
          List.of(
              HealthCode.STORE.ofNode().passing("writes are durable"),
              HealthCode.BALANCE
                  .ofNode()
                  .result(
                      isOk ? Severity.OK : Severity.ERROR, "has " + i, isOk ? "" : "send some")));
    }
  }

  @Test
  void aFailureAndItsRecoveryAreEachLoggedOnce() {
    poll(true, 3);
    poll(false, 100);
    assertEquals(1, lines.written().size());
    String line = lines.written().getFirst();
    assertTrue(line.contains("coins: has 1. To do: send some"), line);
    poll(true, 100);
    assertEquals(2, lines.written().size());
    assertEquals("INFO health: coins has recovered", lines.written().getLast());
  }

  @Test
  void aBriefFailureIsNotLogged() {
    for (int i = 0; i < 50; i++) {
      poll(false, 1);
      poll(true, 1);
    }
    assertEquals(0, lines.written().size());
  }
}
