package dev.mallard.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.family.ConfiguredChains;
import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.node.NodeFeeds;
import dev.mallard.family.node.NodeFeeds.CoverageFeed;
import dev.mallard.family.node.NodeFeeds.FeeFeed;
import dev.mallard.family.node.NodeFeeds.GovernanceFeed;
import dev.mallard.family.node.TransferFeed;
import dev.mallard.guide.BridgeTraits;
import dev.mallard.guide.ChainTraits;
import dev.mallard.guide.LedgerTraits;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads auxiliary data from the contracts of the local and remote chains: fee quotes, governance
 * state, stake coverage and peer addresses. It combines the {@link NodeFeeds} of all families,
 * because a remote chain's family may differ from the local one.
 */
public final class ContractServices {
  private final Map<String, NodeFeeds> feeds = new LinkedHashMap<>();

  private ContractServices() {
    Families.all().forEach(family -> feeds.put(family.name(), family.nodeFeeds()));
  }

  /** Returns the services of all families on the class path. */
  public static ContractServices installed() {
    return new ContractServices();
  }

  /** Returns a reader for each chain whose contracts this node can read, the local chain first. */
  public List<GovernanceFeed> governance(NodeConfig config, List<ChainDescriptor> files) {
    return feeds.values().stream()
        .flatMap(family -> family.governance(config, files).stream())
        .sorted(Comparator.comparing(feed -> !feed.id().equals(config.chain().id())))
        .toList();
  }

  /** Returns a reader for each chain whose TokenBridge keeps records of transfers. */
  Map<RsmId, TransferFeed> transfers(NodeConfig config, List<ChainDescriptor> files) {
    Map<RsmId, TransferFeed> all = new HashMap<>();
    feeds.values().forEach(family -> all.putAll(family.transfers(config, files)));
    return all;
  }

  List<FeeFeed> fees(NodeConfig config, List<ChainDescriptor> files) {
    return feeds.values().stream().flatMap(family -> family.fees(config, files).stream()).toList();
  }

  /** Returns empty if the local chain has no StakeRegistry. */
  Optional<CoverageFeed> coverage(NodeConfig config) {
    return feeds.values().stream().flatMap(family -> family.coverage(config).stream()).findFirst();
  }

  /** Returns the traits of the local and remote chains. */
  BridgeTraits traits(NodeConfig config) {
    Map<RsmId, ChainTraits> chains = new HashMap<>();
    if (config.chain().familyConfig().isLedger()) {
      chains.put(config.chain().id(), new LedgerTraits());
    }
    Families.of(config.chain())
        .ifPresent(
            own -> chains.put(config.chain().id(), withSymbol(own.nodeFeeds().traits(), config)));
    feeds.forEach((name, family) ->
        config.remotesOf(name).forEach(remote -> chains.put(remote.id(), family.traits())));
    return new BridgeTraits(chains);
  }

  /** The default traits know no symbol, so it comes from the local chain's file. */
  private static ChainTraits withSymbol(ChainTraits traits, NodeConfig config) {
    return traits.equals(ChainTraits.DEFAULT)
        ? new SymbolTraits(
            ConfiguredChains.currency(config.chain(), ConfiguredChains.valid(config)).label())
        : traits;
  }

  private record SymbolTraits(String currency) implements ChainTraits {}

  /**
   * Reads a remote chain's validator registry. Only the endpoints are used, because the remote RPC
   * may be Byzantine.
   */
  public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    NodeFeeds family = feeds.get(registry.family());
    if (family == null) {
      throw new IOException(
          "the family "
              + registry.family()
              + " has no StakeRegistry: correct remote.family, or use remote.contacts");
    }
    return family.remoteRegistry(chain, registry);
  }
}
