package dev.mallard.testnet.scenarios.demo;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * A scenario that partitions one node of a running network from its peers while traffic continues,
 * and checks that the node catches up after the partition heals.
 */
public final class NodePartitionScenario {
  /**
   * How many bundles the partition must last for. Before it heals, the partitioned node must have
   * this many uncertified bundles, and another node's quack frontier must have advanced by this
   * many.
   */
  private static final int BUNDLES = 3;

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final LocalNetwork network;
  private final ObserverPeers observers;
  private final int side;
  private final int index;
  private final StreamId outgoing;
  private final Supplier<String> trace;

  public NodePartitionScenario(
      LocalNetwork network,
      ObserverPeers observers,
      int side,
      int index,
      StreamId outgoing,
      Supplier<String> trace) {
    this.network = network;
    this.observers = observers;
    this.side = side;
    this.index = index;
    this.outgoing = outgoing;
    this.trace = trace;
  }

  public void run() throws IOException {
    ReplicaId id = new ReplicaId(outgoing.source(), BridgeAddress.fromHex(node(index).key()));
    await("it has peers", () -> observers.isConnected(id));
    network.partition(side, index);
    await("its connections ended", () -> observers.isDisconnected(id));
    ObservedMessages.Statements statements = observers.observed().statementsOf(id);
    long others = figures(other()).quacked();
    await(
        "it reads its chain, but gets no certificates",
        () -> figures(index).built() >= figures(index).certified() + BUNDLES);
    await("traffic continues", () -> figures(other()).quacked() >= others + BUNDLES);
    assertEquals(Optional.of(0), network.api(node(index)).peersConnected(), trace);
    assertEquals(statements, observers.observed().statementsOf(id), trace);
    long missed = figures(index).built();
    network.heal(side, index);
    await("it caught up", () -> figures(index).quacked() >= missed);
  }

  private void await(String description, Callable<Boolean> condition) {
    waitForProcess(() -> description + "\n" + trace.get(), TIMEOUT, condition);
  }

  private int other() {
    return index == 0 ? 1 : 0;
  }

  private NetworkState.Node node(int number) {
    List<NetworkState.Node> nodes = network.state().sides().get(side).nodes();
    return nodes.get(number);
  }

  /**
   * Returns a node's counters for the outgoing stream. The request is retried, because a busy node
   * may time out.
   */
  private NodeFigures.Source figures(int number) {
    List<NodeFigures.Source> response = new ArrayList<>();
    await(
        node(number).process().name() + " responds",
        () -> {
          network
              .api(node(number))
              .figures()
              .flatMap(figures -> figures.source(outgoing.toString()))
              .ifPresent(response::add);
          return !response.isEmpty();
        });
    return response.getFirst();
  }
}
