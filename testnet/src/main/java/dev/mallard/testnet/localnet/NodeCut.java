package dev.mallard.testnet.localnet;

import dev.mallard.client.NodeApi;
import java.io.IOException;
import java.time.Duration;

/** Cuts one running node of a network off from its peers, and heals it. */
public final class NodeCut {
  /** A node looks several times a second whether it is to be cut off. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final String name;
  private final NodeApi api;
  private final Partition partition;

  NodeCut(LocalNetwork network, NetworkState.Node node) {
    this.name = node.name();
    this.api = network.api(node);
    this.partition = Partition.in(network.folder().node(name));
  }

  /**
   * Of a node by its name, as {@code mallard testnet status} shows it.
   *
   * @throws IOException that names the nodes there are, if there is no such one
   */
  public static NodeCut of(LocalNetwork network, String name) throws IOException {
    return new NodeCut(network, network.state().node(name));
  }

  /** Until {@link #heal}; returns once no connection with a peer is left. */
  public void begin() throws IOException {
    partition.begin();
    awaitAlone();
  }

  /** As above, for a time; then the node heals by itself. */
  public void begin(Duration time) throws IOException {
    partition.begin(time);
    awaitAlone();
  }

  private void awaitAlone() throws IOException {
    if (!Await.until(TIMEOUT, () -> api.peersConnected().stream().allMatch(count -> count == 0))) {
      partition.end();
      throw new IOException(
          name
              + " still talks to its peers; was its network started by an older mallard? Start it again");
    }
  }

  /** Lets its peers in again, and returns at once: they call within some seconds. */
  public void heal() throws IOException {
    partition.end();
  }

  /** Waits until it is ready, for which it needs enough of them; false if it is not in time. */
  public boolean awaitReady(Duration limit) {
    return Await.until(limit, api::isReady);
  }
}
