package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bundle.Blocks;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class ChainStatusTest {
  private final ChainStatus board = status(600, true);

  static ChainStatus status(int waitSecondsMax, boolean hasEmptyBlocks) {
    ChainMonitor.Settings settings =
        new ChainMonitor.Settings(BridgeAddress.ZERO, 1_000, 30, waitSecondsMax);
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

  private void see(long finalized, long nowMillis) {
    board.onHeads(new ChainHeads(head(finalized + 2), head(finalized)), nowMillis, 0);
  }

  private NodeStatus.Health requireBad(long nowMillis) {
    NodeStatus.Health health = board.health(nowMillis);
    assertFalse(health.ok(), health.detail());
    assertFalse(health.remedy().isEmpty());
    return health;
  }

  @Test
  void blocksWithoutFinalityAreNamedUntilItIsBack() {
    see(5, 0);
    board.onHeads(new ChainHeads(head(300), head(5)), 600_000, 0);
    assertTrue(board.health(600_000).ok());
    assertTrue(requireBad(601_000).detail().startsWith("no block became final for 601 s"));
    see(299, 602_000);
    assertTrue(board.health(602_000).ok());
  }

  @Test
  void aReaderBehindFinalizedBlocksDoesNotWaitForFinality() {
    see(100, 0);
    assertTrue(board.isCatchingUp(50));
    assertFalse(board.isCatchingUp(95), "the cursor of an idle stream stays a few blocks behind");
    board.onHeads(new ChainHeads(head(103), head(103)), 0, 0);
    assertTrue(board.isCatchingUp(102), "no block awaits finality");
  }

  @Test
  void aChainIsHealthyFromItsFirstBlockOn() {
    requireBad(0);
    see(5, 0);
    assertTrue(board.health(1).ok());
  }

  @Test
  void aChainThatBeganAnewIsNamedUntilItIsPastTheCursor() {
    board.onBehind(head(500).ref());
    see(100, 0);
    NodeStatus.Health health = requireBad(0);
    assertTrue(health.detail().contains(head(500).ref().toString()), health.detail());
    assertTrue(health.remedy().contains("chain.rpc-urls"), health.remedy());
    see(500, 0);
    assertTrue(board.health(0).ok());
  }

  @Test
  void aHeadThatStandsStillIsNamedWithItsAge() {
    see(5, 1_000);
    see(5, 40_000);
    assertTrue(board.health(32_000).ok(), "blocks that come at the limit must not make it flap");
    assertTrue(requireBad(37_000).detail().contains("no new block for 36 s"));
    see(6, 40_000);
    assertTrue(board.health(41_000).ok());
  }

  @Test
  void aSuspectReadingIsNamedUntilTheOutboxIsReadOn() {
    see(5, 0);
    failUntil(10_000, at -> board.onSuspect(Blocks.STREAM, "logs are missing", at));
    assertEquals("logs are missing", requireBad(10_000).detail());
    board.onProgress(Blocks.STREAM.reverse());
    requireBad(10_000);
    board.onProgress(Blocks.STREAM);
    assertTrue(board.health(10_000).ok());
  }

  @Test
  void failuresThatDoNotLastLeaveTheNodeReady() {
    see(5, 0);
    failUntil(5_000, at -> board.onUnavailable("stale", at));
    assertTrue(board.health(20_000).ok(), "two failures, however slow");
    board.onAnswered();
    for (int i = 0; i < 5; i++) {
      board.onSuspect(Blocks.STREAM, "logs are missing", 20_000 + i);
    }
    assertTrue(board.health(29_000).ok(), "many failures in a short time");
  }

  @Test
  void aWrongClockIsNotBlamedOnTheValidators() {
    RsmId other = Blocks.STREAM.source();
    board.onBelieved(other, Instant.EPOCH.plus(Duration.ofDays(30)));
    see(5, 0);
    see(6, 1_000);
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
    assertEquals("clock", board.trustHealth(other, ahead).orElseThrow().component());
    board.onBelieved(other, Instant.EPOCH.plus(Duration.ofDays(1)));
    assertEquals("validators " + other, board.trustHealth(other, ahead).orElseThrow().component());
  }

  @Test
  void aChainThatIsAwayIsNamedUntilItAnswers() {
    see(5, 0);
    failUntil(10_000, at -> board.onUnavailable("refused", at));
    assertEquals("refused", requireBad(10_000).detail());
    see(6, 10_000);
    assertEquals("refused", requireBad(10_000).detail(), "heads alone are not the Inbox");
    board.onAnswered();
    assertTrue(board.health(10_000).ok());
  }

  @Test
  void aChainThatStandsStillAndAnswersAgainIsWell() {
    see(5, 0);
    failUntil(10_000, at -> board.onUnavailable("refused", at));
    board.onAnswered();
    assertTrue(board.health(10_000).ok());
  }

  /** [EPOCH-5] Operators are warned long before the remote validator set's trusting period ends. */
  @Test
  void validatorsWhoAreNotBelievedForLongAreNamed() {
    RsmId other = Blocks.STREAM.source();
    Instant now = Instant.ofEpochSecond(1_700_000_000);
    assertEquals(Optional.empty(), board.beliefHealth(other, now));
    board.onBelieved(other, now.plus(ChainStatus.BELIEF_LEFT_MIN));
    assertEquals(Optional.empty(), board.beliefHealth(other, now));
    NodeStatus.Health warned = board.beliefHealth(other, now.plusSeconds(1)).orElseThrow();
    assertTrue(warned.remedy().contains("why its epoch does not end"), warned.remedy());
    NodeStatus.Health over =
        board.beliefHealth(other, now.plus(ChainStatus.BELIEF_LEFT_MIN)).orElseThrow();
    assertTrue(over.remedy().contains("mallard council propose"), over.remedy());
  }

  @Test
  void anIdleChainIsHealthyOnlyIfItLacksEmptyBlocks() {
    long day = 86_400_000;
    ChainStatus idle = status(600, false);
    idle.onHeads(new ChainHeads(head(5), head(5)), 0, 0);
    board.onHeads(new ChainHeads(head(5), head(5)), 0, 0);
    assertTrue(idle.health(day).ok());
    assertTrue(requireBad(day).remedy().contains("chain.empty-blocks"));

    idle.onHeads(new ChainHeads(head(6), head(5)), day, 0);
    assertTrue(idle.health(day + 600_000).ok(), "the wait for finality starts with the block");
    assertFalse(idle.health(day + 601_000).ok());
  }
}
