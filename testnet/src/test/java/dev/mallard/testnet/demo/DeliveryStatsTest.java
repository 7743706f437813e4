package dev.mallard.testnet.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class DeliveryStatsTest {
  @Test
  void aDirectionWithoutDeliveriesAddsNoThroughput() {
    DeliveryStats stats =
        DeliveryStats.of(
            List.of(
                List.of(
                    EvidenceFixtures.delivery(10, 1, 10), EvidenceFixtures.delivery(12, 11, 20)),
                List.of()));
    assertEquals(10 / 2.0, stats.aSecond());
  }
}
