package dev.mallard.operations.algorand.replace;

import static dev.mallard.chain.algorand.internal.app.TestBridge.DAY;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class OutboxNoticeTest {
  private static final long DAY = 86_400;

  @Test
  void aReplacementIsAllowedForFourteenDaysAfterTheNotice() throws IOException {
    assertRefused(
        "from 1970-01-31T00:00:00Z until 1970-02-14", announced(30 * DAY - 1)::requirePassed);
    announced(30 * DAY).requirePassed();
    announced(44 * DAY).requirePassed();
    assertRefused("Outbox.announceReplacement 2 --at 1", announced(44 * DAY + 1)::requirePassed);
    assertRefused("no replacement", withdrawn(30 * DAY)::requirePassed);
  }

  @Test
  void anAnnouncementWaitsForTheEndOfTheLastOneAndForAnHour() throws IOException {
    assertRefused("already announced", announced(44 * DAY)::requireCanAnnounce);
    announced(44 * DAY + 1).requireCanAnnounce();
    assertRefused("wait until 1970-01-01T01:00:00Z", withdrawn(3_599)::requireCanAnnounce);
    withdrawn(3_600).requireCanAnnounce();
  }

  private static OutboxNotice announced(long now) {
    return new OutboxNotice(new RsmId(1), new RsmId(2), true, 0, 30 * DAY, now);
  }

  private static OutboxNotice withdrawn(long now) {
    return new OutboxNotice(new RsmId(1), new RsmId(2), false, 0, 30 * DAY, now);
  }

  private static void assertRefused(String reason, Executable check) {
    String error = assertThrows(IOException.class, check).toString();
    assertTrue(error.contains(reason), error);
  }
}
