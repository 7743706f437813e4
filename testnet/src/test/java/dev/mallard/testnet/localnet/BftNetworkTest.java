package dev.mallard.testnet.localnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.DemoSend;
import dev.mallard.testnet.demo.Route;
import dev.mallard.testnet.demo.StreamEvidence;
import dev.mallard.testnet.demo.TokenBridgeClient;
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
final class BftNetworkTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** More transfers than fit in one delivery, so that several deliveries are in flight at once. */
  private static final int BURST = 120;

  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("G-2")
  @Tag("DLV-2")
  void transfersOutliveWhatHappensToAChain() throws IOException {
    NetworkPlan plan =
        new NetworkPlan(
            new NetworkFolder(temp.resolve("net")),
            StakeSpec.parse("1,1,1,1/1", 2),
            ChainFamily.parse("bft,evm"));
    try (LocalNetwork network = NetworkStarter.start(plan, BftChainTest::tell, begun -> {});
        TokenBridgeClient desk = TokenBridgeClient.open(network.state())) {
      assertEquals(4, network.state().sides().getFirst().chainNodes().size());
      send(desk, 0, 1);
      send(desk, 1, BURST);
      awaitArrival(desk);

      BftChainTest.tell("one of four chain nodes is killed: blocks go on");
      network.killChainNode(0, 3);
      send(desk, 0, 1);
      send(desk, 1, 1);
      awaitArrival(desk);

      BftChainTest.tell("the whole chain is halted and resumed");
      network.haltChain(0);
      assertTrue(ChainNodeStatus.of(network.state()).getFirst().block().isEmpty());
      send(desk, 1, 1);
      network.resumeChain(0);
      awaitArrival(desk);
      assertTrue(
          Await.until(
              PATIENCE,
              () ->
                  ChainNodeStatus.of(network.state()).stream()
                      .allMatch(node -> node.block().isPresent())));
      for (StreamId stream : desk.streams()) {
        checkDeliveries(desk.deliveries(stream));
      }
    }
  }

  static void send(TokenBridgeClient desk, int side, int transfers) throws IOException {
    String last = "";
    for (int i = 0; i < transfers; i++) {
      last =
          desk.send(
              new DemoSend(
                  new Route(side, 1 - side),
                  DemoSend.NATIVE,
                  BigInteger.ONE,
                  desk.user(),
                  0,
                  "0x"));
    }
    desk.awaitIndex(side, last);
  }

  static void awaitArrival(TokenBridgeClient desk) {
    for (StreamId stream : desk.streams()) {
      assertTrue(
          Await.until(PATIENCE, () -> executed(desk, stream).equals(sent(desk, stream))),
          () -> stream + ": sent " + sent(desk, stream) + ", executed " + executed(desk, stream));
    }
  }

  /**
   * Returns the indices sent on a stream. Callers query it on every poll, because receipts are
   * still being sent.
   */
  private static List<Long> sent(TokenBridgeClient desk, StreamId stream) {
    try {
      List<Long> sent = desk.sent(stream);
      assertEquals(LongStream.rangeClosed(1, sent.size()).boxed().toList(), sent);
      return sent;
    } catch (IOException away) {
      return List.of(0L); // No list of executed indices equals this.
    }
  }

  private static List<Long> executed(TokenBridgeClient desk, StreamId stream) {
    try {
      return desk.executions(stream).stream().map(StreamEvidence.Execution::index).toList();
    } catch (IOException away) {
      return List.of();
    }
  }

  private static void checkDeliveries(List<StreamEvidence.DeliveryTransaction> deliveries) {
    assertEquals(
        List.of(), deliveries.stream().filter(delivery -> !delivery.successful()).toList());
  }
}
