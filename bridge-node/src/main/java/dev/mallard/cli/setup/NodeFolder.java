package dev.mallard.cli.setup;

import dev.mallard.chain.AtomicFile;
import dev.mallard.chain.TextFile;
import dev.mallard.config.SecretFile;
import dev.mallard.config.TomlText;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.PrivateRpcFile;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tomlj.TomlArray;
import org.tomlj.TomlTable;

/**
 * The folder with the files that a validator's node needs to run: its key, the key's password and
 * {@code node.toml}. Only {@link #updatePrivateRpc} overwrites a file.
 */
public final class NodeFolder {
  private static final String BRIDGE_KEY = "bridge-key.json";
  private static final String BRIDGE_PASSWORD = "bridge-key.password";

  private final Path folder;
  private final SecureRandom random;

  /** Creates a handle for a folder, which need not exist yet. */
  public NodeFolder(Path folder, SecureRandom random) {
    this.folder = folder;
    this.random = random;
  }

  /** Returns the path of the configuration file. */
  public Path config() {
    return folder.resolve("node.toml");
  }

  /**
   * Loads the bridge key, after generating it if it is missing.
   *
   * @param work scrypt's cost parameter n: {@link BridgeKeystore#WORK}, unless the key protects
   *     nothing of value
   */
  public BridgeKey makeKey(SignatureScheme scheme, int work) throws IOException {
    createKey(scheme, work);
    return BridgeKeystore.load(folder.resolve(BRIDGE_KEY), folder.resolve(BRIDGE_PASSWORD), scheme);
  }

  /** Returns whether the folder has a bridge keystore. */
  public boolean hasKey() {
    return Files.exists(folder.resolve(BRIDGE_KEY));
  }

  /**
   * Generates the bridge keystore and its password file, unless the folder already has a keystore.
   * It does not decrypt the key.
   */
  public void createKey(SignatureScheme scheme, int work) throws IOException {
    Files.createDirectories(folder);
    Path password = folder.resolve(BRIDGE_PASSWORD);
    Path keystore = folder.resolve(BRIDGE_KEY);
    if (Files.notExists(keystore)) {
      if (Files.notExists(password)) {
        SecretFile.writePassword(password, random);
      }
      BridgeKey key = BridgeKey.generate(scheme, random);
      SecretFile.write(keystore, BridgeKeystore.encrypt(key, password, work, random));
    }
  }

  /**
   * Returns the text of a node configuration, which omits most optional keys. The node signs what
   * the RPC endpoint of {@code local} reports, so the caller must run that endpoint.
   *
   * @param remotes the chains that are connected to the local chain
   * @param data the node's data folder; a relative path is resolved against the node's folder
   */
  public static String configOf(
      ChainDescriptor local,
      List<ChainDescriptor> remotes,
      Path data,
      Endpoint endpoint,
      String listenHost,
      int apiPort) {
    OwnRpcs rpcs = new OwnRpcs(List.of(local.rpc()), OptionalInt.empty());
    return configOf(local, rpcs, remotes, data, endpoint, listenHost, apiPort, Optional.empty());
  }

  /**
   * Returns the text of a node configuration, with an optional PEM file of the RPC endpoints'
   * private CAs.
   */
  public static String configOf(
      ChainDescriptor local,
      OwnRpcs rpcs,
      List<ChainDescriptor> remotes,
      Path data,
      Endpoint endpoint,
      String listenHost,
      int apiPort,
      Optional<Path> rpcCaFile) {

    String urlsKey = Families.of(local).traits().texts().urlsKey();
    String ca =
        rpcCaFile
            .map(file -> "rpc-ca-file = " + TomlText.quoted(file.toString()) + "\n")
            .orElse("");
    return String.format(
            Locale.ROOT,
            """
            # A validator's bridge node beside chain %1$d, written by `mallard init`.
            # `mallard run --example-config` lists all other keys with their meanings and defaults.
            data-folder = %2$s

            [identity]
            keystore = "bridge-key.json"
            password-file = "bridge-key.password"

            # The local chain. The node signs what %3$s report, so list only endpoints that you trust.
            [chain]
            %4$s
            # The address at which the other validators of all these chains reach this node.
            [net]
            endpoint = "%5$s"
            listen-host = "%6$s"
            port = %7$d

            # The node releases due payouts, for at most this many native tokens in 24 hours.
            [routine]
            release-budget = %9$s

            [api]
            port = %8$d
            """,
            local.id().value(),
            TomlText.quoted(data.toString()),
            urlsKey,
            local.nodeKeys().chain() + rpcs.toToml(urlsKey) + ca,
            endpoint,
            listenHost,
            endpoint.port(),
            apiPort,
            Families.of(local).releaseBudget().toPlainString())
        + (remotes.isEmpty() ? "" : chainFilesOf(local, remotes))
        + remotes.stream().map(NodeFolder::remoteOf).collect(Collectors.joining());
  }

