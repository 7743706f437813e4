package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

public class ChainStatusTest {
  private final ChainStatus chainStatus = status(600, true);

  public static ChainStatus status(int waitSecondsMax, boolean hasEmptyBlocks) {
    ChainMonitor.Settings settings =
        new ChainMonitor.Settings(BridgeAddress.ZERO, 1_000, 30, waitSecondsMax, 7 * 24);
    return new ChainStatus(settings, () -> hasEmptyBlocks, List::of, RestoreDiagnosis.NONE);
  }

  /** Reports a failure every five seconds, from time 0 to {@code millis}. */
  private static void failUntil(long millis, LongConsumer failure) {
    for (long at = 0; at <= millis; at += 5_000) {
      failure.accept(at);
    }
  }

  private static BlockHead head(long number) {
    return new BlockHead(
        new BlockRef(number, Blocks.hash(number)), Blocks.hash(number - 1), number);
  }

  private void observeHeads(long finalized, long nowMillis) {
    chainStatus.onHeads(new ChainHeads(head(finalized + 2), head(finalized)), nowMillis, 0);
  }

  private NodeStatus.Health assertUnhealthy(long nowMillis) {
    NodeStatus.Health health = chainStatus.health(nowMillis);
    assertFalse(health.ok(), health.detail());
    assertFalse(health.remedy().isEmpty());
    return health;
  }

  @Test
  void stalledFinalityIsReportedUntilItResumes() {
    observeHeads(5, 0);
    chainStatus.onHeads(new ChainHeads(head(300), head(5)), 600_000, 0);
    assertTrue(chainStatus.health(600_000).ok());
    assertTrue(assertUnhealthy(601_000).detail().startsWith("no block was finalized for 601 s"));
    observeHeads(299, 602_000);
    assertTrue(chainStatus.health(602_000).ok());
  }

  @Test
  void aReaderBehindFinalizedBlocksDoesNotWaitForFinality() {
    observeHeads(100, 0);
    assertTrue(chainStatus.isCatchingUp(50));
    assertFalse(
        chainStatus.isCatchingUp(95), "the cursor of an idle stream stays a few blocks behind");
    chainStatus.onHeads(new ChainHeads(head(103), head(103)), 0, 0);
    assertTrue(chainStatus.isCatchingUp(102), "no block awaits finality");
  }

  @Test
  void aChainIsHealthyFromItsFirstBlockOn() {
    assertUnhealthy(0);
    observeHeads(5, 0);
    assertTrue(chainStatus.health(1).ok());
  }

  @Test
  void aResetChainIsReportedUntilItReachesTheCursor() {
    chainStatus.onBehind(head(500).ref());
    observeHeads(100, 0);
    NodeStatus.Health health = assertUnhealthy(0);
    assertTrue(health.detail().contains(head(500).ref().toString()), health.detail());
    assertTrue(health.remedy().contains("chain.rpc-urls"), health.remedy());
    observeHeads(500, 0);
    assertTrue(chainStatus.health(0).ok());
  }

  @Test
  void aStalledHeadIsReportedWithItsAge() {
    observeHeads(5, 1_000);
    observeHeads(5, 40_000);
    assertTrue(
        chainStatus.health(32_000).ok(), "blocks that come at the limit must not make it flap");
    assertTrue(assertUnhealthy(37_000).detail().contains("no new block for 36 s"));
    observeHeads(6, 40_000);
    assertTrue(chainStatus.health(41_000).ok());
  }

  @Test
  void aSuspectReadIsReportedUntilTheOutboxReadProgresses() {
    observeHeads(5, 0);
    failUntil(10_000, at -> chainStatus.onSuspect(Blocks.STREAM, "logs are missing", at));
    assertEquals("logs are missing", assertUnhealthy(10_000).detail());
    chainStatus.onProgress(Blocks.STREAM.reverse());
    assertUnhealthy(10_000);
    chainStatus.onProgress(Blocks.STREAM);
    assertTrue(chainStatus.health(10_000).ok());
  }

  @Test
  void transientFailuresLeaveTheNodeReady() {
    observeHeads(5, 0);
    failUntil(5_000, at -> chainStatus.onUnavailable("stale", at));
    assertTrue(chainStatus.health(20_000).ok(), "two failures, however slow");
    chainStatus.onPollSucceeded();
    for (int i = 0; i < 5; i++) {
      chainStatus.onSuspect(Blocks.STREAM, "logs are missing", 20_000 + i);
    }
    assertTrue(chainStatus.health(29_000).ok(), "many failures in a short time");
  }

