package dev.mallard.app.cli.node;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.ListenOptions;
import dev.mallard.app.cli.RpcCaOption;
import dev.mallard.app.cli.Terminal;
import dev.mallard.chain.TextFile;
import dev.mallard.evm.chainfile.ChainFile;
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
import java.util.Locale;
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
          "The JSON-RPC URL of your own node of the chain (default: the one in the chain's file,"
              + " which a third party runs).")
  private @Nullable URI rpc;

  @Mixin private ListenOptions listen = new ListenOptions();

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "The node's data folder (default: data, beside node.toml).")
  private @Nullable Path data;

  @Override
  public Integer call() throws IOException {
    ChainFile local = ChainFile.read(chain);
    List<Path> withContracts = new ArrayList<>();
    StringBuilder ledgers = new StringBuilder();
    for (Path file : remotes) {
      LedgerFile.read(file)
          .ifPresentOrElse(
              ledger -> ledgers.append(NodeFolder.remoteOf(ledger.id(), ledger.contacts())),
              () -> withContracts.add(file));
    }
    List<ChainFile> remoteChains = readRemoteChains(local, withContracts);
    Endpoint publicEndpoint = endpoint();
    NodeFolder node = listen.folder();
    BridgeKey key = node.makeKey(SignatureSchemes.fastest(), BridgeKeystore.WORK);
    node.writeChain(local);
    for (ChainFile other : remoteChains) {
      node.writeChain(other);
    }
    boolean isNew =
        node.writeConfig(
            NodeFolder.configOf(
                    rpc == null ? local : local.withRpc(rpc),
                    remoteChains,
                    data == null ? Path.of("data") : data.toAbsolutePath(),
                    publicEndpoint,
                    listen.host(),
                    listen.apiPort(),
                    RpcCaOption.file(command(), System.getenv()))
                + ledgers);
    println("The bridge key is " + key.address().toHex() + ". Back up its keystore and password.");
    println(
        isNew
            ? node.config()
                + " is written"
                + (rpc == null ? "; set chain.rpc-urls to your own chain node." : ".")
            : node.config() + " already exists and was not changed.");
    if (!isNew) {
      warnOfUnused("on an existing node.toml: set chain.rpc-ca-file there", "--rpc-ca-file");
      printMissingRemotes(node, remoteChains);
    }
    println("Next: mallard validator join --bond AMOUNT --key OWNER.json");
    println(
        "      (without --bond where the chain's own stake counts; on Sonic and QBFT chains with"
            + " --authorization)");
    return ExitCode.OK;
  }

  private static List<ChainFile> readRemoteChains(ChainFile local, List<Path> remotes)
      throws IOException {
    Set<RsmId> ids = new HashSet<>(Set.of(local.id()));
    List<ChainFile> remoteChains = new ArrayList<>();
    for (Path file : remotes) {
      ChainFile other = ChainFile.read(file);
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
  private void printMissingRemotes(NodeFolder node, List<ChainFile> remoteChains)
      throws IOException {
    String written = TextFile.read(node.config()).toLowerCase(Locale.ROOT);
    for (ChainFile other : remoteChains) {
      if (!written.contains(other.inbox().toHex())) {
        println("To serve chain " + other.id() + " too, add this to it:");
        println(NodeFolder.remoteOf(other));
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
