package dev.mallard.config;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.certify.Introduction;
import dev.mallard.certify.Protection;
import dev.mallard.certify.SigningDomain;
import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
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

/**
 * A validator's bridge node, checked: every path is absolute, every number within its limits. Read
 * by ConfigFile; environment and flags have been laid over the file already.
 */
public record NodeConfig(
    Identity identity,
    Chain chain,
    List<Remote> remotes,
    Net net,
    Api api,
    Path dataFolder,
    C3bParameters c3b,
    Delivery delivery) {
  /** Chains that one node serves at the most, beside its own. */
  public static final int REMOTES_MAX = Introduction.DOMAINS_MAX - 1;

  public NodeConfig {
    remotes = List.copyOf(remotes);
  }

  /** What it signs for: the Inboxes of its own chain and of the others. */
  public List<SigningDomain> signsFor() {
    List<SigningDomain> domains = new ArrayList<>();
    domains.add(new SigningDomain(chain.id(), chain.inbox()));
    remotes.forEach(remote -> domains.add(new SigningDomain(remote.id(), remote.inbox())));
    return SigningDomain.ordered(domains.stream().map(net.protection()::named).toList());
  }

  /** The TokenBridges that it knows of, by their chains. */
  public Map<RsmId, BridgeAddress> tokenBridges() {
    Map<RsmId, BridgeAddress> bridges = new HashMap<>();
    chain.place().bridge().ifPresent(bridge -> bridges.put(chain.id(), bridge));
    remotes.forEach(remote -> remote.bridge().ifPresent(b -> bridges.put(remote.id(), b)));
    return bridges;
  }

  /** The Inbox of each remote chain. */
  public Map<RsmId, BridgeAddress> remoteInboxes() {
    return remotes.stream().collect(Collectors.toMap(Remote::id, Remote::inbox));
  }

  /**
   * Who this node is.
   *
   * @param key where the bridge key is
   */
  public record Identity(KeyPlace key) {}

  /**
   * The chain this node runs beside.
   *
   * @param pollMillis between looks at the chain when no hint comes
   * @param headAgeSecondsMax an older newest block makes the node unhealthy
   * @param rpcCa private CAs of all RPCs that the node calls, including those of remote chains
   */
  public record Chain(
      RsmId id,
      ConfiguredChain place,
      int pollMillis,
      int headAgeSecondsMax,
      Optional<CaFile> rpcCa) {
    /** Without a private CA. */
    public Chain(RsmId id, ConfiguredChain place, int pollMillis, int headAgeSecondsMax) {
      this(id, place, pollMillis, headAgeSecondsMax, Optional.empty());
    }

    /** What certificates for this chain are bound to. */
    public BridgeAddress inbox() {
      return place.inbox(id);
    }
  }

  /**
   * Another chain that this node serves. Who validates there the local Inbox says.
   *
   * @param inbox its Inbox contract, which the certificates that this node signs are bound to
   * @param bridge its TokenBridge, so that transfers from there are known as such; only for people
   * @param contacts where some of its nodes may be; these tell where all are
   * @param registry where they can be looked up too
   */
  public record Remote(
      RsmId id,
      BridgeAddress inbox,
      Optional<BridgeAddress> bridge,
      List<Endpoint> contacts,
      Optional<RemoteRegistry> registry) {
    public Remote {
      contacts = List.copyOf(contacts);
    }
  }

  /** Another chain's StakeRegistry, by way of any of its nodes: what it says is only a hint. */
  public record RemoteRegistry(BridgeAddress address, List<URI> rpcUrls) {
    public RemoteRegistry {
      rpcUrls = List.copyOf(rpcUrls);
    }
  }

  /**
   * Where peers reach this node.
   *
   * @param endpoint what peers are told, and the registry; empty for what the registry says
   * @param protection the same at all its peers
   */
  public record Net(
      Optional<Endpoint> endpoint, String listenHost, int port, Protection protection) {}

  /**
   * The REST interface.
   *
   * @param tokenFile required unless {@code host} is a loopback address
   * @param isPublic whether what dapps and people need takes no token
   * @param allowedOrigins whose web pages may ask, beside the node's own; {@code *} for all
   * @param chainFiles of this chain and the others, as {@code mallard deploy} writes them
   */
  public record Api(
      String host,
      int port,
      Optional<Path> tokenFile,
      boolean isPublic,
      List<String> allowedOrigins,
      List<Path> chainFiles) {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.[0-9]{1,3}){3}|::1");

    public Api {
      allowedOrigins = List.copyOf(allowedOrigins);
      chainFiles = List.copyOf(chainFiles);
    }

    /** With the defaults of all that is left out. */
    public Api(String host, int port, Optional<Path> tokenFile) {
      this(host, port, tokenFile, false, List.of(), List.of());
    }

    /**
     * Whether only this machine reaches it; a name other than {@code localhost} never counts, it
     * may resolve to anything.
     */
    public boolean isLoopback() {
      return LOOPBACK.matcher(host).matches();
    }
  }

  /**
   * Submitting deliveries.
   *
   * @param takeoverBlocks T: local blocks after which the next replica steps in ([DLV-2])
   * @param gasMax of one delivery transaction
   * @param waitSecondsMax a message that waits longer for its next stage makes the node unhealthy
   */
  public record Delivery(
      int takeoverBlocks, long gasMax, int retentionBundles, int waitSecondsMax) {}
}
