package dev.mallard.testnet.harness;

import dev.mallard.config.NodeConfig;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Reads EVM chains as a node does whose configuration names no TokenBridge. */
public final class WatchedChains {
  private WatchedChains() {}

  /**
   * Returns a node's reader of the contracts in a chain file, which uses the given RPC endpoints.
   */
  public static WatchedChain of(ChainFile file, URI... rpcs) {
    return as(file.id(), file, rpcs);
  }

  /** Like {@link #of}, for a node that expects the given chain id. */
  public static WatchedChain as(RsmId id, ChainFile file, URI... rpcs) {
    NodeConfig.Remote remote =
        new NodeConfig.Remote(
            id,
            file.inbox(),
            Optional.empty(),
            List.of(),
            Optional.of(new NodeConfig.RemoteRegistry(file.registry(), List.of(rpcs))),
            file.family());
    // Only a chain file can list token routes and gas pools. If the file lists none, omit it, so
    // that the node finds the contracts itself.
    List<ChainDescriptor> files =
        file.listing().equals(ChainListing.NONE) ? List.of() : List.of(file.withRpc(rpcs[0]));
    return WatchedChain.of(NodeChain.remote(remote, files).orElseThrow());
  }

  /** Polls the governance of the connections with the given chains. */
  public static Governance poll(WatchedChain chain, RsmId... remotes) throws IOException {
    return chain.read(contracts -> contracts.governance(List.of(remotes)));
  }
}
