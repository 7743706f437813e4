package dev.mallard.testnet.scenarios.demo.monitor;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.fixture.Seeds;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.FinalizedInboxes;
import dev.mallard.testnet.scenarios.demo.KilledNodeStore;
import dev.mallard.testnet.scenarios.demo.NodeLogs;
import dev.mallard.testnet.scenarios.demo.NodePartitionScenario;
import dev.mallard.testnet.scenarios.demo.ObservedMessages;
import dev.mallard.testnet.scenarios.demo.ObserverPeers;
import dev.mallard.testnet.scenarios.demo.SlowDiskNode;
import dev.mallard.testnet.scenarios.demo.SteadyTraffic;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills real node processes under traffic, and checks before each restart that the node's store
 * contains a record of every attestation, ack and bundle that it had sent. An incoming bundle that
 * its chain has finally executed needs no record.
 *
 * <p>Nodes are killed at random instants, and at the instant when a peer receives a new statement
 * (an attestation, ack or broadcast) from them. Some kills hit a node with a slow disk, so that a
 * message sent before its write completes is always caught. Finally one node is partitioned from
 * its peers, and all nodes are shut down gracefully.
 */
@Tag("system")
final class NodeKillTest {
  /**
   * The number of rounds of kills. Each round kills one node of each chain three times: twice with
   * the normal disk, and once with a slow disk. Two more kills follow the last round.
   */
  private static final int ROUNDS = 2;

  /**
   * The validators' stakes; "/" separates the two chains. On each, a passive observer replaces the
   * last validator (stake 1). The first chain can still certify bundles while one more node is
   * down, but the second can't.
   */
  private static final String STAKES = "9,9,9,9,1/9,1";

  private static final String OBSERVER_STAKE = "1";
  private static final int KILLS = 6 * ROUNDS + 2;
  private static final int INSTANT_MILLIS_MAX = 2_500;
  private static final long SEED = Seeds.one(20_261_123);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path temp = Path.of("");

  private final Random random = new Random(SEED);
  private final List<String> history = new ArrayList<>();
  private final long began = System.nanoTime();

  /** A node that the test kills and restarts repeatedly. */
  private record Victim(int side, int index, NetworkState.Node node, StreamId incoming) {
    ReplicaId id() {
      return new ReplicaId(incoming.destination(), BridgeAddress.fromHex(node.key()));
    }

    String name() {
      return node.process().name();
    }
  }

  /**
   * The running network, the passive peers that record what its nodes send, and a reader of its
   * Inboxes' finalized state.
   */
  private record Fixture(LocalNetwork network, ObserverPeers observers, FinalizedInboxes chains) {}

  @Test
  @Tag("G-2")
  @Tag("G-3")
  @Tag("CERT-1")
  @Tag("RECV-2")
  @Tag("ACK-1")
  @Tag("CATCH-1")
  void everyStatementThatANodeSentSurvivesItsKill() throws IOException, InterruptedException {
    NetworkPlan plan = NetworkPlan.of(new NetworkFolder(temp.resolve("net")), STAKES);
    try (LocalNetwork network = NetworkStarter.start(plan, this::log, begun -> {});
        TokenBridgeClient bridge = TokenBridgeClient.open(network.state());
        FinalizedInboxes chains = FinalizedInboxes.open(network.state())) {
      SteadyTraffic traffic = new SteadyTraffic(bridge);
      try (ObserverPeers observers = ObserverPeers.replaceLast(network)) {
        Fixture fixture = new Fixture(network, observers, chains);
        for (int round = 0; round < ROUNDS; round++) {
          killThrice(fixture, pair(network), round);
        }
        killAtRandomInstant(fixture, pair(network));
        partitionAndHeal(fixture, victim(network, 0));
        traffic.stop();
        NodeMonitor monitor =
            new NodeMonitor(network, node -> !node.stake().equals(OBSERVER_STAKE));
        waitForProcess(
            () -> "every message to be executed and the nodes to be idle\n" + trace(),
            TIMEOUT,
            EXPENSIVE_POLL_INTERVAL,
            () -> isDone(monitor, bridge));
      }
      checkChains(bridge);
    }
    assertEquals(List.of(), NodeLogs.shutdownWarnings(plan.folder()));
  }