  /**
   * Returns the text of the configuration for a node that runs beside a ledger.
   *
   * @param remotes the remote chains' sections, as {@link #remoteOf} writes them
   */
  public static String configOf(
      RsmId id,
      URI ledger,
      String remotes,
      Protection protection,
      Endpoint endpoint,
      String listenHost,
      int apiPort) {
    return String.format(
            Locale.ROOT,
            """
            # A bridge node beside chain %1$d, written by `mallard ledger init`.
            # `mallard run --example-config` lists all other keys with their meanings and defaults.
            data-folder = "data"

            [identity]
            keystore = "bridge-key.json"
            password-file = "bridge-key.password"

            [chain]
            id = %1$d
            ledger = "%2$s"
            poll-millis = 100

            [net]
            endpoint = "%3$s"
            listen-host = "%4$s"
            port = %5$d
            protection = "%6$s"

            [api]
            port = %7$d

            # A ledger's bundles may be large.
            [delivery]
            retention-bundles = 64
            """,
            id.value(),
            ledger,
            endpoint,
            listenHost,
            endpoint.port(),
            protection.configName(),
            apiPort)
        + remotes;
  }

  /** Returns the {@code [[remote]]} section for a chain without contracts. */
  public static String remoteOf(RsmId id, List<Endpoint> contacts) {
    return String.format(
        Locale.ROOT,
        """

        # A chain without contracts that is connected to this one, and some of its bridge nodes.
        [[remote]]
        id = %d
        inbox = "none"
        contacts = [%s]
        """,
        id.value(),
        contacts.stream().map(contact -> "\"" + contact + "\"").collect(Collectors.joining(", ")));
  }

  private static String chainFilesOf(ChainDescriptor local, List<ChainDescriptor> remotes) {
    return Stream.concat(Stream.of(local), remotes.stream())
        .map(chain -> '"' + nameOf(chain) + '"')
        .collect(Collectors.joining(", ", "chain-files = [", "]\n"));
  }

  /** Returns the name of the folder's copy of a chain file. */
  public static String nameOf(ChainDescriptor chain) {
    return nameOf(chain.id());
  }

  static String nameOf(RsmId chain) {
    return "chain-" + chain + ".toml";
  }

  /**
   * Copies a chain file into the folder unless it exists there, so that the node can serve its
   * details to dapps.
   */
  public void writeChain(ChainDescriptor chain) throws IOException {
    Path copy = folder.resolve(nameOf(chain));
    if (Files.notExists(copy)) {
      chain.write(copy);
    }
  }

  /**
   * Copies a chain file into the folder unless it exists there. The copy has the source's exact
   * text, and thus its fingerprint, unless the source is a pipe, has changed, or holds a private
   * RPC URL.
   */
  public void copyChain(ChainDescriptor chain, Path source) throws IOException {
    Path copy = folder.resolve(nameOf(chain));
    if (!Files.exists(copy)) {
      // A repeated run keeps an existing copy, so the first write must have the final text.
      String text = textToCopy(chain, source);
      PrivateRpcFile.beside(copy).update(chain.rpc(), chain.publicRpc());
      AtomicFile.write(copy, text);
    }
  }

