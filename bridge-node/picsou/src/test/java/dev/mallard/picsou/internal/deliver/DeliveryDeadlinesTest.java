package dev.mallard.picsou.internal.deliver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.StakeTables;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the deadlines of {@code DeliveryPlan} while blocks are rare or absent, with the default
 * takeover timeout: after {@code T} blocks without a delivery, the next replica becomes the
 * submitter.
 */
@Tag("DLV-2")
final class DeliveryDeadlinesTest {
  private static final int T = 12;
  private static final int NEVER = 3_600;

  private final DeliveryTurns turns =
      new DeliveryTurns(
          StakeTables.only(Validators.ofDestination(Blocks.STREAM, 10, 10, 10, 10).table()),
          100,
          64);
  private long nowMillis;

  /**
   * Creates the delivery plan of the replica that becomes the submitter of bundle 1 after {@code
   * takeovers} other replicas have timed out. The Inbox has accepted the bundles up to {@code
   * accepted}, and the replica has stored those up to {@code stored}.
   */
  private DeliveryPlan plan(int takeovers, long accepted, long stored) {
    DeliveryPlan plan =
        new DeliveryPlan(
            turns, new DeliveryLimits(256, 64, T), turns.submitter(1, takeovers), stored, stored);
    plan.onInbox(accepted, 100);
    return plan;
  }

  private DeliveryPlan due(int takeovers) {
    DeliveryPlan plan = plan(takeovers, 0, 0);
    plan.onHeld(1);
    return plan;
  }

  private int secondsToSubmit(DeliveryPlan plan, boolean hasEmptyBlocks, int secondsMax) {
    for (int seconds = 0; seconds <= secondsMax; seconds++) {
      plan.onTick(nowMillis, hasEmptyBlocks);
      if (plan.next().isPresent()) {
        return seconds;
      }
      nowMillis += 1_000;
    }
    return NEVER;
  }

  @ParameterizedTest
  @CsvSource({"false, 6, 3", "true, 30, 30"})
  void anUnsentDeliveryIsRetried(boolean hasEmptyBlocks, int afterFailure, int afterNothing) {
    DeliveryPlan failed = due(0);
    failed.onFailed();
    assertEquals(afterFailure, secondsToSubmit(failed, hasEmptyBlocks, NEVER));
    DeliveryPlan deferred = due(0);
    deferred.onSendDeferred();
    assertEquals(afterNothing, secondsToSubmit(deferred, hasEmptyBlocks, NEVER));
  }

  @ParameterizedTest
  @CsvSource({"false, 1, 36", "false, 2, 72", "true, 1, 60", "true, 2, 120"})
  void silentSubmittersAreReplacedOneByOne(boolean hasEmptyBlocks, int silent, int seconds) {
    assertEquals(seconds, secondsToSubmit(due(silent), hasEmptyBlocks, NEVER));
  }

  @ParameterizedTest
  @CsvSource({"false, 3", "true, 30"})
  void anOfflineSubmitterIsReplacedSooner(boolean hasEmptyBlocks, int seconds) {
    DeliveryPlan next = due(1);
    next.onDown(Set.of(turns.submitter(1, 0)));
    assertEquals(seconds, secondsToSubmit(next, hasEmptyBlocks, NEVER));
  }

  @ParameterizedTest
  @CsvSource({"false, 9", "true, 30"})
  void aRestartedSubmitterResumes(boolean hasEmptyBlocks, int seconds) {
    DeliveryPlan restarted = plan(0, 3, 3);
    restarted.onHeld(4);
    assertEquals(seconds, secondsToSubmit(restarted, hasEmptyBlocks, NEVER));
  }

  @ParameterizedTest
  @CsvSource({"false, 33", "true, 59"})
  void idleTimeDoesNotCountAgainstTheSubmitter(boolean hasEmptyBlocks, int seconds) {
    DeliveryPlan next = plan(1, 0, 0);
    assertEquals(NEVER, secondsToSubmit(next, hasEmptyBlocks, 600));
    next.onHeld(1);
    assertEquals(NEVER, secondsToSubmit(next, hasEmptyBlocks, seconds));
  }

  @Test
  void slowBlocksAndAShortHaltLeaveTheSubmitterAllItsBlocks() {
    DeliveryPlan next = due(1);
    for (int block = 1; block <= T; block++) {
      assertEquals(NEVER, secondsToSubmit(next, true, block == 3 ? 12 + 30 : 12));
      next.onInbox(0, 100 + block);
    }
    assertTrue(next.next().isPresent());
  }
}
