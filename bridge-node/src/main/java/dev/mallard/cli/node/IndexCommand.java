package dev.mallard.cli.node;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard index} commands. */
@Command(
    name = "index",
    description = "Maintain a node's message history.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = IndexCommand.Rebuild.class)
public final class IndexCommand extends CommandGroup {
  @Command(
      name = "rebuild",
      description = {
        "Delete a stopped node's message index, so that its next start reads the history again.",
        "The journal is not changed. Run it as the user who runs the node."
      })
  static final class Rebuild extends BaseCommand {
    @Mixin private ConfigOptions options = new ConfigOptions();

    @Option(
        names = "--yes",
        description = "Accept losing the history that the chain and the peers have pruned.")
    private boolean isConfirmed;

    @Override
    public Integer call() throws IOException {
      Optional<NodeConfig> loaded = options.load();
      if (loaded.isEmpty()) {
        return ExitCode.CONFIG;
      }
      require(
          isConfirmed,
          "history that the chain and the peers have pruned cannot be read again; add --yes to delete the index");
      NodeConfig config = loaded.get();
      BridgeStore.clearIndex(
          config.dataFolder(), new StreamId(config.chain().id(), config.remotes().getFirst().id()));
      return done(
          "Deleted the message index in " + config.dataFolder() + ". The journal is unchanged.",
          "Next: start the node. `mallard status` shows the progress of the rebuild.");
    }
  }
}
