package dev.mallard.testnet.bench.scale;

import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.testnet.sim.forward.ForwardingTransport;
import java.util.function.BooleanSupplier;

/** The environment of one node: its key, a scripted chain, and a switch that mutes its streams. */
record HostedNode(int number, Layout layout, ScriptedBlocks blocks, BooleanSupplier isMuting)
    implements NodeEnvironment {
  /**
   * Returns whether this node is muted. A muted node keeps its connections and still receives, but
   * its streams send nothing.
   */
  boolean isMute() {
    return isMuting.getAsBoolean() && layout.isSilent(number);
  }

  @Override
  public BridgeSigner key(NodeConfig config, SignatureScheme scheme) {
    return layout.key(number);
  }

  @Override
  public ChainConnector chain(NodeConfig config, BridgeSigner key) {
    return new ScriptedChain(layout.chainOf(number), layout, blocks);
  }

  @Override
  public PeerTransport transport(PeerTransport network) {
    return layout.isSilent(number)
        ? new ForwardingTransport(network, (to, message) -> isMute() || network.send(to, message))
        : network;
  }
}
