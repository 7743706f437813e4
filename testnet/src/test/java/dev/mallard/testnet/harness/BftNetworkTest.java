package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.chain.BftChainTest;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.StakeSpec;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.DemoTransferRequest;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a chain of four validators with real BFT consensus that is bridged to an EVM chain. */
@Tag("system")
@Tag("daily")
public final class BftNetworkTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** More transfers than fit in one delivery, so that several deliveries are in flight at once. */
  private static final int BURST = 120;

  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("G-2")
  @Tag("DLV-2")
  void transfersSurviveAKilledChainNodeAndAHalt() throws IOException {
    NetworkPlan plan =
        new NetworkPlan(
            new NetworkFolder(temp.resolve("net")),
            StakeSpec.parse("1,1,1,1/1", 2),
            ChainFamily.parse("bft,evm"));
    try (LocalNetwork network =
            NetworkStarter.start(plan, BftChainTest::printProgress, created -> {});
        TokenBridgeClient client = TokenBridgeClient.open(network.state())) {
      assertEquals(4, network.state().sides().getFirst().chainNodes().size());
      send(client, 0, 1);
      send(client, 1, BURST);
      awaitArrival(client);

      BftChainTest.printProgress("one of four chain nodes is killed: block production continues");
      network.killChainNode(0, 3);
      send(client, 0, 1);
      send(client, 1, 1);
      awaitArrival(client);

      BftChainTest.printProgress("the whole chain is halted and resumed");
      network.haltChain(0);
      assertTrue(ChainNodeStatus.of(network.state()).getFirst().block().isEmpty());
      send(client, 1, 1);
      network.resumeChain(0);
      awaitArrival(client);
      waitForProcess(
          "every chain node to report a block",
          TIMEOUT,
          EXPENSIVE_POLL_INTERVAL,
          () ->
              ChainNodeStatus.of(network.state()).stream()
                  .allMatch(node -> node.block().isPresent()));
      for (StreamId stream : client.streams()) {
        checkDeliveries(client.deliveries(stream));
      }
    }
  }

  public static void send(TokenBridgeClient client, int side, int transfers) throws IOException {
    String last = "";
    for (int i = 0; i < transfers; i++) {
      last =
          client.send(
              new DemoTransferRequest(
                  new Route(side, 1 - side),
                  DemoTransferRequest.NATIVE,
                  BigInteger.ONE,
                  client.user(),
                  0,
                  "0x"));
    }
    client.awaitIndex(side, last);
  }

  public static void awaitArrival(TokenBridgeClient client) {
    for (StreamId stream : client.streams()) {
      waitForProcess(
          () ->
              "every entry to be executed on "
                  + stream
                  + ": sent "
                  + sent(client, stream)
                  + ", executed "
                  + executed(client, stream),
          TIMEOUT,
          EXPENSIVE_POLL_INTERVAL,
          () -> executed(client, stream).equals(sent(client, stream)));
    }
  }

  /**
   * Returns the indexes of the entries sent on a stream, or {@code [0]} if the chain is
   * unreachable. The list can grow after the last transfer, because receipts are entries too.
   */
  private static List<Long> sent(TokenBridgeClient client, StreamId stream) {
    try {
      List<Long> sent = client.sent(stream);
      assertEquals(LongStream.rangeClosed(1, sent.size()).boxed().toList(), sent);
      return sent;
    } catch (IOException unreachable) {
      return List.of(0L); // Indexes start at 1, so the caller finds no match and retries.
    }
  }

  private static List<Long> executed(TokenBridgeClient client, StreamId stream) {
    try {
      return client.executions(stream).stream().map(StreamEvidence.Execution::index).toList();
    } catch (IOException unreachable) {
      return List.of();
    }
  }

  private static void checkDeliveries(List<StreamEvidence.DeliveryTransaction> deliveries) {
    assertEquals(
        List.of(), deliveries.stream().filter(delivery -> !delivery.successful()).toList());
  }
}
