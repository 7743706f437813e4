package dev.mallard.testnet.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.client.NodeFigures;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A scenario that partitions one node of a running network from its peers while traffic continues,
 * and checks that the node catches up after the partition heals.
 */
final class CutOffNode {
  /** A number of bundles that exceeds the number awaiting certificates in a healthy network. */
  private static final int BUNDLES = 3;

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final LocalNetwork network;
  private final Witnesses witnesses;
  private final int side;
  private final int index;
  private final StreamId outgoing;
  private final Supplier<String> story;

  CutOffNode(
      LocalNetwork network,
      Witnesses witnesses,
      int side,
      int index,
      StreamId outgoing,
      Supplier<String> story) {
    this.network = network;
    this.witnesses = witnesses;
    this.side = side;
    this.index = index;
    this.outgoing = outgoing;
    this.story = story;
  }

  void play() throws IOException {
    ReplicaId id = new ReplicaId(outgoing.source(), BridgeAddress.fromHex(node(index).key()));
    await("it has peers", () -> witnesses.isConnected(id));
    network.partition(side, index);
    await("its connections ended", () -> witnesses.isGone(id));
    Heard.Statements said = witnesses.heard().of(id);
    long others = figures(other()).quacked();
    await(
        "it reads its chain, and nobody attests for it",
        () -> figures(index).built() >= figures(index).certified() + BUNDLES);
    await("traffic goes on", () -> figures(other()).quacked() >= others + BUNDLES);
    assertEquals(Optional.of(0), network.api(node(index)).peersConnected(), story);
    assertEquals(said, witnesses.heard().of(id), story);
    long missed = figures(index).built();
    network.heal(side, index);
    await("it caught up", () -> figures(index).quacked() >= missed);
  }

  private void await(String what, Await.Condition condition) {
    assertTrue(Await.until(PATIENCE, condition), () -> story.get() + "\nnot in time: " + what);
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
    List<NodeFigures.Source> answer = new ArrayList<>();
    await(
        node(number).process().name() + " answers",
        () -> {
          network
              .api(node(number))
              .figures()
              .flatMap(figures -> figures.source(outgoing.toString()))
              .ifPresent(answer::add);
          return !answer.isEmpty();
        });
    return answer.getFirst();
  }
}
