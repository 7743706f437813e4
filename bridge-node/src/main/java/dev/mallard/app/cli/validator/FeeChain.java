package dev.mallard.app.cli.validator;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A chain whose Outbox may hold a validator's fees, and the RPC endpoints that reach it.
 *
 * @param rpcUrls the endpoints in the order in which they are tried; may be empty
 */
record FeeChain(RsmId id, BridgeAddress inbox, List<URI> rpcUrls, ChainProfile profile) {
  FeeChain {
    rpcUrls = List.copyOf(rpcUrls);
  }

  static FeeChain of(ChainFile file) {
    return new FeeChain(file.id(), file.inbox(), List.of(file.rpc()), file.profile());
  }

  /**
   * Returns the Inbox address and RPC endpoints of a remote chain in a node's configuration.
   *
   * @param chosen the chain files given on the command line, which take precedence over the
   *     configuration
   * @param configured the chain files that the configuration names
   */
  static FeeChain of(NodeConfig.Remote remote, List<ChainFile> chosen, List<ChainFile> configured) {
    Optional<ChainFile> file = ChainFile.find(configured, remote.id());
    List<URI> urls =
        Stream.concat(
                remote.registry().stream().flatMap(registry -> registry.rpcUrls().stream()),
                file.map(ChainFile::rpc).stream())
            .distinct()
            .toList();
    ChainProfile profile = file.map(ChainFile::profile).orElse(ChainProfile.NONE);
    return ChainFile.find(chosen, remote.id())
        .map(FeeChain::of)
        .orElse(new FeeChain(remote.id(), remote.inbox(), urls, profile));
  }

  /** Connects to the first RPC endpoint that responds with this chain's ID. */
  ChainClient connect() throws IOException {
    IOException failure =
        new IOException("no RPC endpoint is configured: give the chain's file with --chain");
    for (URI url : rpcUrls) {
      try {
        ChainClient chain = ChainClient.connect(url, profile);
        if (chain.chainId() == id.value()) {
          return chain;
        }
        chain.close();
        failure =
            new IOException("its RPC serves chain " + chain.chainId() + ": check the address");
      } catch (IOException unreachable) {
        failure = unreachable;
      }
    }
    throw failure;
  }
}
