package dev.mallard.config;

import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of a bridge node: every path is absolute, and every number is within
 * its limits. {@code ConfigFile} creates it, with overrides from the environment and flags already
 * applied.
 */
public record NodeConfig(
    Identity identity,
    Chain chain,
    List<Remote> remotes,
    Net net,
    Api api,
    Path dataFolder,
    C3bParameters c3b,
    Delivery delivery,
    HttpSettings http,
    Index index,
    RoutineSettings routine) {
  /** The maximum number of remote chains that one node can serve. */
  public static final int REMOTES_MAX = Introduction.DOMAINS_MAX - 1;

  public NodeConfig {
    remotes = List.copyOf(remotes);
  }

  /**
   * Creates a configuration without the {@code [http]}, {@code [index]} and {@code [routine]}
   * tables.
   */
  public NodeConfig(
      Identity identity,
      Chain chain,
      List<Remote> remotes,
      Net net,
      Api api,
      Path dataFolder,
      C3bParameters c3b,
      Delivery delivery) {
    this(
        identity,
        chain,
        remotes,
        net,
        api,
        dataFolder,
        c3b,
        delivery,
        HttpSettings.NONE,
        Index.DEFAULT,
        RoutineSettings.OFF);
  }

  /**
   * The {@code [index]} table, which configures the message index.
   *
   * @param history the number of messages to keep; {@code Integer.MAX_VALUE} keeps all
   * @param readsPerSecond how often per second the node may read the chain or a peer to fill gaps
   *     in the index
   */
  public record Index(int history, int readsPerSecond) {
    public static final Index DEFAULT = new Index(100_000, 10);
  }

  /**
   * Returns the signing domains that this node announces in the handshake: the chain id and Inbox
   * address of the local chain and of each remote chain, with the protection level encoded in each
   * address.
   */
  public List<SigningDomain> signsFor() {
    List<SigningDomain> domains = new ArrayList<>();
    domains.add(new SigningDomain(chain.id(), chain.inbox()));
    remotes.forEach(remote -> domains.add(new SigningDomain(remote.id(), remote.inbox())));
    return SigningDomain.ordered(domains.stream().map(net.protection()::handshakeDomain).toList());
  }

  /** Returns the addresses of the configured TokenBridge contracts, by chain. */
  public Map<RsmId, BridgeAddress> tokenBridges() {
    Map<RsmId, BridgeAddress> bridges = new HashMap<>();
    chain.familyConfig().bridge().ifPresent(bridge -> bridges.put(chain.id(), bridge));
    remotes.forEach(remote -> remote.bridge().ifPresent(b -> bridges.put(remote.id(), b)));
    return bridges;
  }

  /**
   * Returns this configuration with the given TokenBridges in place of its own, and with the local
   * chain's token routes.
   */
  public NodeConfig withTokenBridges(
      Map<RsmId, BridgeAddress> bridges, List<BridgeAddress> routes) {
    ConfiguredChain own =
        Optional.ofNullable(bridges.get(chain.id()))
            .map(chain.familyConfig()::withBridge)
            .orElse(chain.familyConfig())
            .withRoutes(routes);
    return new NodeConfig(
        identity,
        new Chain(chain.id(), own, chain.pollMillis(), chain.headAgeSecondsMax(), chain.rpcCa()),
        remotes.stream().map(remote -> remote.withBridge(bridges.get(remote.id()))).toList(),
        net,
        api,
        dataFolder,
        c3b,
        delivery,
        http,
        index,
        routine);
  }

  /** Returns the stream to each remote chain. */
  public List<StreamId> outgoing() {
    return remotes.stream().map(remote -> new StreamId(chain.id(), remote.id())).toList();
  }

  /** Returns both streams with each remote chain. */
  public List<StreamId> streams() {
    return outgoing().stream().flatMap(stream -> Stream.of(stream, stream.reverse())).toList();
  }

  /** Returns the Inbox address of each remote chain. */
  public Map<RsmId, BridgeAddress> remoteInboxes() {
    return remotes.stream().collect(Collectors.toMap(Remote::id, Remote::inbox));
  }

  /**
   * The identity of this node.
   *
   * @param key the location of the bridge key
   */
  public record Identity(KeyLocation key) {}

  /**
   * The configuration of the local chain, which this node runs beside.
   *
   * @param familyConfig the settings specific to the type of chain, such as EVM
   * @param pollMillis the interval between polls of the chain when no new-head notification arrives
   * @param headAgeSecondsMax how long the chain may go without a new block before the node, after a
   *     short grace period, becomes unhealthy; ignored if the chain produces no empty blocks
   * @param rpcCa the private CAs that are trusted, besides the JVM's, for all RPC endpoints that
   *     the node calls, including those of remote chains
   */
  public record Chain(
      RsmId id,
      ConfiguredChain familyConfig,
      int pollMillis,
      int headAgeSecondsMax,
      Optional<CaFile> rpcCa) {
    /** Creates a configuration without a private CA. */
    public Chain(RsmId id, ConfiguredChain familyConfig, int pollMillis, int headAgeSecondsMax) {
      this(id, familyConfig, pollMillis, headAgeSecondsMax, Optional.empty());
    }

    /** Returns the Inbox address that certificates for this chain are bound to. */
    public BridgeAddress inbox() {
      return familyConfig.inbox(id);
    }
  }

  /**
   * A remote chain that this node serves. Its validator set is not configured, but read from the
   * local Inbox.
   *
   * @param inbox the remote chain's Inbox contract, to which this node's attestations are bound
   * @param bridge the remote chain's TokenBridge, used to display its messages as transfers and to
   *     monitor its governance
   * @param contacts the addresses of some of the remote chain's nodes, from which the others are
   *     discovered
   * @param registry the remote chain's StakeRegistry, as a further source of node addresses
   * @param family the name of the remote chain's family
   */
  public record Remote(
      RsmId id,
      BridgeAddress inbox,
      Optional<BridgeAddress> bridge,
      List<Endpoint> contacts,
      Optional<RemoteRegistry> registry,
      String family) {
    /**
     * The kind of chain that is assumed if a {@code [[remote]]} table has no key {@code family}.
     */
    public static final String DEFAULT_FAMILY = "evm";

    public Remote {
      contacts = List.copyOf(contacts);
    }

    /** Creates a remote chain of the default family. */
    public Remote(
        RsmId id,
        BridgeAddress inbox,
        Optional<BridgeAddress> bridge,
        List<Endpoint> contacts,
        Optional<RemoteRegistry> registry) {
      this(id, inbox, bridge, contacts, registry, DEFAULT_FAMILY);
    }

    private Remote withBridge(@Nullable BridgeAddress other) {
      return new Remote(
          id, inbox, Optional.ofNullable(other).or(() -> bridge), contacts, registry, family);
    }

    /**
     * Returns whether the chain has contracts. A chain without them has its chain id in place of an
     * Inbox address. The family is checked too, because an Algorand Inbox's application id can
     * happen to equal the chain id.
     */
    public boolean hasContracts() {
      return !family.equals(DEFAULT_FAMILY) || !inbox.equals(id.asAddress());
    }
  }

  /**
   * A remote chain's StakeRegistry, and the RPC endpoints through which to read it. The data read
   * from it is untrusted, and serves only to find the addresses of that chain's nodes.
   */
  public record RemoteRegistry(BridgeAddress address, List<URI> rpcUrls, String family) {
    public RemoteRegistry {
      rpcUrls = List.copyOf(rpcUrls);
    }

    /** Creates a registry on a chain of the default family. */
    public RemoteRegistry(BridgeAddress address, List<URI> rpcUrls) {
      this(address, rpcUrls, Remote.DEFAULT_FAMILY);
    }
  }

  /**
   * The settings of the peer-to-peer listener.
   *
   * @param endpoint the address advertised to peers and to the registry, or empty to use the
   *     address in the registry
   * @param protection the protection level, which must be the same at all peers
   */
  public record Net(
      Optional<Endpoint> endpoint, String listenHost, int port, Protection protection) {}

  /**
   * The settings of the REST API.
   *
   * @param tokenFile the file with the bearer token; required if {@code isPublic} is set or {@code
   *     host} is not a loopback address
   * @param isPublic whether the routes that dapps and users need are served without a token
   * @param allowedOrigins the web origins, besides the node's own, that may send requests; {@code
   *     *} allows all
   * @param chainFiles the chain files of the local and remote chains, as written by {@code mallard
   *     deploy}
   * @param algorandWallets the wallets that the web UI offers besides those that need no relay
   */
  public record Api(
      String host,
      int port,
      Optional<Path> tokenFile,
      boolean isPublic,
      List<String> allowedOrigins,
      List<Path> chainFiles,
      List<MobileWallet> algorandWallets,
      TrustedProxies trustedProxies) {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.[0-9]{1,3}){3}|::1");

    public Api {
      allowedOrigins = List.copyOf(allowedOrigins);
      chainFiles = List.copyOf(chainFiles);
      algorandWallets = List.copyOf(algorandWallets);
    }

    /** Creates settings whose web UI offers no Algorand wallet that needs a WalletConnect relay. */
    public Api(
        String host,
        int port,
        Optional<Path> tokenFile,
        boolean isPublic,
        List<String> allowedOrigins,
        List<Path> chainFiles) {
      this(
          host,
          port,
          tokenFile,
          isPublic,
          allowedOrigins,
          chainFiles,
          List.of(),
          TrustedProxies.LOOPBACK);
    }

    /** Creates settings for a non-public API without extra origins or chain files. */
    public Api(String host, int port, Optional<Path> tokenFile) {
      this(host, port, tokenFile, false, List.of(), List.of());
    }

    /** Returns these settings with other trusted proxies. */
    public Api withTrustedProxies(TrustedProxies proxies) {
      return new Api(
          host, port, tokenFile, isPublic, allowedOrigins, chainFiles, algorandWallets, proxies);
    }

    /**
     * Returns whether the API listens only on a loopback address. Host names other than {@code
     * localhost} never count, because they may resolve to any address.
     */
    public boolean isLoopback() {
      return LOOPBACK.matcher(host).matches();
    }
  }

  /**
   * The settings for submitting deliveries.
   *
   * @param takeoverBlocks the longest time, in local blocks, for which a replica's deliveries may
   *     be late before the next replica takes over submitting them ([DLV-2])
   * @param gasMax the gas limit of a delivery of several bundles
   * @param retentionBundles the number of finally executed bundles kept for peers that were offline
   * @param waitSecondsMax the longest time that a message may wait for its next step, such as
   *     certification or delivery, before the node becomes unhealthy
   * @param trustHoursMin the node becomes unhealthy when less than this much of a remote validator
   *     set's trusting period is left
   * @param stallSecondsMax how long the follower, a submitter or the signer may go without progress
   *     before the watchdog reports and rebuilds it; 0 switches the watchdog off
   * @param receiptWaitSeconds how long receipts of successes may wait for further entries
   */
  public record Delivery(
      int takeoverBlocks,
      long gasMax,
      int retentionBundles,
      int waitSecondsMax,
      int trustHoursMin,
      int stallSecondsMax,
      int receiptWaitSeconds) {
    /** The default of {@link #stallSecondsMax}, far above the timeout of any single request. */
    public static final int STALL_SECONDS_MAX = 300;

    /** Creates settings with the default watchdog. */
    public Delivery(
        int takeoverBlocks,
        long gasMax,
        int retentionBundles,
        int waitSecondsMax,
        int trustHoursMin) {
      this(
          takeoverBlocks,
          gasMax,
          retentionBundles,
          waitSecondsMax,
          trustHoursMin,
          STALL_SECONDS_MAX,
          0);
    }
  }
}
