package dev.mallard.app.cli;

import dev.mallard.config.NodeConfig;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code mallard check}: says everything that is wrong with a configuration before a node runs on
 * it.
 */
@Command(
    name = "check",
    description = "Validate a node's configuration and report all errors at once.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Without --live nothing but files is looked at. With it, each line tells what was tried, what",
      "came of it, and for a failure what to do; nothing is sent or written.",
      "",
      "Exit codes: 0 no check failed, 1 something that --live tried failed, 2 wrong arguments,",
      "78 errors in the configuration."
    })
public final class CheckCommand implements Callable<Integer> {
  private final NodeParts parts;
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(
      names = "--live",
      description =
          "Also tries chains, contracts, keys and peers, and compares the contracts with the remote chains'.")
  private boolean isLive;

  /**
   * @param parts opens what a live check tries
   * @param environment of the process
   */
  public CheckCommand(NodeParts parts, Map<String, String> environment) {
    this.parts = parts;
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    Optional<NodeConfig> config = options.read(environment, spec.commandLine().getErr());
    if (config.isEmpty()) {
      return ExitCode.CONFIG;
    }
    out.println("ok    configuration: " + options.file());
    int code = isLive ? live(config.get(), out) : ExitCode.OK;
    out.flush();
    return code;
  }

  private int live(NodeConfig config, PrintWriter out) throws InterruptedException {
    List<CheckRow> rows = new LiveCheck(config, parts, System::currentTimeMillis).run();
    for (CheckRow row : rows) {
      String mark = row.isWarning() ? "WARN  " : row.ok() ? "ok    " : "FAIL  ";
      out.println(mark + row.part() + ": " + row.detail());
      if (!row.ok() || row.isWarning()) {
        out.println("      -> " + row.remedy());
      }
    }
    long failed = rows.stream().filter(row -> !row.ok()).count();
    long warned = rows.stream().filter(CheckRow::isWarning).count();
    if (failed > 0) {
      out.println(failed + " of " + (rows.size() + 1) + " checks failed.");
    } else if (warned > 0) {
      out.println("No check failed, but see the " + (warned == 1 ? "warning." : "warnings."));
    } else {
      out.println("All is well.");
    }
    return failed == 0 ? ExitCode.OK : ExitCode.FAILED;
  }
}
