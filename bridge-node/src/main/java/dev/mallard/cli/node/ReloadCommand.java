package dev.mallard.cli.node;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.node.reload.ReloadResult;
import dev.mallard.node.reload.ReloadSocket;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard reload}: has a running node adopt its changed configuration. */
@Command(
    name = "reload",
    description = {
      "Have the running node apply changed RPC URLs, certificates, API tokens, fee bounds and remote chains.",
      "Run it as the node's user or as root. The node applies the whole configuration or nothing."
    },
    footer = {
      "",
      "The node reads the file that it was started with, and keeps its own variables and flags.",
      "Here, --config and --set only locate its data folder.",
      "",
      "Exit codes: 0 applied, 1 refused or no node is running, 78 errors in the configuration."
    })
public final class ReloadCommand extends BaseCommand {
  @Mixin private ConfigOptions options = new ConfigOptions();

  @Override
  public Integer call() throws IOException {
    Optional<Path> folder = options.dataFolder();
    if (folder.isEmpty()) {
      err().println("The node was not asked to reload.");
      return ExitCode.CONFIG;
    }
    ReloadResult result =
        ReloadSocket.request(folder.get())
            .orElseThrow(() ->
                new IOException(
                    ("no node that can reload is running with the data folder " + folder.get())
                        + ": start it with `mallard run`. A change of data-folder needs a restart, as does any change for a node before 0.5.0"));
    return report(this, err(), result);
  }

  /** Prints a node's result, and returns the exit code. */
  static int report(CommandSupport command, PrintWriter err, ReloadResult result) {
    if (result.outcome() == ReloadResult.Outcome.APPLIED) {
      command.println("The node has reloaded its configuration.");
      result.lines().forEach(line -> command.println("  " + line));
      return ExitCode.OK;
    }
    err.println("The node keeps its previous configuration:");
    result.lines().forEach(line -> err.println("  " + line));
    return result.outcome() == ReloadResult.Outcome.INVALID ? ExitCode.CONFIG : ExitCode.FAILED;
  }
}
