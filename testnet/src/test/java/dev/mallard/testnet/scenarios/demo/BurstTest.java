package dev.mallard.testnet.scenarios.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.scenarios.demo.Burst.DeliveryStats;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a burst's statistics match what the chains executed. */
final class BurstTest {
  private static final int TRANSFERS = 40;

  @Test
  @Tag("system")
  @Tag("daily")
  void aBurstIsExecutedInBothDirections(@TempDir Path temp) throws IOException {
    NetworkPlan plan = NetworkPlan.of(new NetworkFolder(temp.resolve("net")), "1/1");
    try (LocalNetwork network = NetworkStarter.start(plan, step -> {}, begun -> {})) {

      Burst.Result burst = Burst.run(network, TRANSFERS, Burst.Shape.BOTH_WAYS, step -> {});
      assertEquals(2 * TRANSFERS, burst.transfers());
      assertEquals(0, burst.executions().failed());
    }
  }

  @Test
  void throughputExcludesTheTransfersOfTheFirstBlock() {
    DeliveryStats executions =
        DeliveryStats.of(
            List.of(
                List.of(
                    EvidenceFixtures.delivery(10, 1, 50),
                    EvidenceFixtures.reverted(11, "Gap", 51, 90),
                    EvidenceFixtures.delivery(12, 51, 90)),
                List.of(
                    EvidenceFixtures.delivery(10, 1, 10), EvidenceFixtures.delivery(11, 11, 20))));
    assertEquals(5, executions.deliveries());
    assertEquals(1, executions.failed());
    assertEquals(5 * 100_000.0 / 110, executions.gasEach());
    assertEquals(40 / 2.0 + 10, executions.aSecond());
  }
}
