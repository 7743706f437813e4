package dev.mallard.testnet.harness;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.testnet.harness.node.Partition;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.time.Duration;

/** Partitions one running node from its peers, and heals the partition. */
public final class NodePartitioner {
  /**
   * The time allowed for a node to drop its peers. A node polls for a partition several times a
   * second.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final String name;
  private final NodeApi api;
  private final Partition partition;

  NodePartitioner(LocalNetwork network, NetworkState.Node node) {
    this.name = node.name();
    this.api = network.api(node);
    this.partition = Partition.in(network.folder().node(name));
  }

  /**
   * Returns a partitioner for the node with the name that {@code mallard testnet status} shows.
   *
   * @throws IOException if there is no such node; the message lists the valid names
   */
  public static NodePartitioner of(LocalNetwork network, String name) throws IOException {
    return new NodePartitioner(network, network.state().node(name));
  }

  /**
   * Partitions the node until {@link #heal} is called. Returns once the node has no peer connection
   * left.
   */
  public void begin() throws IOException {
    partition.begin();
    awaitDisconnected();
  }

  /**
   * Partitions the node for the given time, after which the partition heals by itself. Returns once
   * the node has no peer connection left.
   */
  public void begin(Duration time) throws IOException {
    partition.begin(time);
    awaitDisconnected();
  }

  private void awaitDisconnected() throws IOException {
    if (!Await.until(TIMEOUT, () -> api.peersConnected().stream().allMatch(count -> count == 0))) {
      partition.end();
      throw new IOException(
          name
              + " is still connected to its peers; if an older version of mallard started the"
              + " network, restart the network");
    }
  }

  /** Ends the partition and returns immediately. Peers reconnect within a few seconds. */
  public void heal() throws IOException {
    partition.end();
  }

  /**
   * Waits until the node is ready, which requires enough connected peers. Returns false on a
   * timeout.
   */
  public boolean awaitReady(Duration limit) {
    return Await.until(limit, api::isReady);
  }
}
