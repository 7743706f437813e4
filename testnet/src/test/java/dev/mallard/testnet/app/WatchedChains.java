package dev.mallard.testnet.app;

import dev.mallard.bridge.node.WatchedChain;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.family.Access;
import dev.mallard.family.Deployment;
import dev.mallard.family.model.guide.Governance;
import dev.mallard.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Reads EVM chains as a node does whose configuration names no TokenBridge. */
public final class WatchedChains {
  private WatchedChains() {}

  /** Watches a file's contracts through the given endpoints. */
  public static WatchedChain of(ChainFile file, URI... rpcs) {
    return as(file.id(), file, rpcs);
  }

  /** Like {@link #of}, for a node that expects the given chain id. */
  static WatchedChain as(RsmId id, ChainFile file, URI... rpcs) {
    return new WatchedChain(
        id,
        Stream.of(rpcs)
            .map(rpc ->
                new ChainFile(
                        id,
                        rpc,
                        file.outbox(),
                        file.inbox(),
                        file.registry(),
                        BridgeAddress.ZERO,
                        0,
                        List.of())
                    .with(file.listing()))
            .<ReadLimit.Read<Deployment>>map(
                endpoint -> () -> EvmDeployment.open(endpoint, Access.THIRD_PARTIES))
            .toList());
  }

  /** Polls the governance of the connections with the given chains. */
  public static Governance poll(WatchedChain chain, RsmId... remotes) throws IOException {
    return chain.read(contracts -> contracts.governance(List.of(remotes)));
  }
}