  /**
   * Partitions the victim and heals it. The victim must belong to the first chain, which has enough
   * other validators to keep certifying bundles.
   */
  private void partitionAndHeal(Fixture fixture, Victim victim) throws IOException {
    StreamId outgoing = victim.incoming().reverse();
    new NodePartitionScenario(
            fixture.network(),
            fixture.observers(),
            victim.side(),
            victim.index(),
            outgoing,
            this::trace)
        .run();
    log("partitioned and healed " + victim.name());
  }

  /** Chooses a random victim on each chain. */
  private List<Victim> pair(LocalNetwork network) {
    return List.of(victim(network, 0), victim(network, 1));
  }

  /**
   * Chooses a random node of the given chain. The chain's last node is never chosen, because a
   * passive observer has replaced it.
   */
  private Victim victim(LocalNetwork network, int side) {
    NetworkState.Side local = network.state().sides().get(side);
    NetworkState.Side remote = network.state().sides().get(1 - side);
    int index = random.nextInt(local.nodes().size() - 1);
    StreamId incoming = new StreamId(new RsmId(remote.chainId()), new RsmId(local.chainId()));
    return new Victim(side, index, local.nodes().get(index), incoming);
  }

  /**
   * Kills both victims three times: first at a random instant, then right after they send a new
   * attestation, ack or broadcast, and finally right after such a message while they run on a slow
   * disk.
   */
  private void killThrice(Fixture fixture, List<Victim> pair, int round)
      throws IOException, InterruptedException {
    killAtRandomInstant(fixture, pair);
    killOnNewStatement(fixture, pair, round, "");
    restart(fixture, pair, Optional.of(SlowDiskNode.class));
    killOnNewStatement(fixture, pair, round + 1, ", with a slow disk");
    restart(fixture, pair, Optional.empty());
    for (Victim victim : pair) {
      waitForProcess(
          () -> victim.name() + " to be ready again\n" + trace(),
          TIMEOUT,
          () -> isReadyAgain(fixture, victim));
    }
  }

  private void killAtRandomInstant(Fixture fixture, List<Victim> pair) throws IOException {
    awaitRandomInstant();
    for (Victim victim : pair) {
      kill(fixture, victim, "at a random instant");
    }
    restart(fixture, pair, Optional.empty());
  }

