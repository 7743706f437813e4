package dev.mallard.testnet.upgrade;

import static dev.mallard.fixture.Waiter.waitIgnoringExceptions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.picsou.internal.wire.Release;
import dev.mallard.picsou.internal.wire.WireFormat;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import dev.mallard.testnet.scenarios.demo.workload.HonestTraffic;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts two chains with four validators each on the previous release. It then upgrades the nodes
 * to the current build, one per chain at a time, while transfers continue. Before that, one node is
 * upgraded and rolled back to the past release. Every transfer must execute once, and no stream may
 * pause for more than ten blocks of 1 s.
 */
@Tag("system")
@Tag("alone")
@Tag("WIRE-1")
final class RollingUpgradeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int VALIDATORS = 4;

  /**
   * The longest allowed gap between deliveries, in blocks. Both chains produce one block per
   * second.
   */
  private static final long PAUSE_BLOCKS_MAX = 10;

  private final Set<String> upgraded = new HashSet<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path temp;

  @Test
  void nothingIsLostAndNoStreamPauses() throws Exception {
    ReleasedProgram release = ReleasedProgram.NEWEST;
    assertNotEquals(
        release.version(), Release.version(), "raise the version in pom.xml after a release");
    release.ensureBuilt();
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    String dir = "--dir=" + folder.root();
    release.run("testnet", "up", "--stakes=1,1,1,1/1,1,1,1", dir);
    try (LocalNetwork network = LocalNetwork.view(folder);
        TokenBridgeClient client = TokenBridgeClient.open(network.state())) {
      assertReleasedContracts(release, network.state());
      try (HonestTraffic traffic = HonestTraffic.start(network.state())) {
        awaitRecovery(release, network, traffic);
        upgrade(network, 0, 0);
        awaitRecovery(release, network, traffic);

        String first = nodes(network).getFirst().process().name();
        network.killNode(0, 0);
        release.run("testnet", "restart", first, dir);
        upgraded.remove(first);
        awaitRecovery(release, network, traffic);
        NetworkState.Running rolledBack =
            LocalNetwork.view(folder).state().sides().getFirst().nodes().getFirst().process();
        rolledBack.attach().orElseThrow().close();

        for (int index = 0; index < VALIDATORS; index++) {
          upgrade(network, 0, index);
          upgrade(network, 1, index);
          awaitRecovery(release, network, traffic);
        }
      }
      for (StreamId stream : client.streams()) {
        await(
            "all entries are executed",
            () -> client.executions(stream).size() == client.sent(stream).size());
        assertDeliveredWithoutGaps(
            new StreamEvidence(
                stream, client.sent(stream), client.deliveries(stream), client.executions(stream)));
      }
      for (SupplyEvidence supply : client.supplies()) {
        assertEquals(supply.locked(), supply.wrapped(), supply.token());
      }
    } finally {
      release.run("testnet", "down", dir);
    }
  }

  private void upgrade(LocalNetwork network, int side, int index) throws IOException {
    network.restartNode(side, index);
    upgraded.add(network.state().sides().get(side).nodes().get(index).process().name());
  }

  /**
   * Waits until all nodes are ready and connected with the expected versions, and transfers arrive
   * in both directions.
   */
  private void awaitRecovery(ReleasedProgram release, LocalNetwork network, HonestTraffic traffic)
      throws Exception {
    for (Node node : nodes(network)) {
      boolean isUpgraded = upgraded.contains(node.process().name());
      await(node.process().name() + " is ready", () -> network.api(node).isReady());
      await("all peers connect", () -> countPeers(node, "connected", "true") == 2 * VALIDATORS - 1);
      assertEquals(
          isUpgraded ? Release.version() : release.version(),
          get(node, "/v1/status").path("version").asString());
      if (isUpgraded) {
        await(
            "the node reports the released registry's bonds",
            () -> get(node, "/v1/status").at("/coverage/state").asString("").equals("independent"));
        await(
            "versions agree with upgraded peers",
            () ->
                countPeersRunning(node, Release.version(), WireFormat.VERSION)
                    == upgraded.size() - 1);
        await(
            "versions agree with released peers",
            () ->
                countPeersRunning(node, release.version(), release.wireVersion())
                    == 2 * VALIDATORS - upgraded.size());
      }
    }
    long now = System.currentTimeMillis();
    await("transfers cross", () -> traffic.hasCrossedSince(now));
    for (Node node : nodes(network)) {
      assertEquals(
          2 * VALIDATORS - 1, countPeers(node, "faultsTotal", "0"), "no peer has a recorded fault");
    }
  }

  private static void assertReleasedContracts(ReleasedProgram release, NetworkState state)
      throws IOException {
    for (NetworkState.Side side : state.sides()) {
      BridgeAddress outbox = BridgeAddress.fromHex(side.contracts().orElseThrow().outbox());
      assertEquals(
          release.contractsVersion(),
          new EvmNode(URI.create(side.rpcUrl())).contractsVersion(outbox).toString());
    }
  }

  private static void assertDeliveredWithoutGaps(StreamEvidence stream) {
    List<Long> executed =
        stream.executions().stream().map(StreamEvidence.Execution::index).toList();
    assertEquals(LongStream.rangeClosed(1, executed.size()).boxed().toList(), executed);
    assertTrue(stream.executions().stream().allMatch(one -> one.outcome() == Outcome.EXECUTED));
    assertEquals(
        stream.lostRaces(), stream.deliveries().stream().filter(one -> !one.successful()).toList());

    List<DeliveryTransaction> deliveries =
        stream.deliveries().stream().filter(DeliveryTransaction::successful).toList();
    assertTrue(deliveries.size() > 2 * VALIDATORS, deliveries::toString);
    long pause = 0;
    List<DeliveryTransaction> around = List.of();
    for (int i = 1; i < deliveries.size(); i++) {
      long gap = deliveries.get(i).block() - deliveries.get(i - 1).block();
      if (gap > pause) {
        pause = gap;
        around = deliveries.subList(i - 1, i + 1);
      }
    }
    String figures = stream.stream() + ": " + executed.size() + " entries, longest pause " + pause;
    System.out.println(figures + " blocks, between " + around);
    assertTrue(pause <= PAUSE_BLOCKS_MAX, figures + " blocks, between " + around);
  }

  private static List<Node> nodes(LocalNetwork network) {
    return network.state().sides().stream().flatMap(side -> side.nodes().stream()).toList();
  }

  private static long countPeers(Node node, String field, String value) throws IOException {
    return peers(node).filter(peer -> peer.path(field).asString("").equals(value)).count();
  }

  private static long countPeersRunning(Node node, String version, int wireVersion)
      throws IOException {
    return peers(node)
        .filter(peer -> peer.path("version").asString("").equals(version))
        .filter(peer -> peer.path("wireVersion").asInt(0) == wireVersion)
        .count();
  }

  private static Stream<JsonNode> peers(Node node) throws IOException {
    return get(node, "/v1/peers").path("peers").valueStream();
  }

  private static JsonNode get(Node node, String path) throws IOException {
    try (InputStream body = URI.create(node.restUrl() + path).toURL().openStream()) {
      return JsonMapper.shared().readTree(body);
    }
  }

  private static void await(String description, Callable<Boolean> condition) {
    waitIgnoringExceptions(TIMEOUT, Duration.ofMillis(250), () -> description, condition);
  }
}
