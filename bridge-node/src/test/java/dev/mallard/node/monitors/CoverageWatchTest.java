package dev.mallard.node.monitors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.status.CoverageStatus;
import dev.mallard.node.status.NodeStatus.Identity;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests when a node reads the share of its chain's stake that runs bridge nodes (the coverage), and
 * when it stops reporting the result.
 */
final class CoverageWatchTest {
  private static final String UNKNOWN =
      "the share of the chain's stake that runs a bridge node is unknown: ";
  private static final Identity FIRST = inEpoch(1);
  private static final CoverageWatch.Reader FAILING =
      block -> {
        throw new IOException("timeout");
      };

  private final List<Long> readSeconds = new ArrayList<>();
  private long seconds;

  /**
   * A fake reader that returns the block's number as the percentage of stake that runs bridge
   * nodes. The finalized block is 75 by default.
   */
  private CoverageWatch.Reader reader =
      block ->
          new StakeCoverage(
              StakeSource.QBFT_HEADERS,
              Optional.of(
                  new StakeCoverage.Amounts(BigInteger.valueOf(block), BigInteger.valueOf(100))));

  private final CoverageWatch watch =
      new CoverageWatch(Optional.of(this::read), () -> Instant.ofEpochSecond(seconds));

  private static Identity inEpoch(long epoch) {
    return new Identity(
        new RsmId(1), 0, BridgeAddress.ZERO, Stake.of(1), Stake.of(4), new Epoch(epoch));
  }

  private StakeCoverage read(long blockMin) throws IOException {
    readSeconds.add(seconds);
    return reader.read(blockMin);
  }

  private void runUntil(long end) {
    for (; seconds <= end; seconds++) {
      watch.readIfDue(FIRST, () -> 75);
    }
  }

  @Test
  void theIntervalGrowsToFiveMinutes() {
    assertEquals(UNKNOWN + "the node has not read it yet", watch.status(FIRST).describe());
    runUntil(1_100);
    assertEquals(List.of(0L, 15L, 45L, 105L, 225L, 465L, 765L, 1_065L), readSeconds);
    assertEquals("75 % of the chain's stake runs a bridge node", watch.status(FIRST).describe());
  }

  @Test
  void aNewEpochWithdrawsTheShareAndIsReadAtOnce() {
    runUntil(0);
    assertEquals(
        UNKNOWN + "the validator set has changed since the last read",
        watch.status(inEpoch(2)).describe());
    watch.readIfDue(inEpoch(2), () -> 50);
    assertEquals(
        "50 % of the chain's stake runs a bridge node", watch.status(inEpoch(2)).describe());
  }

  @Test
  void aFailedReadWithdrawsTheShareAndIsRetriedSoon() {
    runUntil(764);
    CoverageWatch.Reader working = reader;
    reader = FAILING;
    runUntil(779);
    CoverageStatus failed = watch.status(FIRST);
    assertEquals(UNKNOWN + "the last read failed", failed.describe());
    assertEquals("timeout", failed.failure());
    assertEquals(Optional.of(StakeSource.QBFT_HEADERS), failed.source());
    assertEquals(465_000, failed.readMillis());
    reader = working;
    runUntil(780);
    assertEquals(CoverageStatus.State.KNOWN, watch.status(FIRST).state());
    assertEquals("", watch.status(FIRST).failure());
  }

  @Test
  void aShareExpiresIfNoFurtherReadEnds() {
    runUntil(0);
    seconds = 599;
    assertEquals(CoverageStatus.State.KNOWN, watch.status(FIRST).state());
    seconds = 600;
    assertEquals(UNKNOWN + "the last read is too old", watch.status(FIRST).describe());
    seconds = -1;
    assertEquals(CoverageStatus.State.UNKNOWN, watch.status(FIRST).state());
  }

  @Test
  void aSourceWithoutATotalIsUnknown() {
    reader = block -> new StakeCoverage(StakeSource.CUSTOM, Optional.empty());
    runUntil(0);
    assertEquals(
        UNKNOWN + "the stake source's amounts are missing, stale or inconsistent",
        watch.status(FIRST).describe());
  }

  @Test
  void bondsStayIndependentWhenAReadFails() {
    reader = block -> new StakeCoverage(StakeSource.BONDS, Optional.empty());
    runUntil(0);
    reader = FAILING;
    runUntil(300);
    assertEquals(List.of(0L, 300L), readSeconds);
    assertEquals(CoverageStatus.State.INDEPENDENT, watch.status(inEpoch(2)).state());
  }
}
