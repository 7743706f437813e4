package dev.mallard.node.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PollIntervalTest {
  private static final int POLL_MILLIS = 100;
  private final PollInterval interval = new PollInterval(POLL_MILLIS);

  private void assertReliesOnNotifications(boolean isExpected) {
    assertEquals(isExpected ? 400 : POLL_MILLIS, interval.waitMillis());
  }

  @Test
  void pollsAreRareWhileNotificationsAnnounceTheBlocks() {
    assertReliesOnNotifications(false);
    interval.onPoll(true, true);
    assertReliesOnNotifications(true);
    interval.onPoll(false, false);
    assertReliesOnNotifications(true);
    interval.onPoll(true, true);
    assertReliesOnNotifications(true);
  }

  @Test
  void aBlockWithoutANotificationRestoresTheNormalInterval() {
    interval.onPoll(true, true);
    interval.onPoll(false, true);
    assertReliesOnNotifications(false);
  }

  @Test
  void aNotificationWithoutANewBlockKeepsTheNormalInterval() {
    interval.onPoll(true, false);
    assertReliesOnNotifications(false);
    interval.onPoll(false, true);
    interval.onPoll(true, false);
    assertReliesOnNotifications(false);
  }
}
