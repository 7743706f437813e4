package dev.mallard.testnet.bench.scale;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.SignatureScheme;
import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.net.PeerTransport;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.wire.PeerMessage;
import java.util.function.BooleanSupplier;

/** The environment of one node: its key, a scripted chain, and a switch that mutes its streams. */
record HostedNode(int number, Layout layout, ScriptedBlocks blocks, BooleanSupplier isSilence)
    implements NodeEnvironment {
  /** A mute node keeps its connections and reads, but its streams send nothing. */
  boolean isMute() {
    return isSilence.getAsBoolean() && layout.isSilent(number);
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
    return layout.isSilent(number) ? new Muted(network, this::isMute) : network;
  }

  private record Muted(PeerTransport network, BooleanSupplier isMute) implements PeerTransport {
    @Override
    public boolean send(ReplicaId to, PeerMessage message) {
      return isMute.getAsBoolean() || network.send(to, message);
    }

    @Override
    public String name(ReplicaId replica) {
      return network.name(replica);
    }

    @Override
    public void expect(StakeTable validators) {
      network.expect(validators);
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return network.isConnected(peer);
    }

    @Override
    public boolean isDependable(ReplicaId peer) {
      return network.isDependable(peer);
    }

    @Override
    public int wireVersion(ReplicaId peer) {
      return network.wireVersion(peer);
    }

    @Override
    public void onFault(ReplicaId peer, PeerFault fault) {
      network.onFault(peer, fault);
    }

    @Override
    public boolean isHeard(ReplicaId peer) {
      return network.isHeard(peer);
    }
  }
}
