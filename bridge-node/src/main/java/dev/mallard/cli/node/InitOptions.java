package dev.mallard.cli.node;

import dev.mallard.chain.http.TokenUrl;
import dev.mallard.chain.internal.QuorumSetting;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.HttpOptions;
import dev.mallard.cli.common.ListenOptions;
import dev.mallard.cli.common.RpcTokenOption;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.setup.ConfigUpdate;
import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.cli.setup.OwnRpcs;
import dev.mallard.config.input.Urls;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options from which {@code init} and {@code validator setup} generate a node's files. */
public final class InitOptions extends CommandSupport {
  @Option(
      names = "--chain",
      paramLabel = "FILE",
      required = true,
      converter = ChainSource.class,
      description =
          "The chain file of the node's own chain, written by `mallard deploy`." + ChainSource.HELP)
  private Path chain = Path.of("");

  @Option(
      names = "--remote",
      paramLabel = "FILE",
      required = true,
      converter = ChainSource.class,
      description = "The file of a remote chain. Repeat for each remote chain." + ChainSource.HELP)
  private List<Path> remotes = List.of();

  @Option(
      names = "--endpoint",
      paramLabel = "HOST:PORT",
      description =
          "The address at which the other validators of all these chains reach this node (default:"
              + " prompt).")
  private @Nullable String endpoint;

  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      description =
          "The RPC URL of your own node of the chain, required for a new node.toml. The validator signs what it"
              + " reports. Repeat it for a quorum of independent endpoints; --rpc-token-file is for the first.")
  private List<URI> rpcs = List.of();

  @Option(
      names = "--rpc-quorum",
      paramLabel = "N",
      description =
          "How many of the --rpc endpoints must agree (default: a majority; required with two endpoints).")
  private @Nullable Integer quorum;

  @Option(
      names = "--remote-rpc",
      paramLabel = "CHAIN=URL",
      description =
          "The RPC URL of a remote chain, given by id or name (default: the one in that chain's file). Repeatable.")
  private List<String> remoteRpcs = List.of();

  @Mixin private RpcTokenOption token = new RpcTokenOption();
  @Mixin private ListenOptions listen = new ListenOptions();

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "The node's data folder (default: data, beside node.toml).")
  private @Nullable Path data;

  /**
   * The files of a node, before they are written.
   *
   * @param remotes the remote chains that have contracts
   * @param config the text of a new {@code node.toml}
   * @param sources the given chain files, in the order of {@link #chains}
   */
  public record NodeFiles(
      NodeFolder folder,
      ChainDescriptor local,
      List<ChainDescriptor> remotes,
      String config,
      List<Path> sources) {
    /** Copies each chain file that the folder lacks. */
    public void copyChains() throws IOException {
      for (int i = 0; i < sources.size(); i++) {
        folder.copyChain(chains().get(i), sources.get(i));
      }
    }

    /** Returns the local chain, followed by the remote chains. */
    public List<ChainDescriptor> chains() {
      return Stream.concat(Stream.of(local), remotes.stream()).toList();
    }

    /** Fails if the folder's copy of a chain file differs from the given file. */
    public void requireSameChains() throws IOException {
      for (ChainDescriptor chain : chains()) {
        Optional<Path> copy = folder.differingCopy(chain);
        if (copy.isPresent()) {
          throw new IOException(
              (copy.get() + " differs from the given file of chain " + chain.id())
                  + ": if the given file is right, delete the copy and repeat the command");
        }
      }
    }

    /**
     * Describes each token route or gas pool that the node folder's copy of a chain file lists, and
     * the given file does not.
     */
    public List<String> keptListings() throws IOException {
      List<String> kept = new ArrayList<>();
      for (ChainDescriptor chain : chains()) {
        kept.addAll(folder.keptListings(chain));
      }
      return kept;
    }
  }

  /** Validates the options, reads the chain files and generates the configuration. */
  public NodeFiles read() throws IOException {
    ChainDescriptor local = Families.read(chain);
    Family family = Families.of(local);

    require(!token.isGiven() || !rpcs.isEmpty(), "--rpc-token-file requires --rpc");
    require(
        !token.isGiven() || family.traits().texts().ownOptions().contains("--rpc-token-file"),
        "--rpc-token-file: the nodes of chain "
            + local.id()
            + " take no API token; write any credentials into --rpc");
    OwnRpcs own = ownRpcs(local);
    List<Path> withContracts = new ArrayList<>();
    StringBuilder ledgers = new StringBuilder();
    for (Path file : remotes) {
      LedgerFile.read(file)
          .ifPresentOrElse(
              ledger -> ledgers.append(NodeFolder.remoteOf(ledger.id(), ledger.contacts())),
              () -> withContracts.add(file));
    }
    List<ChainDescriptor> remoteChains = readRemoteChains(local, withContracts);
    Map<RsmId, URI> urls = remoteUrls(remoteChains);
    remoteChains.replaceAll(other ->
        Optional.ofNullable(urls.get(other.id())).map(other::withPrivateRpc).orElse(other));
    String config =
        NodeFolder.configOf(
            local,
            own,
            remoteChains,
            data == null ? Path.of("data") : data.toAbsolutePath(),
            endpoint(),
            listen.host(),
            listen.apiPort(),
            HttpOptions.caFile(command(), System.getenv()));
    // If the node's own RPC URL has an API token, store it with the folder's copy of the chain
    // file, because commands that read that copy need the token too.
    ChainDescriptor copy =
        own.urls().stream()
            .findFirst()
            .filter(url -> TokenUrl.token(url).isPresent())
            .map(local::withPrivateRpc)
            .orElse(local);
    List<Path> sources = Stream.concat(Stream.of(chain), withContracts.stream()).toList();
    String http = HttpOptions.httpTable(command(), System.getenv());
    return new NodeFiles(listen.folder(), copy, remoteChains, config + ledgers + http, sources);
  }

  /**
   * Returns the endpoints of {@code --rpc}. The option may be omitted only if the configuration
   * file exists already.
   */
  private OwnRpcs ownRpcs(ChainDescriptor local) throws IOException {
    if (rpcs.isEmpty()) {
      require(
          Files.exists(listen.folder().config()),
          ("give --rpc URL, your own node of " + local.label())
              + ": the validator signs what that endpoint reports, and is slashed for a false message");
      require(quorum == null, "--rpc-quorum requires --rpc");
      return new OwnRpcs(List.of(), OptionalInt.empty());
    }
    int count = rpcs.size();
    require(
        count <= QuorumSetting.URLS_MAX, "give --rpc at most " + QuorumSetting.URLS_MAX + " times");
    require(Set.copyOf(rpcs).size() == count, "--rpc names the same endpoint twice");
    require(
        quorum != null || count != 2,
        "two --rpc endpoints have no majority, so choose: with --rpc-quorum 2 the node stops signing while either"
            + " is down, and with --rpc-quorum 1 either can get it slashed. Or give a third endpoint");
    int agreeing = quorum == null ? count / 2 + 1 : quorum;
    require(
        agreeing >= 1 && agreeing <= count,
        "--rpc-quorum "
            + agreeing
            + " is not between 1 and "
            + count
            + ", the number of --rpc endpoints");
    List<URI> urls = new ArrayList<>(rpcs);
    // Add the API token only to the first endpoint. The others have other operators, who must not
    // see it.
    urls.set(0, token.applyTo(urls.getFirst()));
    return new OwnRpcs(
        urls, count == 1 && quorum == null ? OptionalInt.empty() : OptionalInt.of(agreeing));
  }

  /**
   * Applies the given options to the existing {@code node.toml}, in memory. Omitted options change
   * nothing.
   */
  public ConfigUpdate update(NodeFiles files) throws IOException {
    ConfigUpdate update = new ConfigUpdate(files.folder().config(), files.config());
    update.requireRemotes();
    update.adoptEndpoint();
    if (data != null) {
      update.adoptDataFolder();
    }
    adoptConnection(update, files);
    adopt(update, "--listen-host", "net", "listen-host");
    adopt(update, "--api-port", "api", "port");
    for (RsmId remote : remoteUrls(files.remotes()).keySet()) {
      update.adoptRemoteRpc(remote);
    }
    return update;
  }

  /**
   * Fails if the RPC or HTTP settings in an existing {@code node.toml} differ from those that the
   * options give.
   */
  void requireSameConnection(NodeFiles files) throws IOException {
    ConfigUpdate update = new ConfigUpdate(files.folder().config(), files.config());
    adoptConnection(update, files);
    if (!update.changes().isEmpty()) {
      throw new IOException(
          (files.folder().config() + " exists, and init does not change it, so it lacks ")
              + String.join(", ", update.changes())
              + ": edit the file, or give these options to `mallard validator setup`");
    }
  }

  private void adoptConnection(ConfigUpdate update, NodeFiles files) throws IOException {
    adopt(update, "--rpc", "chain", Families.of(files.local()).traits().texts().urlsKey());
    if (quorum == null && rpcs.size() > 1) {
      update.raise("--rpc", "chain", "rpc-quorum");
    }
    adopt(update, "--rpc-quorum", "chain", "rpc-quorum");
    adopt(update, "--rpc-ca-file", "chain", "rpc-ca-file");
    for (String key : List.of("proxy", "headers-file")) {
      if (isGiven("--" + key)) {
        update.adoptOptional("--" + key, "http", key);
      }
    }
  }

  private void adopt(ConfigUpdate update, String option, String section, String key)
      throws IOException {
    if (isGiven(option)) {
      update.adopt(option, section, key);
    }
  }

  private Map<RsmId, URI> remoteUrls(List<ChainDescriptor> chains) {
    Map<RsmId, URI> urls = new LinkedHashMap<>();
    for (String given : remoteRpcs) {
      String[] parts = given.split("=", 2);
      // A URL without CHAIN= may itself contain "=" and a secret. Reject it here, before an error
      // would quote its first part as a chain's name.
      require(
          parts.length == 2 && !parts[0].contains("://"),
          "--remote-rpc: write CHAIN=URL, with the id or name of one --remote chain");
      RsmId id = remoteId(parts[0], chains);
      require(!urls.containsKey(id), "--remote-rpc names chain " + id + " twice");
      try {
        urls.put(id, Urls.parse(parts[1], Urls.HTTP));
      } catch (IllegalArgumentException invalid) {
        throw usageError("--remote-rpc of chain " + id + ": " + invalid.getMessage());
      }
    }
    return urls;
  }

  private RsmId remoteId(String name, List<ChainDescriptor> chains) {
    try {
      long id = ChainName.resolve(name, chains);
      return chains.stream()
          .map(ChainDescriptor::id)
          .filter(known -> known.value() == id)
          .findFirst()
          .orElseThrow(() -> usageError("--remote-rpc: chain " + id + " is not a --remote chain"));
    } catch (IllegalArgumentException unknown) {
      throw usageError("--remote-rpc: " + unknown.getMessage());
    }
  }

  private static List<ChainDescriptor> readRemoteChains(ChainDescriptor local, List<Path> remotes)
      throws IOException {
    Set<RsmId> ids = new HashSet<>(Set.of(local.id()));
    List<ChainDescriptor> remoteChains = new ArrayList<>();
    for (Path file : remotes) {
      ChainDescriptor other = Families.read(file);
      if (!ids.add(other.id())) {
        throw new IOException(
            file + " also describes chain " + other.id() + ": name each chain once");
      }
      remoteChains.add(other);
    }
    return remoteChains;
  }

  private Endpoint endpoint() {
    String text = endpoint;
    if (text == null) {
      text =
          Terminal.ofProcess()
              .ask("Address at which peers reach this node (host:port): ")
              .orElse("");
    }
    return listen.endpoint(text);
  }
}
