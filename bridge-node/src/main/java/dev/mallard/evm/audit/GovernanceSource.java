package dev.mallard.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.evm.client.ContractViews.callAddressView;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.config.NodeConfig;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.IoFunction;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.price.PriceNotices;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.ChainListing;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.guide.Governance;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one chain's pending governance actions, such as council proposals and pauses, for a node to
 * display. It trusts the first RPC that responds, because nothing that the node signs depends on
 * the result. Not thread-safe.
 */
public final class GovernanceSource implements AutoCloseable {
  /** The maximum number of a council's newest proposals that each poll reads. */
  static final int PROPOSALS_MAX = 32;

  private final RsmId id;
  private final List<URI> rpcs;
  private final BridgeAddress inbox;
  private final Optional<BridgeAddress> bridge;
  private final List<RsmId> remotes;
  private final ChainListing listing;
  private final Map<URI, ChainClient> clients = new HashMap<>();
  private final PriceNotices prices = new PriceNotices();
  private final Map<BridgeAddress, TokenMetadata> tokens = ProposalTokens.newCache();
  private @Nullable Deployment deployment;

  /** The contract addresses and version, which never change and are read once. */
  private record Deployment(ChainFile file, ContractsVersion version) {}

  /**
   * Creates a reader of the governance actions on chain {@code id}, without contacting that chain.
   *
   * @param remotes the connected chains to check
   */
  public GovernanceSource(
      RsmId id,
      List<URI> rpcs,
      BridgeAddress inbox,
      Optional<BridgeAddress> bridge,
      List<RsmId> remotes) {
    this(id, rpcs, inbox, bridge, remotes, List.of());
  }

  /**
   * Creates a reader that takes the native token's symbol from the chain's file, if it is given.
   */
  public GovernanceSource(
      RsmId id,
      List<URI> rpcs,
      BridgeAddress inbox,
      Optional<BridgeAddress> bridge,
      List<RsmId> remotes,
      List<ChainFile> files) {
    this.id = id;
    this.listing = ChainFile.find(files, id).map(ChainFile::listing).orElse(ChainListing.NONE);
    this.rpcs = List.copyOf(rpcs);
    this.inbox = inbox;
    this.bridge = bridge;
    this.remotes = List.copyOf(remotes);
  }

  /**
   * Returns a {@code GovernanceSource} for the node's own chain if it has contracts, then one for
   * each remote EVM chain with a known RPC.
   */
  public static List<GovernanceSource> of(NodeConfig config, List<ChainFile> files) {
    RsmId own = config.chain().id();
    Map<RsmId, BridgeAddress> bridges = new HashMap<>(config.tokenBridges());
    files.forEach(file -> bridges.put(file.id(), file.bridge()));
    List<GovernanceSource> sources = new ArrayList<>();
    List<RsmId> remotes = config.remotes().stream().map(NodeConfig.Remote::id).toList();
    EvmChain.of(config.chain())
        .ifPresent(contracts ->
            sources.add(
                new GovernanceSource(
                    own,
                    contracts.rpcUrls(),
                    contracts.inbox(),
                    Optional.ofNullable(bridges.get(own)),
                    remotes,
                    files)));
    for (NodeConfig.Remote remote : config.remotesOf(ChainDescriptor.DEFAULT_FAMILY)) {
      List<URI> rpcs = new ArrayList<>();
      remote.registry().ifPresent(registry -> rpcs.addAll(registry.rpcUrls()));
      files.stream().filter(file -> file.id().equals(remote.id())).forEach(f -> rpcs.add(f.rpc()));
      if (!rpcs.isEmpty()) {
        Optional<BridgeAddress> bridge = Optional.ofNullable(bridges.get(remote.id()));
        sources.add(
            new GovernanceSource(remote.id(), rpcs, remote.inbox(), bridge, List.of(own), files));
      }
    }
    return sources;
  }

  public RsmId id() {
    return id;
  }

  /**
   * Reads the pending governance actions at the newest block. This call blocks.
   *
   * @throws IOException if the read fails on every RPC
   */
  public Governance read() throws IOException {
    return read(this::governanceAt);
  }

  /** Reads the pending governance actions at one block. This call blocks. */
  public Governance governanceAt(PinnedChain pinned) throws IOException {
    return GovernanceReader.read(pinned, remotes, PROPOSALS_MAX, prices, tokens);
  }

  /** Returns whether the price warnings are out of date, or were uncertain and need a retry. */
  public boolean isPriceSearchDue(PinnedChain pinned) {
    return prices.isSearchDue(GovernanceReader.now(pinned));
  }

  /** Applies a reader to the newest block, trying each RPC until one succeeds. This call blocks. */
  public <T> T read(IoFunction<PinnedChain, T> reader) throws IOException {
    IOException failure = new IOException("no RPC is configured");
    for (URI rpc : rpcs) {
      try {
        return reader.apply(newest(rpc));
      } catch (IOException failed) {
        failure = failed;
      }
    }
    throw failure;
  }

  private PinnedChain newest(URI rpc) throws IOException {
    ChainClient chain =
        clients.computeIfAbsent(rpc, url -> ChainClient.openForThirdParties(id.value(), url));
    Deployment known = deployment;
    if (known == null) {
      known = discover(chain, rpc);
      // The addresses are used with every RPC, so they must not come from another chain.
      requireChainId(chain);
      deployment = known;
    }
    return PinnedChain.newest(known.file(), chain, known.version());
  }

  /**
   * Checks that a client's RPC serves this source's chain.
   *
   * @throws IOException if it serves another chain, or fails
   */
  public void requireChainId(ChainClient chain) throws IOException {
    long served = chain.node().chainId();
    if (served != id.value()) {
      throw new IOException("the RPC serves chain " + served + ", not " + id);
    }
  }

  private Deployment discover(ChainClient chain, URI rpc) throws IOException {
    String address = callView(chain.load(Inbox::load, inbox.toHex()).outbox());
    Outbox outbox = chain.load(Outbox::load, address);
    ContractsVersion version = ContractsVersion.read(chain.web3j(), address);
    BridgeAddress tokenBridge =
        bridge.isEmpty() && version.has(NOTICE)
            ? callAddressView(outbox.bridge())
            : bridge.orElse(BridgeAddress.ZERO);
    BridgeAddress registry = callAddressView(outbox.registry());
    return new Deployment(
        new ChainFile(
                id, rpc, BridgeAddress.fromHex(address), inbox, registry, tokenBridge, 0, List.of())
            .with(listing),
        version);
  }

  @Override
  public void close() {
    clients.values().forEach(ChainClient::close);
  }
}
