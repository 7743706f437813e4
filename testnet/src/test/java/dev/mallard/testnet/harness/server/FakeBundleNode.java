package dev.mallard.testnet.harness.server;

import dev.mallard.chain.ChainHealth;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.ApiServer;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A fake node that runs the real REST server without a store, and serves only bundles. */
public abstract class FakeBundleNode implements NodeView, AutoCloseable {
  private final StreamId forward;
  private final ApiServer server;
  private final int port;

  /** The highest quacked bundle that the node reports. */
  public volatile long quacked;

  /** Starts a node for a stream and its reverse. */
  @SuppressWarnings("this-escape") // No request arrives before the caller knows the port.
  protected FakeBundleNode(StreamId forward) throws IOException {
    this.forward = forward;
    NodeConfig.Api api = new NodeConfig.Api("127.0.0.1", 0, Optional.empty());
    this.server = new ApiServer(api, this, () -> "", ChainGuide.open(List.of()));
    this.port = server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + port;
  }

  @Override
  public NodeStatus status() {

    return new NodeStatus(
        new NodeStatus.Identity(
            new RsmId(1), 0, BridgeAddress.ZERO, Stake.ZERO, Stake.ZERO, Epoch.FIRST),
        "",
        0,
        new NodeStatus.Chain(
            Optional.empty(), Optional.empty(), 0, new ChainHealth(List.of(), 1), Optional.empty()),
        Stream.of(forward, forward.reverse())
            .map(stream ->
                new SourceStatus(
                    stream, 0, 0, 0, 0, quacked, 0, 64, true, 0, 0, Wait.NONE, "", false))
            .toList(),
        List.of(),
        List.of());
  }

  @Override
  public List<GovernanceStatus> governance() {
    return List.of();
  }

  @Override
  public List<Peer> peers() {
    return List.of();
  }

  @Override
  public List<StreamWait> waits() {
    return List.of();
  }

  @Override
  public MessageIndex messages() {
    return new NoOpIndex();
  }

  @Override
  public Wait waitsOn(StreamId stream) {
    return Wait.NONE;
  }

  @Override
  public void close() {
    server.close();
  }
}