  private void awaitRandomInstant() {
    Duration wait = Duration.ofMillis(random.nextInt(INSTANT_MILLIS_MAX));
    long instant = System.nanoTime() + wait.toNanos();
    for (long left = wait.toNanos(); left > 0; left = instant - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private static void restart(Fixture fixture, List<Victim> pair, Optional<Class<?>> program)
      throws IOException {
    for (Victim victim : pair) {
      if (program.isPresent()) {
        fixture.network().restartNode(victim.side(), victim.index(), program.get().getName());
      } else {
        fixture.network().restartNode(victim.side(), victim.index());
      }
    }
  }

  private void killOnNewStatement(Fixture fixture, List<Victim> pair, int turn, String how)
      throws IOException, InterruptedException {
    for (Victim victim : pair) {
      ObservedMessages.StatementKind kind =
          (turn + victim.side()) % 2 == 0
              ? ObservedMessages.StatementKind.ATTESTED
              : ObservedMessages.StatementKind.HELD;
      awaitNewStatement(fixture, victim, kind);
      kill(fixture, victim, "on a new statement, " + kind + how);
    }
  }

  /**
   * Waits until the victim sends a new attestation ({@code ATTESTED}), or a new ack or broadcast
   * ({@code HELD}). For {@code HELD}, the bundle must have been attested after the victim
   * reconnected. An older bundle may already be executed, and a node may acknowledge such a bundle
   * without storing it.
   */
  private void awaitNewStatement(
      Fixture fixture, Victim victim, ObservedMessages.StatementKind kind)
      throws InterruptedException {
    long beyond = 0;
    if (kind == ObservedMessages.StatementKind.HELD) {
      ObserverPeers observers = fixture.observers();
      waitForProcess(
          () -> victim.name() + " to connect\n" + trace(),
          TIMEOUT,
          () -> observers.isConnected(victim.id()));
      beyond = observers.observed().highestAttested(victim.incoming().source());
    }
    assertTrue(
        fixture.observers().observed().awaitNewStatement(victim.id(), kind, beyond, TIMEOUT),
        () -> trace() + "\n" + victim.name() + " sent no new statement");
  }

  private void kill(Fixture fixture, Victim victim, String when) throws IOException {
    fixture.network().killNode(victim.side(), victim.index());
    waitForProcess(
        () -> victim.name() + " to disconnect\n" + trace(),
        TIMEOUT,
        () -> fixture.observers().isDisconnected(victim.id()));
    ObservedMessages.Statements statements =
        fixture.observers().observed().statementsOf(victim.id());
    long executedFinal = fixture.chains().executed(victim.side(), victim.incoming().source());
    KilledNodeStore found = readKilled(fixture.network(), victim);
    log(
        String.format(
            Locale.ROOT,
            "killed %s %s: it had acknowledged up to %d, claimed to hold up to %d, attested up to"
                + " %d; its chain executed up to %d; its disk has %s",
            victim.name(),
            when,
            statements.acknowledged(),
            statements.held().isEmpty() ? 0 : statements.held().last(),
            statements.attested().isEmpty() ? 0 : statements.attested().lastKey(),
            executedFinal,
            found));
    assertEquals(List.of(), found.unbackedStatements(statements, executedFinal), this::trace);
  }

  private KilledNodeStore readKilled(LocalNetwork network, Victim victim) throws IOException {
    Path data = network.folder().node(victim.name()).resolve("data");
    StreamId in = victim.incoming();
    StoreIdentity identity =
        new StoreIdentity(
            in.destination(),
            BridgeAddress.fromHex(victim.node().key()),
            List.of(in, in.reverse()));
    return KilledNodeStore.read(data, temp.resolve("copy-" + history.size()), identity, in);
  }

  private boolean isReadyAgain(Fixture fixture, Victim victim) {
    LocalNetwork network = fixture.network();
    assertTrue(
        network.process(victim.side(), victim.index()).isAlive(),
        () -> trace() + "\n" + network.process(victim.side(), victim.index()).logTail());
    long acknowledged = fixture.observers().observed().statementsOf(victim.id()).acknowledged();
    return network
        .api(victim.node())
        .figures()
        .filter(NodeFigures::ready)
        .flatMap(figures -> figures.destination(victim.incoming().toString()))
        .filter(destination -> destination.held() >= acknowledged)
        .isPresent();
  }

  private static boolean isDone(NodeMonitor monitor, TokenBridgeClient bridge) {
    monitor.refresh();
    try {
      for (StreamId stream : bridge.streams()) {
        if (bridge.sent(stream).size() != bridge.executions(stream).size()) {
          return false;
        }
      }
    } catch (IOException unreachable) {
      return false;
    }
    return monitor.isIdle();
  }

  private void checkChains(TokenBridgeClient bridge) throws IOException {
    for (StreamId stream : bridge.streams()) {
      List<Long> sent = bridge.sent(stream);
      List<Long> expected = LongStream.rangeClosed(1, sent.size()).boxed().toList();
      assertEquals(expected, sent, this::trace);
      assertEquals(
          expected,
          bridge.executions(stream).stream().map(StreamEvidence.Execution::index).toList(),
          this::trace);
      assertTrue(sent.size() >= KILLS, this::trace);
    }
    for (SupplyEvidence supply : bridge.supplies()) {
      assertTrue(supply.isConserved(), () -> supply + "\n" + trace());
    }
  }

  private void log(String event) {
    double seconds = (System.nanoTime() - began) / 1e9;
    history.add(String.format(Locale.ROOT, "%6.1f s %s", seconds, event));
  }

  private String trace() {
    return "seed " + SEED + "\n" + String.join("\n", history);
  }
}
