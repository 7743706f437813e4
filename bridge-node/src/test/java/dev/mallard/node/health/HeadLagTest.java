package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.operations.algorand.AlgorandFamily;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the chain's health while blocks keep arriving. The limit on a block's age is 30 s. */
final class HeadLagTest {
  private static final long DAY = 86_400;

  private ChainStatus status = ChainStatusTest.status(600, true);
  private long number;
  private long seconds = 1_800_000_000;
  private long timestamp = seconds;
  private long wallError;

  /** Lets blocks arrive, and returns whether the chain was healthy after each of them. */
  private boolean arrive(int blocks, long everySeconds, long timestampStep) {
    boolean isHealthy = true;
    for (int i = 0; i < blocks; i++) {
      number++;
      seconds += everySeconds;
      timestamp += timestampStep;
      BlockHead head =
          new BlockHead(
              new BlockRef(number, Blocks.hash(number)), Blocks.hash(number - 1), timestamp);
      status.onHeads(new ChainHeads(head, head), monotonicMillis(), 1_000 * (seconds + wallError));
      isHealthy &= isHealthy();
    }
    return isHealthy;
  }

  private long monotonicMillis() {
    return 1_000 * (seconds - 1_799_000_000);
  }

  private boolean isHealthy() {
    return status.health(monotonicMillis()).ok();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 40 * DAY})
  void aChainNodeThatFallsBehindIsReportedUntilItCatchesUp(long error) {
    wallError = error;
    assertTrue(arrive(5, 1, 1));
    assertTrue(arrive(8, 5, 1), "32 s behind");
    assertFalse(arrive(4, 5, 1));
    String detail = status.health(monotonicMillis()).detail();
    assertTrue(detail.contains("44 s late"), detail);
    arrive(100, 1, 1);
    assertFalse(isHealthy(), "it keeps pace, but is still behind");
    assertTrue(arrive(1, 1, 40));
  }

  @ParameterizedTest
  @ValueSource(longs = {-40 * DAY, -100, 100, 40 * DAY})
  void aWrongWallClockIsNoLag(long error) {
    wallError = error;
    assertTrue(arrive(20, 12, 12));
    wallError = -error;
    assertTrue(arrive(20, 12, 12));
  }

  @Test
  void clocksThatDriftApartAreNoLag() {
    wallError = DAY;
    for (int i = 0; i < 100; i++) {
      assertTrue(arrive(500, 12, 12) && arrive(1, 12, 11));
    }
  }

  @Test
  void timestampsThatRanAheadMayGrowSlowly() {
    assertTrue(arrive(1, 1, 1_000));
    assertTrue(arrive(100, 5, 1));
  }

  @Test
  void aProducerWhoseClockIsSetBackIsNoLag() {
    assertTrue(arrive(5, 1, 1) && arrive(1, 1, -600) && arrive(5, 1, 1));
    assertTrue(arrive(200, 3, 0) && arrive(5, 1, 1), "timestamps stand still");
  }

  @Test
  void oneOldBlockAfterAHaltIsNoLag() {
    assertTrue(arrive(5, 1, 1) && arrive(1, 600, 1) && arrive(1, 1, 600));
  }

  @Test
  void aChainNodeThatSyncsAfterAnOutageIsReportedUntilItHasCaughtUp() {
    assertTrue(arrive(5, 12, 12) && arrive(1, 3_612, 12));
    arrive(400, 4, 12);
    assertFalse(isHealthy(), "400 s behind");
    arrive(50, 4, 12);
    assertTrue(isHealthy());
  }

  private void useAlgorand() {
    ChainTraits traits = new AlgorandFamily().traits().forNode();
    var settings = new ChainMonitor.Settings(BridgeAddress.ZERO, 1_000, 30, 600, 72, traits);
    status = new ChainStatus(settings, () -> true, List::of, RestoreDiagnosis.NONE);
  }

  /**
   * An Algorand block's timestamp is at most 25 s after that of its predecessor. After a halt, the
   * timestamps therefore need many blocks to catch up, which must not count as lag.
   */
  @Test
  void timestampsThatCatchUpAfterAHaltAreNoLag() {
    useAlgorand();
    assertTrue(arrive(5, 3, 3) && arrive(1, 3_600, 3));
    assertTrue(arrive(163, 3, 25) && arrive(20, 3, 3));
  }

  @Test
  void aDelayThatStopsShrinkingIsALagUntilItShrinksSteadily() {
    useAlgorand();
    assertTrue(arrive(5, 3, 3) && arrive(1, 3_600, 3) && arrive(10, 3, 25));
    assertFalse(arrive(1, 3, 4));
    for (int i = 0; i < 20; i++) {
      assertFalse(arrive(1, 1, 10) || arrive(1, 10, 1), "late blocks arrive in bursts");
    }
    arrive(8, 3, 25);
    assertTrue(isHealthy());
  }

  @Test
  void aChainWithoutEmptyBlocksIsBehindOnlyWhileLateBlocksArrive() {
    status = ChainStatusTest.status(600, false);
    assertTrue(arrive(5, DAY, DAY));
    assertFalse(arrive(12, 5, 1));
    seconds += 31;
    assertTrue(isHealthy());
  }
}
