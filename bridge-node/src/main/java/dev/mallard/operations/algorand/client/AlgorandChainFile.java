package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.AlgorandOptions;
import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.config.ChainFileVersion;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.config.input.Urls;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainFileReader;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;
import org.tomlj.TomlArray;

/**
 * The chain file of an Algorand network. It is not trusted: {@link AlgorandChain#connect} verifies
 * it.
 *
 * @param rpc the URL of an algod, with its API token if it needs one
 */
public record AlgorandChainFile(
    RsmId id,
    URI rpc,
    Bytes32 genesisHash,
    BridgeApps apps,
    long deploymentBlock,
    ChainListing listing,
    List<BridgeAddress> tokens)
    implements ChainDescriptor {
  private static final Set<String> KEYS =
      Stream.concat(
              Stream.of(
                  ChainFileVersion.KEY,
                  FAMILY_KEY,
                  "id",
                  "rpc",
                  "genesis-hash",
                  "outbox-app",
                  "inbox-app",
                  "registry-app",
                  "deployment-block",
                  "tokens"),
              ChainListing.KEYS.stream())
          .collect(Collectors.toUnmodifiableSet());
  private static final String APPLICATION = "use the application id from `mallard deploy`";

  public AlgorandChainFile {
    tokens = tokens.stream().distinct().toList();
    listing =
        listing.withPublicRpc(
            listing.publicRpc().filter(url -> !url.equals(Urls.withoutSecrets(rpc))));
  }

  /** Describes a deployment that lists no assets. */
  public AlgorandChainFile(
      RsmId id,
      URI rpc,
      Bytes32 genesisHash,
      BridgeApps apps,
      long deploymentBlock,
      ChainListing listing) {
    this(id, rpc, genesisHash, apps, deploymentBlock, listing, List.of());
  }

  /**
   * Returns a chain file for each algod that a node has configured for its own chain. The list is
   * empty if that chain is not an Algorand network.
   */
  public static List<AlgorandChainFile> of(NodeConfig.Chain chain) {
    return AlgorandProvider.optionsOf(chain.familyConfig()).stream()
        .flatMap(options -> options.algodUrls().stream().map(url -> of(chain.id(), options, url)))
        .toList();
  }

  private static AlgorandChainFile of(RsmId id, AlgorandOptions options, URI url) {
    boolean needsToken = !options.tokenOf(url).isEmpty() && TokenUrl.token(url).isEmpty();
    return new AlgorandChainFile(
        id,
        needsToken ? TokenUrl.with(url, options.tokenOf(url)) : url,
        options.genesisHash(),
        BridgeApps.of(options.outbox(), options.inbox(), options.registry()),
        options.deploymentRound(),
        ChainListing.NONE);
  }

  /** Parses the keys of a chain file, and records all errors in {@code fields}. */
  public static Optional<AlgorandChainFile> parse(TomlFields fields) {
    Optional<Long> id = fields.positive("id", "write the chain id");
    Optional<URI> rpc = ChainFileReader.rpc(fields);
    Optional<Bytes32> genesis =
        fields.text(
            "genesis-hash",
            "write the network's genesis hash in base64",
            AlgorandProvider::parseGenesisHash);
    Optional<Long> outbox = fields.positive("outbox-app", APPLICATION);
    Optional<Long> inbox = fields.positive("inbox-app", APPLICATION);
    Optional<Long> registry = fields.positive("registry-app", APPLICATION);
    Optional<Long> round = fields.number("deployment-block", 0, Long.MAX_VALUE);
    ChainListing listing = ChainListing.read(fields);
    List<BridgeAddress> tokens = parseTokens(fields);
    fields.noteUnknownKeys(KEYS);
    if (Stream.of(id, rpc, genesis, outbox, inbox, registry, round).anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    return Optional.of(
        new AlgorandChainFile(
            new RsmId(id.orElseThrow()),
            rpc.orElseThrow(),
            genesis.orElseThrow(),
            BridgeApps.of(outbox.orElseThrow(), inbox.orElseThrow(), registry.orElseThrow()),
            round.orElseThrow(),
            listing,
            tokens));
  }

  private static List<BridgeAddress> parseTokens(TomlFields fields) {
    if (fields.raw("tokens").orElse(null) instanceof TomlArray array
        && array.toList().stream().allMatch(entry -> entry instanceof Long asset && asset > 0)) {
      return array.toList().stream()
          .map(asset -> ShortAddresses.ofApplication((Long) asset))
          .toList();
    }
    if (fields.has("tokens")) {
      fields.note("tokens", "write a list of asset ids, without quotes: [31566704]");
    }
    return List.of();
  }

  @Override
  public String family() {
    return AlgorandProvider.FAMILY;
  }

  /**
   * Returns the public URL of algod. Algorand's wallets only sign and forward no requests, so the
   * web UI calls algod itself.
   */
  @Override
  public Optional<URI> browserRpc() {
    return Optional.of(publicRpc());
  }

  @Override
  public Currency currency() {
    return AlgorandChain.ALGO;
  }

  @Override
  public BridgeAddress outbox() {
    return ShortAddresses.ofApplication(apps.outbox().id());
  }

  @Override
  public BridgeAddress inbox() {
    return ShortAddresses.ofApplication(apps.inbox().id());
  }

  @Override
  public BridgeAddress registry() {
    return ShortAddresses.ofApplication(apps.registry().id());
  }

  @Override
  public AlgorandChainFile withRpc(URI otherRpc) {
    return new AlgorandChainFile(id, otherRpc, genesisHash, apps, deploymentBlock, listing, tokens);
  }

  @Override
  public AlgorandChainFile withPrivateRpc(URI privateRpc) {
    return withRpc(privateRpc).with(listing.withPublicRpc(Optional.of(publicRpc())));
  }

  /** Returns a copy with other public details. */
  public AlgorandChainFile with(ChainListing other) {
    return new AlgorandChainFile(id, rpc, genesisHash, apps, deploymentBlock, other, tokens);
  }

  /** Returns a copy with the given assets added. */
  public AlgorandChainFile withTokens(List<BridgeAddress> more) {
    return new AlgorandChainFile(
        id,
        rpc,
        genesisHash,
        apps,
        deploymentBlock,
        listing,
        Stream.concat(tokens.stream(), more.stream()).toList());
  }

  @Override
  public String toToml() {
    String listed = withRpc(publicRpc()).listing().toToml();
    return String.format(
            Locale.ROOT,
            """
            # Mallard's applications on Algorand, written by `mallard deploy`. Nothing here is secret: hand it to the
            # chain's validators, to the other chain's administrator, and to dapps.
            family = "%s"
            id = %d
            # The URL of an algod that you trust. If it needs an API token, put http://token:TOKEN@HOST:PORT into a
            # file beside this one, with the same name and the ending .rpc, but never in a published folder.
            rpc = "%s"
            genesis-hash = "%s"
            outbox-app = %d
            inbox-app = %d
            registry-app = %d
            # A round before the Outbox's first entry.
            deployment-block = %d
            """,
            family(),
            id.value(),
            publicRpc(),
            genesisHash.toBase64String(),
            apps.outbox().id(),
            apps.inbox().id(),
            apps.registry().id(),
            deploymentBlock)
        + (tokens.isEmpty()
            ? ""
            : "# Assets that `mallard connect` registers, in addition to ALGO.\ntokens = "
                + tokens.stream().map(new AlgorandNotation()::address).toList()
                + "\n")
        + (listed.isEmpty() ? "" : "# What wallets and the web UI show.\n" + listed);
  }

  @Override
  public NodeKeys nodeKeys() {
    String chain =
        String.format(
            Locale.ROOT,
            """
            id = %d
            family = "%s"
            genesis-hash = "%s"
            outbox-app = %d
            inbox-app = %d
            registry-app = %d
            deployment-block = %d
            # For an API token, write http://token:TOKEN@HOST:PORT, or set algod-token-file.
            """,
            id.value(),
            family(),
            genesisHash.toBase64String(),
            apps.outbox().id(),
            apps.inbox().id(),
            apps.registry().id(),
            deploymentBlock);
    String remote =
        String.format(
            Locale.ROOT,
            """
            id = %d
            family = "%s"
            inbox = "%d"
            registry = "%d"
            # For an API token, write http://token:TOKEN@HOST:PORT.
            rpc-urls = ["%s"]
            """,
            id.value(),
            family(),
            apps.inbox().id(),
            apps.registry().id(),
            rpc);
    return new NodeKeys(chain, remote);
  }

  /** Omits the URL, which may hold the API token. */
  @Override
  public String toString() {
    return "AlgorandChainFile[id=" + id + ", apps=" + apps + "]";
  }
}
