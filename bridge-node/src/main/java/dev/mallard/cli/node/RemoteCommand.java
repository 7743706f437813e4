package dev.mallard.cli.node;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.setup.CopiedChainFile;
import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.cli.setup.RemoteTables;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.SecretFile;
import dev.mallard.config.input.Urls;
import dev.mallard.node.reload.ReloadResult;
import dev.mallard.node.reload.ReloadSocket;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code mallard remote} commands, which change the chains that a node serves. */
@Command(
    name = "remote",
    description = "Add a remote chain to a node, or remove one. A running node applies it at once.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {RemoteCommand.Add.class, RemoteCommand.Remove.class})
public final class RemoteCommand extends CommandGroup {

  /** Edits the configuration file, and then has a running node reload it. */
  abstract static class Edit extends BaseCommand {
    @Mixin private ConfigOptions options = new ConfigOptions();

    /**
     * Changes the configuration's {@code [[remote]]} tables, and returns a sentence that describes
     * the change.
     */
    abstract String edit(NodeConfig config, RemoteTables tables) throws IOException;

    /**
     * Runs once the change is in effect: the file is saved, and a running node, if there is one,
     * has reloaded it.
     */
    void onApplied() {}

    @Override
    public final Integer call() throws IOException {
      Optional<NodeConfig> config = options.loadQuietly();
      if (config.isEmpty()) {
        return ExitCode.CONFIG;
      }
      RemoteTables tables = new RemoteTables(options.file());
      String summary = edit(config.get(), tables);
      if (options.report(options.readDraft(tables.text())).isEmpty()) {
        err()
            .println(
                "These errors would follow from the change, so "
                    + options.file()
                    + " is unchanged.");
        return ExitCode.CONFIG;
      }
      tables.save();
      println(summary);
      Optional<ReloadResult> result = ReloadSocket.request(config.get().dataFolder());
      if (result.isEmpty()) {
        onApplied();
        return done("No node that can reload is running. The change applies at the next start.");
      }
      int exitCode = ReloadCommand.report(this, err(), result.get());
      if (exitCode != ExitCode.OK) {
        err().println(options.file() + " keeps the change, for the next reload or start.");
      } else {
        onApplied();
      }
      return exitCode;
    }

    final Path folder() {
      return Objects.requireNonNull(file().toAbsolutePath().getParent());
    }

    final Path file() {
      return options.file();
    }
  }

  @Command(name = "add", description = "Add a chain to node.toml, from its chain file.")
  static final class Add extends Edit {
    @Parameters(
        paramLabel = "FILE",
        converter = ChainSource.class,
        description = "The file of the remote chain." + ChainSource.HELP)
    private Path source = Path.of("");

    @Option(
        names = "--rpc",
        paramLabel = "URL",
        converter = Converters.Url.class,
        description = "The RPC URL of that chain (default: the one in its file).")
    private @Nullable URI rpc;

    @Override
    String edit(NodeConfig config, RemoteTables tables) throws IOException {
      Optional<LedgerFile> ledger = LedgerFile.read(source);
      if (ledger.isPresent()) {
        RsmId id = ledger.get().id();
        warnOfUnused("for a ledger", "--rpc");
        return add(
            config, tables, id, id.asAddress(), NodeFolder.remoteOf(id, ledger.get().contacts()));
      }
      ChainDescriptor given = Families.read(source);
      ChainDescriptor chain = rpc == null ? given : given.withPrivateRpc(rpc);
      String summary = add(config, tables, chain.id(), chain.inbox(), NodeFolder.remoteOf(chain));
      if (!chain.rpc().equals(Urls.withoutSecrets(chain.rpc()))) {
        SecretFile.hideFromOthers(file());
      }
      if (config.api().chainFiles().isEmpty()) {
        warn("api.chain-files is not set, so the web UI and quotes do not know this chain");
      } else if (ChainDescriptor.find(ConfiguredChains.valid(config), chain.id()).isEmpty()) {
        tables.addChainFile(copy(chain));
      } else {
        for (Path configured : config.api().chainFiles()) {
          NodeFolder.keptListings(configured, chain).forEach(this::warn);
        }
      }
      return summary;
    }

    private String add(
        NodeConfig config, RemoteTables tables, RsmId id, BridgeAddress inbox, String table)
        throws IOException {
      require(!id.equals(config.chain().id()), source + " describes the node's own chain, " + id);
      BridgeAddress configured = config.remoteInboxes().get(id);
      if (configured == null) {
        tables.add(table);
        return "Added chain " + id + " to " + file() + ".";
      }
      if (!configured.equals(inbox)) {
        throw new IOException(
            (file() + " has another deployment of chain " + id + " than " + source)
                + (": check the file, or first run `mallard remote remove " + id + "`"));
      }
      warnOfUnused("on a chain that is configured already: set remote.rpc-urls", "--rpc");
      return file() + " has chain " + id + " already.";
    }

    private String copy(ChainDescriptor chain) throws IOException {
      NodeFolder folder = new NodeFolder(folder(), new SecureRandom());
      Optional<Path> other = folder.differingCopy(chain);
      if (other.isPresent()) {
        throw new IOException(
            other.get() + " differs from " + source + ": move it away, or add that file");
      }
      folder.keptListings(chain).forEach(this::warn);
      CopiedChainFile copy = new CopiedChainFile(folder(), chain.id());
      List<Path> missing = copy.missing();
      folder.copyChain(chain, source);
      folder.updatePrivateRpc(chain);
      folder.shareWithOwnerOf(file(), chain);
      copy.remember(missing, file());
      return NodeFolder.nameOf(chain);
    }
  }

  @Command(
      name = "remove",
      description = {
        "Remove a chain from node.toml. Its records stay in the data folder.",
        "Messages from and to that chain wait once too few validators serve it."
      })
  static final class Remove extends Edit {
    @Parameters(paramLabel = "CHAIN", description = "The remote chain's id or name.")
    private String chain = "";

    private @Nullable CopiedChainFile copy;

    @Override
    void onApplied() {
      try {
        Objects.requireNonNull(copy)
            .deleteIfUnused()
            .forEach(path -> println("Deleted " + path + "."));
      } catch (IOException kept) {
        warn("the copy of the chain's file cannot be deleted: " + kept.getMessage());
      }
    }

    @Override
    String edit(NodeConfig config, RemoteTables tables) throws IOException {
      RsmId id;
      try {
        id = new RsmId(ChainName.resolve(chain, ConfiguredChains.valid(config)));
      } catch (IllegalArgumentException unknown) {
        throw usageError("CHAIN " + unknown.getMessage());
      }
      require(!id.equals(config.chain().id()), "chain " + id + " is the node's own chain");
      copy = new CopiedChainFile(folder(), id);
      if (!config.remoteInboxes().containsKey(id)) {
        return file() + " has no chain " + id + ".";
      }
      require(
          config.remotes().size() > 1,
          "chain " + id + " is the only remote chain: add another first, or stop the node");
      tables.remove(id);
      // If only one chain file would remain, remove that too, because api.chain-files must not list
      // just the node's own chain.
      boolean isLastFile =
          config.api().chainFiles().size() == 2
              && ChainDescriptor.find(ConfiguredChains.valid(config), id).isPresent();
      for (Path path : config.api().chainFiles()) {
        if (isLastFile || Families.read(path).id().equals(id)) {
          tables.removeChainFile(path);
        }
      }
      return "Removed chain " + id + " from " + file() + ".";
    }
  }
}
