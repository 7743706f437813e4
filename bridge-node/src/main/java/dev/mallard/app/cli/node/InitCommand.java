package dev.mallard.app.cli.node;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.ListenOptions;
import dev.mallard.app.cli.RpcCaOption;
import dev.mallard.app.cli.RpcTokenOption;
import dev.mallard.app.cli.Terminal;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.family.Families;
import dev.mallard.family.Family;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.setup.NodeSetup;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.SignatureSchemes;
import dev.mallard.setup.LedgerFile;
import dev.mallard.setup.NodeFolder;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code mallard init} command, which creates a validator's bridge key and node configuration.
 */
@Command(
    name = "init",
    description = "Create a validator's key, its password and node.toml. Existing files are kept.")
public final class InitCommand extends BaseCommand {

  @Option(
      names = "--chain",
      paramLabel = "FILE",
      required = true,
      description = "The chain file of the node's own chain, written by `mallard deploy`.")
  private Path chain = Path.of("");

  @Option(
      names = "--remote",
      paramLabel = "FILE",
      required = true,
      description = "The file of a remote chain. Repeat for each remote chain.")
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
          "The RPC URL of your own node of the chain (default: the one in the chain's file,"
              + " which a third party runs).")
  private @Nullable URI rpc;

  @Mixin private RpcTokenOption token = new RpcTokenOption();
  @Mixin private ListenOptions listen = new ListenOptions();

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "The node's data folder (default: data, beside node.toml).")
  private @Nullable Path data;

  @Override
  public Integer call() throws IOException {
    ChainDescriptor local = Families.read(chain);
    Family family = Families.of(local);
    NodeSetup setup = family.nodeSetup();
    // Without --rpc, the token would go to the third party whose URL is in the chain's file.
    require(!token.isGiven() || rpc != null, "--rpc-token-file requires --rpc");
    require(
        !token.isGiven() || setup.takesRpcToken(),
        "--rpc-token-file: the nodes of chain "
            + local.id()
            + " take no API token; write any credentials into --rpc");
    URI ownRpc = rpc == null ? local.rpc() : token.applyTo(rpc);
    List<Path> withContracts = new ArrayList<>();
    StringBuilder ledgers = new StringBuilder();
    for (Path file : remotes) {
      LedgerFile.read(file)
          .ifPresentOrElse(
              ledger -> ledgers.append(NodeFolder.remoteOf(ledger.id(), ledger.contacts())),
              () -> withContracts.add(file));
    }
    List<ChainDescriptor> remoteChains = readRemoteChains(local, withContracts);
    Endpoint publicEndpoint = endpoint();
    NodeFolder node = listen.folder();
    BridgeKey key = node.makeKey(SignatureSchemes.fastest(), BridgeKeystore.WORK);
    // Commands that read the copy need the token too.
    node.writeChain(TokenUrl.token(ownRpc).isPresent() ? local.withPrivateRpc(ownRpc) : local);
    for (ChainDescriptor other : remoteChains) {
      node.writeChain(other);
    }
    boolean isNew =
        node.writeConfig(
            NodeFolder.configOf(
                    local.withRpc(ownRpc),
                    remoteChains,
                    data == null ? Path.of("data") : data.toAbsolutePath(),
                    publicEndpoint,
                    listen.host(),
                    listen.apiPort(),
                    RpcCaOption.file(command(), System.getenv()))
                + ledgers);
    println("The bridge key is " + key.address().toHex() + ". Back up its keystore and password.");
    String account = family.notation().account(key.address());
    if (!account.equals(key.address().toHex())) {
      println("Its account, which pays for the node's transactions, is " + account + ".");
    }
    println(
        isNew
            ? node.config()
                + " is written"
                + (rpc == null
                    ? "; set chain." + setup.urlsKey() + " to your own chain node."
                    : ".")
            : node.config() + " already exists and was not changed.");
    if (!isNew) {
      warnOfUnused("on an existing node.toml: set chain.rpc-ca-file there", "--rpc-ca-file");
      warnOfUnused(
          "on an existing node.toml: set chain." + setup.urlsKey() + " there", "--rpc-token-file");
      printMissingRemotes(node, remoteChains);
    }
    setup.nextSteps().forEach(this::println);
    return ExitCode.OK;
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

  /**
   * Prints the section to add for each remote chain that an existing {@code node.toml} lacks, such
   * as a chain connected after the file was written.
   */
  private void printMissingRemotes(NodeFolder node, List<ChainDescriptor> remoteChains)
      throws IOException {

    for (ChainDescriptor other : remoteChains) {
      if (!node.hasRemote(other)) {
        println("To serve chain " + other.id() + " too, add this to it:");
        URI url = other.rpc();
        URI shown = TokenUrl.token(url).isPresent() ? TokenUrl.with(url, "TOKEN") : url;
        println(NodeFolder.remoteOf(other.withRpc(shown)));
      }
    }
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
