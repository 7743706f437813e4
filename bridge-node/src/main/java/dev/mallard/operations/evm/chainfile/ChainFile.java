package dev.mallard.operations.evm.chainfile;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.config.ChainFileVersion;
import dev.mallard.config.TomlFields;
import dev.mallard.config.TomlText;
import dev.mallard.config.input.Eip55;
import dev.mallard.config.input.Urls;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainFileReader;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.PrivateRpcFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tomlj.TomlArray;

/**
 * The chain file: the description of Mallard's contracts on one chain, which its administrator
 * gives to validators, dapps and the other chain's administrator. The file holds no secret and is
 * not trusted: readers verify it against the chain.
 *
 * @param rpc the RPC URL that this machine uses; unlike {@link #publicRpc}, it may hold secrets
 * @param deploymentBlock the block in which the Outbox was deployed
 * @param tokens the ERC-20 tokens of this chain that may be bridged, in addition to its native
 *     token
 * @param profile the settings that override the probed chain profile
 * @param gateway the ERC-7786 gateway, if one is installed
 * @param applications the token routes and gas pools that the file's owner trusts
 */
public record ChainFile(
    RsmId id,
    URI rpc,
    BridgeAddress outbox,
    BridgeAddress inbox,
    BridgeAddress registry,
    BridgeAddress bridge,
    long deploymentBlock,
    List<BridgeAddress> tokens,
    ChainProfile profile,
    ChainListing listing,
    Optional<BridgeAddress> gateway,
    ListedApplications applications)
    implements ChainDescriptor {
  private static final Set<String> KEYS =
      Stream.concat(
              Stream.of(
                  ChainFileVersion.KEY,
                  FAMILY_KEY,
                  "id",
                  "rpc",
                  "outbox",
                  "inbox",
                  "registry",
                  "bridge",
                  "gateway",
                  "deployment-block",
                  ListedApplications.ROUTES_KEY,
                  ListedApplications.GAS_POOLS_KEY,
                  "tokens"),
              Stream.concat(
                  ChainListing.KEYS.stream(),
                  Stream.of(ProfileKey.values()).map(ProfileKey::toString)))
          .collect(Collectors.toUnmodifiableSet());
  private static final String ADDRESS = "use the contract address from `mallard deploy`";

  public ChainFile {
    tokens = List.copyOf(tokens);
    listing =
        listing.withPublicRpc(
            listing.publicRpc().filter(url -> !url.equals(Urls.withoutSecrets(rpc))));
  }

  /**
   * Creates a chain file without profile overrides, a gateway, or public details such as the
   * chain's name.
   */
  public ChainFile(
      RsmId id,
      URI rpc,
      BridgeAddress outbox,
      BridgeAddress inbox,
      BridgeAddress registry,
      BridgeAddress bridge,
      long deploymentBlock,
      List<BridgeAddress> tokens) {
    this(
        id,
        rpc,
        outbox,
        inbox,
        registry,
        bridge,
        deploymentBlock,
        tokens,
        ChainProfile.NONE,
        ChainListing.NONE,
        Optional.empty(),
        ListedApplications.NONE);
  }

  @Override
  public ChainFile withRpc(URI otherRpc) {
    return copy(otherRpc, tokens, profile, listing, gateway);
  }

  /** Returns a copy with other profile overrides. */
  public ChainFile with(ChainProfile overrides) {
    return copy(rpc, tokens, overrides, listing, gateway);
  }

  /**
   * Returns a copy with the given public details (chain name, native token, explorer and public RPC
   * URL).
   */
  public ChainFile with(ChainListing other) {
    return copy(rpc, tokens, profile, other, gateway);
  }

  /** Returns a copy with the given tokens added. */
  public ChainFile withTokens(List<BridgeAddress> more) {
    List<BridgeAddress> all = Stream.concat(tokens.stream(), more.stream()).distinct().toList();
    return copy(rpc, all, profile, listing, gateway);
  }

  public ChainFile withGateway(BridgeAddress address) {
    return copy(rpc, tokens, profile, listing, Optional.of(address));
  }

  /** Returns a copy that lists other token routes and gas pools. */
  @Override
  public ChainFile with(ListedApplications listed) {
    return new ChainFile(
        id,
        rpc,
        outbox,
        inbox,
        registry,
        bridge,
        deploymentBlock,
        tokens,
        profile,
        listing,
        gateway,
        listed);
  }

  private ChainFile copy(
      URI node,
      List<BridgeAddress> listed,
      ChainProfile overrides,
      ChainListing shown,
      Optional<BridgeAddress> installed) {
    return new ChainFile(
        id,
        node,
        outbox,
        inbox,
        registry,
        bridge,
        deploymentBlock,
        listed,
        overrides,
        shown,
        installed,
        applications);
  }

  /** Returns the chain id as a {@code BigInteger}, as contract wrappers take it. */
  public BigInteger number() {
    return BigInteger.valueOf(id.value());
  }

  @Override
  public ChainFile withPrivateRpc(URI privateRpc) {
    return withRpc(privateRpc).with(listing.withPublicRpc(Optional.of(publicRpc())));
  }

  @Override
  public Optional<BridgeAddress> tokenBridge() {
    return Optional.of(bridge).filter(address -> !address.equals(BridgeAddress.ZERO));
  }

  @Override
  public String family() {
    return DEFAULT_FAMILY;
  }

  @Override
  public Currency currency() {
    return Currency.EVM.withSymbol(NativeToken.declared(this).symbol());
  }

  /** Selects the files that can be opened as EVM chains. */
  public static List<ChainFile> among(List<? extends ChainDescriptor> files) {
    return files.stream().filter(ChainFile.class::isInstance).map(ChainFile.class::cast).toList();
  }

  /**
   * Reads an EVM chain's file, and the {@link PrivateRpcFile} beside it if there is one.
   *
   * @throws IOException if the file is unreadable, invalid or of another family
   */
  public static ChainFile read(Path file) throws IOException {
    return ChainFileReader.read(
        file,
        (family, fields) -> {
          if (!family.equals(DEFAULT_FAMILY)) {
            throw new IOException(
                file
                    + " describes a chain of the family "
                    + TomlText.quoted(family)
                    + ", but this command supports only EVM chains");
          }
          return parse(fields);
        },
        ChainFile::withPrivateRpc);
  }

  /** Parses the keys of an EVM chain's file, and records all errors in {@code fields}. */
  public static Optional<ChainFile> parse(TomlFields fields) {
    Optional<Long> id = fields.positive("id", "write the chain id");
    Optional<URI> rpc = ChainFileReader.rpc(fields);
    Optional<BridgeAddress> outbox = fields.parsed("outbox", ADDRESS, Eip55::parseOrZero);
    Optional<BridgeAddress> inbox = fields.parsed("inbox", ADDRESS, Eip55::parseOrZero);
    Optional<BridgeAddress> registry = fields.parsed("registry", ADDRESS, Eip55::parseOrZero);
    Optional<BridgeAddress> bridge = fields.parsed("bridge", ADDRESS, Eip55::parseOrZero);
    Optional<BridgeAddress> gateway =
        fields.has("gateway") ? fields.parsed("gateway", ADDRESS, Eip55::parse) : Optional.empty();
    Optional<Long> block = fields.positive("deployment-block", "write the Outbox's first block");
    List<BridgeAddress> tokens = addresses(fields, "tokens", "ERC-20 tokens'");
    ListedApplications applications =
        new ListedApplications(
            addresses(fields, ListedApplications.ROUTES_KEY, "token routes'"),
            addresses(fields, ListedApplications.GAS_POOLS_KEY, "gas pools'"));
    ChainListing listing = ChainListing.read(fields);
    ChainProfile profile =
        ChainProfile.read(
            key -> fields.raw(key.toString()),
            (key, remedy) -> fields.note(key.toString(), remedy));
    fields.noteUnknownKeys(KEYS);
    if (Stream.of(id, rpc, outbox, inbox, registry, bridge, block).anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    return Optional.of(
        new ChainFile(
            new RsmId(id.orElseThrow()),
            rpc.orElseThrow(),
            outbox.orElseThrow(),
            inbox.orElseThrow(),
            registry.orElseThrow(),
            bridge.orElseThrow(),
            block.orElseThrow(),
            tokens,
            profile,
            listing,
            gateway,
            applications));
  }

  private static List<BridgeAddress> addresses(TomlFields fields, String key, String whose) {
    String remedy = "write a list of " + whose + " addresses: [\"0x…\"]";
    try {
      if (fields.raw(key).orElse(null) instanceof TomlArray array) {
        return array.toList().stream().map(token -> Eip55.parse(String.valueOf(token))).toList();
      }
      if (fields.has(key)) {
        fields.note(key, remedy);
      }
    } catch (IllegalArgumentException wrong) {
      fields.note(key, remedy + "; an entry is not an address: " + wrong.getMessage());
    }
    return List.of();
  }

  @Override
  public String toToml() {
    String listed = withRpc(publicRpc()).listing().toToml();
    return String.format(
            Locale.ROOT,
            """
            # Mallard's contracts on chain %d, written by `mallard deploy`. Nothing here is secret: hand it to the chain's
            # validators, to the other chain's administrator, and to dapps.
            id = %d

            # The RPC URL of a chain node that you trust. Put a URL with a password or an access key into a file
            # beside this one, with the same name and the ending .rpc, but never in a published folder.
            rpc = "%s"

            outbox = "%s"
            inbox = "%s"
            registry = "%s"
            bridge = "%s"

            # The block in which the Outbox was deployed; log searches start there.
            deployment-block = %d

            # ERC-20 tokens that may be bridged, in addition to the native token.
            tokens = [%s]
            """,
            id.value(),
            id.value(),
            publicRpc(),
            outbox.toHex(),
            inbox.toHex(),
            registry.toHex(),
            bridge.toHex(),
            deploymentBlock,
            tokens.stream().map(t -> '"' + t.toHex() + '"').collect(Collectors.joining(", ")))
        + gateway
            .map(address ->
                "# The ERC-7786 gateway; `mallard gateway status` verifies it.\ngateway = \""
                    + address.toHex()
                    + "\"\n")
            .orElse("")
        + applications.toToml()
        + (listed.isEmpty() ? "" : "# What wallets and the web UI show.\n" + listed)
        + (profile.settings().isEmpty()
            ? ""
            : "# The chain's profile; `mallard probe` shows all settings.\n" + profile.toToml());
  }

  @Override
  public NodeKeys nodeKeys() {
    String chain =
        String.format(
                Locale.ROOT,
                """
                id = %d
                outbox = "%s"
                inbox = "%s"
                registry = "%s"
                bridge = "%s"
                deployment-block = %d
                """,
                id.value(),
                outbox.toHex(),
                inbox.toHex(),
                registry.toHex(),
                bridge.toHex(),
                deploymentBlock)
            + profile.toToml();
    String remote =
        String.format(
            Locale.ROOT,
            """
            id = %d
            inbox = "%s"
            bridge = "%s"
            registry = "%s"
            rpc-urls = ["%s"]
            """,
            id.value(),
            inbox.toHex(),
            bridge.toHex(),
            registry.toHex(),
            rpc);
    return new NodeKeys(chain, remote);
  }
}
