package dev.mallard.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.monitors.CoverageWatch;
import dev.mallard.node.outcome.StreamChains;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.guide.FeeReport;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.operations.flow.node.FeeSource;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Creates the readers of contract data that a node only displays, from the local and remote chains:
 * governance state, fees, the share of stake that runs a bridge node, and transfer records. Each
 * reader has its own RPC clients, and serves one thread.
 */
public final class ContractServices implements AutoCloseable {
  private final NodeConfig config;
  private final Optional<NodeChain> local;
  private final List<NodeChain> remotes;
  private final List<WatchedChain> watched = new CopyOnWriteArrayList<>();
  private final Optional<WatchedChain> forFacts;
  private final SequencedMap<RsmId, WatchedChain> polled = new LinkedHashMap<>();

  /** Creates the services without sending a request. */
  public ContractServices(NodeConfig config, List<ChainDescriptor> files) {
    this.config = config;
    this.local = NodeChain.local(config.chain(), files);
    this.remotes =
        config.remotes().stream()
            .flatMap(remote -> NodeChain.remote(remote, files).stream())
            .sorted(Comparator.comparingInt(chain -> Families.all().indexOf(chain.family())))
            .toList();
    this.forFacts = local.map(this::watch);
    chains()
        .filter(chain -> !chain.endpoints().isEmpty())
        .forEach(chain -> polled.put(chain.id(), watch(chain)));
  }

  /** Returns the chains that have an RPC, for the thread that polls their governance. */
  public Map<RsmId, WatchedChain> polled() {
    return Map.copyOf(polled);
  }

  /**
   * Returns the local chain for the monitor that compares the configuration with the contracts;
   * empty if that chain has no contracts.
   */
  Optional<WatchedChain> own() {
    return forFacts;
  }

  private Stream<NodeChain> chains() {
    return Stream.concat(local.stream(), remotes.stream());
  }

  private WatchedChain watch(NodeChain chain) {
    WatchedChain created = WatchedChain.of(chain);
    watched.add(created);
    return created;
  }

  /** Returns a reader for each chain whose contracts this node can read, the local chain first. */
  public SequencedMap<RsmId, ReadLimit.Read<Governance>> governance() {
    RsmId own = config.chain().id();
    SequencedMap<RsmId, ReadLimit.Read<Governance>> readers = new LinkedHashMap<>();
    for (WatchedChain chain : polled.values()) {
      List<RsmId> others =
          chain.id().equals(own)
              ? config.remotes().stream().map(NodeConfig.Remote::id).toList()
              : List.of(own);
      readers.put(chain.id(), () -> chain.read(contracts -> contracts.governance(others)));
    }
    return readers;
  }

  /**
   * Returns the chains whose chain files, which hold their contracts' addresses, list a token
   * route.
   */
  List<WatchedChain> withRoutes() {
    return chains()
        .filter(chain ->
            chain.file().filter(file -> !file.applications().routes().isEmpty()).isPresent())
        .map(this::watch)
        .toList();
  }

  /**
   * Returns a reader of the source and destination chain of each stream whose two chains have
   * contracts.
   */
  Map<StreamId, StreamChains> streams(List<ChainDescriptor> files) {
    Map<StreamId, StreamChains> streams = new HashMap<>();
    BiConsumer<NodeChain, NodeChain> add =
        (from, to) ->
            streams.put(
                new StreamId(from.id(), to.id()),
                new StreamChains(
                    watch(from),
                    watch(to),
                    ChainDescriptor.find(files, to.id()).flatMap(ChainDescriptor::gateway)));
    local.ifPresent(own ->
        remotes.forEach(remote -> {
          add.accept(own, remote);
          add.accept(remote, own);
        }));
    return streams;
  }

  /** Returns the chains whose TokenBridge keeps records of transfers. */
  List<WatchedChain> transfers() {
    return chains().filter(chain -> chain.family().tickets().isPresent()).map(this::watch).toList();
  }

  /**
   * Returns a reader of delivery fees and costs for each incoming stream whose source is the same
   * kind of chain as the local one. There are none if that kind of chain cannot search a range of
   * blocks for past deliveries.
   */
  SequencedMap<StreamId, ReadLimit.Read<FeeReport>> fees() {
    SequencedMap<StreamId, ReadLimit.Read<FeeReport>> readers = new LinkedHashMap<>();
    if (local.isPresent() && local.get().family().traits().blockRules().blocksPerQuery() > 1) {
      WatchedChain own = watch(local.get());
      for (NodeChain remote : remotes) {
        if (remote.family().equals(local.get().family())) {
          readers.put(new StreamId(remote.id(), own.id()), new FeeSource(watch(remote), own)::read);
        }
      }
    }
    return readers;
  }

  /**
   * Returns a reader of the share of the local chain's stake that runs a bridge node, or empty if
   * that chain has no StakeRegistry.
   */
  Optional<CoverageWatch.Reader> coverage() {
    return local
        .map(this::watch)
        .map(own -> blockMin -> own.read(chain -> chain.registry().coverage(blockMin)));
  }

  /**
   * Returns the properties of the local and remote chains that affect display and advice, such as
   * their address notation and currency.
   */
  static BridgeTraits traits(NodeConfig config) {
    Map<RsmId, ChainTraits> chains = new HashMap<>();
    if (config.chain().familyConfig().isLedger()) {
      chains.put(config.chain().id(), ChainTraits.LEDGER);
    }
    Families.of(config.chain())
        .ifPresent(
            own -> chains.put(config.chain().id(), withSymbol(own.traits().forNode(), config)));
    for (NodeConfig.Remote remote : config.remotes()) {
      Families.named(remote.family())
          .ifPresent(family -> chains.put(remote.id(), family.traits().forNode()));
    }
    return new BridgeTraits(chains);
  }

  /**
   * Adds the native token's symbol from the local chain's file to the default {@link ChainTraits},
   * which have none. Other traits are returned unchanged.
   */
  private static ChainTraits withSymbol(ChainTraits traits, NodeConfig config) {
    return traits.equals(ChainTraits.DEFAULT)
        ? ChainTraits.plain(
            ConfiguredChains.currency(config.chain(), ConfiguredChains.valid(config)).label(),
            traits.remedies())
        : traits;
  }

  /**
   * Reads a remote chain's validator registry. The node takes only the validators' network
   * addresses from it, and not their stakes, because the remote RPC may be Byzantine.
   */
  public static Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    Optional<Family> family = Families.named(registry.family());
    if (family.isEmpty()) {
      throw new IOException(
          "the family "
              + registry.family()
              + " has no StakeRegistry: correct remote.family, or use remote.contacts");
    }
    return family.get().remoteRegistry(chain, registry);
  }

  @Override
  public void close() {
    watched.forEach(WatchedChain::close);
  }
}
