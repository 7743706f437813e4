package dev.mallard.chain.evm.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("EPOCH-2")
final class ChainClockTest {
  private long wallClockSeconds = 100_000;

  private ChainClock clock(boolean hasEmptyBlocks) {
    return new ChainClock(() -> Instant.ofEpochSecond(wallClockSeconds), () -> hasEmptyBlocks);
  }

  @Test
  void aRestartedNodeCountsTheTimeSinceTheNewestBlock() {
    assertEquals(wallClockSeconds, clock(false).seconds(5_000));
    assertEquals(wallClockSeconds - ChainClock.GRACE_SECONDS, clock(true).seconds(5_000));
  }

  @Test
  void aShortHaltOfARegularChainDoesNotCount() {
    assertEquals(wallClockSeconds - 42, clock(true).seconds(wallClockSeconds - 42));
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000, 100_000, 900_000})
  void aNewBlockCancelsAnOffsetBetweenTheClocks(long timestamp) {
    ChainClock clock = clock(false);
    long _ = clock.seconds(timestamp - 1);
    assertEquals(timestamp, clock.seconds(timestamp));
    wallClockSeconds += 500;
    assertEquals(timestamp + 500, clock.seconds(timestamp));
  }
}