  @Test
  void aWrongClockIsNotBlamedOnTheValidators() {
    RsmId other = Blocks.STREAM.source();
    chainStatus.onTrustedUntil(other, Instant.EPOCH.plus(Duration.ofDays(30)));
    observeHeads(5, 0);
    observeHeads(6, 1_000);
    NodeClock ahead =
        new NodeClock() {
          @Override
          public long nowMillis() {
            return 2_000;
          }

          @Override
          public long wallMillis() {
            return Duration.ofDays(40).toMillis();
          }
        };
    assertEquals("clock", chainStatus.trustHealth(other, ahead).orElseThrow().component());
    chainStatus.onTrustedUntil(other, Instant.EPOCH.plus(Duration.ofDays(1)));
    assertEquals(
        "validators " + other, chainStatus.trustHealth(other, ahead).orElseThrow().component());
  }

  @Test
  void anUnreachableChainIsReportedUntilItResponds() {
    observeHeads(5, 0);
    failUntil(10_000, at -> chainStatus.onUnavailable("refused", at));
    assertEquals("refused", assertUnhealthy(10_000).detail());
    observeHeads(6, 10_000);
    assertEquals(
        "refused", assertUnhealthy(10_000).detail(), "new heads alone do not complete a poll");
    chainStatus.onPollSucceeded();
    assertTrue(chainStatus.health(10_000).ok());
  }

  @Test
  void aChainThatRespondsAgainIsHealthyWithoutANewBlock() {
    observeHeads(5, 0);
    failUntil(10_000, at -> chainStatus.onUnavailable("refused", at));
    chainStatus.onPollSucceeded();
    assertTrue(chainStatus.health(10_000).ok());
  }

  /** [EPOCH-5] Operators are warned long before the remote validator set's trusting period ends. */
  @Test
  void anExpiringTrustingPeriodIsReported() {
    RsmId other = Blocks.STREAM.source();
    Instant now = Instant.ofEpochSecond(1_700_000_000);
    assertEquals(Optional.empty(), chainStatus.trustingPeriodHealth(other, now));
    chainStatus.onTrustedUntil(other, now.plus(Duration.ofDays(7)));
    assertEquals(Optional.empty(), chainStatus.trustingPeriodHealth(other, now));
    NodeStatus.Health expiring =
        chainStatus.trustingPeriodHealth(other, now.plusSeconds(1)).orElseThrow();
    assertTrue(expiring.remedy().contains("why its epoch does not end"), expiring.remedy());
    NodeStatus.Health expired =
        chainStatus.trustingPeriodHealth(other, now.plus(Duration.ofDays(7))).orElseThrow();
    assertTrue(expired.remedy().contains("mallard council propose"), expired.remedy());
  }

  @Test
  void aShortTrustingPeriodIsHealthyWithALowerThreshold() {
    RsmId other = Blocks.STREAM.source();
    Instant end = Instant.EPOCH.plus(Duration.ofHours(112));
    chainStatus.onTrustedUntil(other, end);
    String remedy = chainStatus.trustingPeriodHealth(other, Instant.EPOCH).orElseThrow().remedy();
    assertTrue(remedy.contains("delivery.trust-hours-min"), remedy);

    ChainMonitor.Settings settings =
        new ChainMonitor.Settings(BridgeAddress.ZERO, 1_000, 30, 600, 72);
    ChainStatus lowered = new ChainStatus(settings, () -> true, List::of, RestoreDiagnosis.NONE);
    lowered.onTrustedUntil(other, end);
    Instant threshold = end.minus(Duration.ofDays(3));
    assertEquals(Optional.empty(), lowered.trustingPeriodHealth(other, threshold));
    assertTrue(lowered.trustingPeriodHealth(other, threshold.plusSeconds(1)).isPresent());
  }

  @Test
  void anIdleChainIsHealthyOnlyIfItLacksEmptyBlocks() {
    long day = 86_400_000;
    ChainStatus idle = status(600, false);
    idle.onHeads(new ChainHeads(head(5), head(5)), 0, 0);
    chainStatus.onHeads(new ChainHeads(head(5), head(5)), 0, 0);
    assertTrue(idle.health(day).ok());
    assertTrue(assertUnhealthy(day).remedy().contains("chain.empty-blocks"));

    idle.onHeads(new ChainHeads(head(6), head(5)), day, 0);
    assertTrue(idle.health(day + 600_000).ok(), "the wait for finality starts with the block");
    assertFalse(idle.health(day + 601_000).ok());
  }
}
