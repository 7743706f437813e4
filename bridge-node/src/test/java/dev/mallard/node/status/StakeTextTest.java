package dev.mallard.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.stake.Stake;
import org.junit.jupiter.api.Test;

final class StakeTextTest {
  @Test
  void stakeBelowAThresholdNeverReadsAsEnough() {
    Stake total = Stake.of(3_000_000);
    assertEquals(
        "66.6 %, needed 66.7 %",
        StakeText.against(Stake.of(2_000_000), Stake.of(2_000_001), total));
    assertEquals(
        "66.7 %, needed 66.7 %",
        StakeText.against(Stake.of(2_000_001), Stake.of(2_000_001), total));
    assertEquals(
        "50 %, needed slightly more",
        StakeText.against(Stake.of(1_500_000), Stake.of(1_500_001), total));
  }
}
