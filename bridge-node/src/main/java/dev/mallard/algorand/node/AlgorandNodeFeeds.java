package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.registry.RegistryReader;
import dev.mallard.config.NodeConfig;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.node.NodeFeeds;
import dev.mallard.family.node.TransferFeed;
import dev.mallard.guide.ChainTraits;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads quotes, governance and remote validator sets from the Algorand applications. */
public final class AlgorandNodeFeeds implements NodeFeeds {
  @Override
  public ChainTraits traits() {
    return new AlgorandTraits();
  }

  @Override
  public List<GovernanceFeed> governance(NodeConfig config, List<ChainDescriptor> files) {
    RsmId own = config.chain().id();
    List<RsmId> remotes = config.remotes().stream().map(NodeConfig.Remote::id).toList();
    List<GovernanceFeed> feeds = new ArrayList<>();
    networks(config, files)
        .forEach((id, algods) ->
            feed(id, algods, id.equals(own) ? remotes : List.of(own)).ifPresent(feeds::add));
    return feeds;
  }

  @Override
  public Map<RsmId, TransferFeed> transfers(NodeConfig config, List<ChainDescriptor> files) {
    Map<RsmId, TransferFeed> feeds = new LinkedHashMap<>();
    networks(config, files)
        .forEach((id, algods) -> feeds.put(id, new AlgorandTransferFeed(algods)));
    return feeds;
  }

  @Override
  public Optional<TransferFeed> transfers(ChainDescriptor file) {
    return Optional.of(
        new AlgorandTransferFeed(List.of(new ChainAccess((AlgorandChainFile) file))));
  }

  /** Returns the known algods of each Algorand network that a node serves, its own first. */
  private static Map<RsmId, List<ChainAccess>> networks(
      NodeConfig config, List<ChainDescriptor> files) {
    Map<RsmId, List<ChainAccess>> networks = new LinkedHashMap<>();
    List<AlgorandChainFile> own = AlgorandChainFile.of(config.chain());
    if (!own.isEmpty()) {
      networks.put(config.chain().id(), own.stream().map(ChainAccess::new).toList());
    }
    for (NodeConfig.Remote remote : config.remotesOf(AlgorandProvider.FAMILY)) {
      List<ChainAccess> algods = new ArrayList<>();
      remote
          .registry()
          .ifPresent(registry -> algods.addAll(algods(remote.id(), registry, remote.inbox())));
      ChainDescriptor.find(among(files), remote.id()).map(ChainAccess::new).ifPresent(algods::add);
      networks.put(remote.id(), algods);
    }
    return networks;
  }

  /** The cost of past deliveries is not read: algod has no search for them. */
  @Override
  public List<FeeFeed> fees(NodeConfig config, List<ChainDescriptor> files) {
    return List.of();
  }

  /** The StakeRegistry counts only bonds, so there is nothing to read. */
  @Override
  public Optional<CoverageFeed> coverage(NodeConfig config) {
    StakeCoverage bonds = new StakeCoverage(StakeSource.BONDS, Optional.empty());
    return AlgorandChainFile.of(config.chain()).isEmpty()
        ? Optional.empty()
        : Optional.of(new CoverageFeed(_ -> bonds, () -> {}));
  }

  @Override
  public Registry remoteRegistry(RsmId id, NodeConfig.RemoteRegistry registry) throws IOException {
    return ChainAccess.readAny(
        algods(id, registry, registry.address()),
        access -> {
          AlgorandChain chain = access.chain();
          AlgodPool pool =
              new AlgodPool(
                  id, chain.file().genesisHash(), List.of(chain.algod()), InstantSource.system());
          return new RegistryReader(new BridgeState(pool, chain.apps())).read();
        });
  }

  private static Optional<GovernanceFeed> feed(
      RsmId id, List<ChainAccess> algods, List<RsmId> remotes) {
    GovernanceFeedReader reader =
        () -> ChainAccess.readAny(algods, access -> GovernanceNotices.read(access, remotes));
    return algods.isEmpty()
        ? Optional.empty()
        : Optional.of(new GovernanceFeed(id, reader, () -> {}));
  }

  private static List<ChainAccess> algods(
      RsmId id, NodeConfig.RemoteRegistry registry, BridgeAddress application) {
    return registry.rpcUrls().stream().map(url -> new ChainAccess(id, url, application)).toList();
  }

  private static List<AlgorandChainFile> among(List<ChainDescriptor> files) {
    return files.stream()
        .filter(AlgorandChainFile.class::isInstance)
        .map(AlgorandChainFile.class::cast)
        .toList();
  }
}
