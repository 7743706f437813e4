package dev.mallard.testnet.convergence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.Seeds;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests two late joiners: one is killed while it fills its gaps, and one has a pruned RPC. */
@Tag("system")
@Tag("daily")
final class InterruptedBackfillTest {
  @Test
  void bothAgreeWithTheChains(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temp)
      throws IOException {
    try (TwoChains bridge = new TwoChains(temp);
        Auditor auditor = new Auditor(bridge)) {
      bridge.startAnvils();
      bridge.connect(List.of(List.of(70, 30), List.of(70, 30)));
      auditor.start(bridge.nodes.get(0));
      auditor.start(bridge.nodes.get(2));
      Users users = new Users(bridge);
      users.send(users.everyKind(new Random(Seeds.one(1))));
      auditor.awaitQuiet();
      users.advance(users.open());
      auditor.awaitAgreement("before the late joiners");

      TestNode killed = bridge.nodes.get(3);
      killed.startKillable();
      auditor.await(
          "the backfill is under way",
          () ->
              !killed.search("/v1/messages?limit=200").isEmpty()
                  && gapReasons(killed).contains("not-read"));
      killed.kill();
      auditor.start(killed);

      try (DialectProxy rpc = ((EvmTestChain) bridge.chains.getFirst()).startPrunedRpc();
          TestNode pruned = bridge.nodes.get(1)) {
        pruned.configure(Map.of("chain.rpc-urls", rpc.url()));
        auditor.withPrunedRpc.add(pruned);
        auditor.start(pruned);
        auditor.awaitAgreement("with open messages");
        assertTrue(gapReasons(pruned).contains("pruned"));
        while (!users.open().isEmpty()) {
          users.advance(users.open());
          auditor.awaitQuiet();
        }
        auditor.awaitAgreement("at the end");
      }
      users.assertCourses();
    }
  }

  private static List<String> gapReasons(TestNode node) throws IOException {
    return node.get("/v1/status").path("index").findValuesAsString("reason");
  }
}
