package dev.mallard.testnet.commands.transfer;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code mallard deliver} against real nodes, while all of the destination's nodes are
 * stopped.
 */
@Tag("system")
final class DeliverWithoutValidatorsTest {
  @Test
  void holderDeliversBundlesFetchedFromASourceNode(@TempDir Path temp) throws IOException {
    String dir = temp.resolve("net").toString();
    try {
      mallard("testnet up --stakes 1/1", "--dir", dir).succeeds();
      mallard("transfer --amount 1 --wait", "--dir", dir).succeeds();
      LocalNetwork network = LocalNetwork.view(new NetworkFolder(Path.of(dir)));
      StreamId stream = StreamId.parse("31337-31338");
      NodeApi source = network.api(network.state().sides().getFirst().nodes().getFirst());
      NodeApi destination = network.api(network.state().sides().getLast().nodes().getFirst());
      assertEquals(
          source.bundles(stream, 1).bundles().getFirst(),
          destination.bundles(stream, 1).bundles().getFirst());

      network.killNode(1, 0);
      assertFalse(destination.isLive());
      String sent = mallard("transfer --amount 2", "--dir", dir).succeeds().text();
      String id = sent.substring(sent.lastIndexOf(' ') + 1).strip();
      waitForProcess(
          "a dry run to find message " + id + " deliverable",
          Duration.ofMinutes(2),
          EXPENSIVE_POLL_INTERVAL,
          () ->
              mallard("deliver", id, "--node", source.url(), "--dry-run", "--dir", dir).code()
                  == 0);
      mallard("deliver", id, "--dir", dir).succeeds("message " + id + " is delivered: executed");
      try (TokenBridgeClient client = TokenBridgeClient.open(network.state())) {
        assertEquals(Accounts.tokens(3), client.supplies().getFirst().wrapped());
      }
    } finally {
      mallard("testnet down", "--dir", dir).succeeds();
    }
  }
}