  private String textToCopy(ChainDescriptor chain, Path source) throws IOException {
    if (!Files.isRegularFile(source)) {
      return chain.toToml();
    }
    Path draft = Files.createTempFile(Files.createDirectories(folder), ".copy-", "");
    try {
      ChainDescriptor read = Families.read(Files.write(draft, Files.readAllBytes(source)));
      if (read.rpc().equals(read.publicRpc()) && publicText(read).equals(publicText(chain))) {
        return TextFile.read(draft);
      }
      return chain.toToml();
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /**
   * Returns the folder's copy of a chain file, if it exists and its public content differs. Token
   * routes and gas pools that only the copy lists are no difference: see {@link #keptListings}.
   */
  public Optional<Path> differingCopy(ChainDescriptor chain) throws IOException {
    Path copy = folder.resolve(nameOf(chain));
    if (Files.notExists(copy)) {
      return Optional.empty();
    }
    ChainDescriptor own = Families.read(copy);
    return unlistedText(own).equals(unlistedText(chain))
            && own.applications().includes(chain.applications())
        ? Optional.empty()
        : Optional.of(copy);
  }

  /**
   * Returns a warning for each token route and gas pool that the folder's copy of a chain file
   * lists, but the given file does not.
   */
  public List<String> keptListings(ChainDescriptor given) throws IOException {
    return keptListings(folder.resolve(nameOf(given)), given);
  }

  /**
   * Returns a warning for each route and gas pool that a node's file of the chain lists, but the
   * given file does not. Either the operator has added it, or the publisher has withdrawn it.
   */
  public static List<String> keptListings(Path copy, ChainDescriptor given) throws IOException {
    if (Files.notExists(copy)) {
      return List.of();
    }
    ChainDescriptor own = Families.read(copy);
    if (!own.id().equals(given.id())) {
      return List.of();
    }
    return Stream.concat(
            own.applications().routes().stream()
                .filter(route -> !given.applications().routes().contains(route))
                .map(route -> describeKept(copy, own.id(), "route", route)),
            own.applications().gasPools().stream()
                .filter(pool -> !given.applications().gasPools().contains(pool))
                .map(pool -> describeKept(copy, own.id(), "gas-pool", pool)))
        .toList();
  }

  private static String describeKept(
      Path copy, RsmId chain, String command, BridgeAddress address) {
    return (copy + " still lists the " + command.replace('-', ' ') + " " + address.toHex())
        + ", which the given file does not. If it was withdrawn, run `mallard "
        + (command + " unlist " + address.toHex() + " --at " + chain + " --chain " + copy)
        + "`, and then `mallard reload`";
  }

  private static String unlistedText(ChainDescriptor chain) {
    return publicText(chain).replace(chain.applications().toToml(), "");
  }

  /**
   * Returns a chain file's text in a form for comparisons, which is the same with or without a
   * private RPC URL.
   */
  private static String publicText(ChainDescriptor chain) {
    return chain.withPrivateRpc(URI.create("http://private.invalid")).toToml();
  }

  /**
   * Saves a new private RPC URL beside an existing copy of a chain file with the same public
   * content.
   */
  public void updatePrivateRpc(ChainDescriptor chain) throws IOException {
    Path copy = folder.resolve(nameOf(chain));
    if (!chain.rpc().equals(chain.publicRpc()) && differingCopy(chain).isEmpty()) {
      PrivateRpcFile.beside(copy).write(chain.rpc());
    }
  }

  /**
   * Gives a chain's files the owner, group and permissions of another file, so that a node can read
   * what root has added. A private RPC URL stays hidden from other users.
   */
  public void shareWithOwnerOf(Path model, ChainDescriptor chain) throws IOException {
    Path copy = folder.resolve(nameOf(chain));
    for (Path file : List.of(copy, PrivateRpcFile.beside(copy).path())) {
      if (Files.exists(file)) {
        SecretFile.copyAccess(model, file);
        if (!file.equals(copy)) {
          SecretFile.hideFromOthers(file);
        }
      }
    }
  }

  /**
   * Saves a private RPC URL beside the folder's copy of a chain file with the same public content,
   * unless that copy already has a private RPC file.
   */
  public void addPrivateRpc(ChainDescriptor chain) throws IOException {
    if (Files.notExists(PrivateRpcFile.beside(folder.resolve(nameOf(chain))).path())) {
      updatePrivateRpc(chain);
    }
  }

  /** Returns the {@code [[remote]]} section for a chain with contracts. */
  public static String remoteOf(ChainDescriptor remote) {
    return """

    # A chain that is connected to this one. Any RPC of it will do: it is used only to look up that chain's bridge nodes.
    [[remote]]
    """
        + remote.nodeKeys().remote();
  }

  /** Returns whether the configuration file has a remote chain with this id and this Inbox. */
  public boolean hasRemote(ChainDescriptor remote) throws IOException {
    String inbox = Families.of(remote).traits().notation().address(remote.inbox());
    return TomlText.parse(TextFile.read(config()), new ArrayList<>())
        .map(toml -> toml.get("remote"))
        .stream()
        .flatMap(
            value -> value instanceof TomlArray array ? array.toList().stream() : Stream.of(value))
        .anyMatch(value ->
            value instanceof TomlTable table
                && Objects.equals(table.get("id"), remote.id().value())
                && inbox.equalsIgnoreCase(String.valueOf(table.get("inbox"))));
  }

  /** Writes the configuration file. Returns false and changes nothing if the file exists. */
  public boolean writeConfig(String toml) throws IOException {
    if (Files.exists(config())) {
      return false;
    }
    SecretFile.write(config(), toml); // Owner-only, because URLs in the file may hold passwords.
    return true;
  }
}
