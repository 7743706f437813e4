package dev.mallard.cli.check;

import dev.mallard.chain.Mistake;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.picsou.internal.journal.FolderPrivacy;
import dev.mallard.text.Report;
import dev.mallard.text.Report.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code mallard check} command, which reports all errors in a configuration before a node runs
 * with it.
 */
@Command(
    name = "check",
    description = "Validate a node's configuration and report all errors at once.",
    footer = {
      "",
      "Without --live, only files are checked. With it, each line shows a check, its result and,",
      "for a failure, the remedy. Nothing is sent or written.",
      "",
      "Exit codes: 0 no check failed, 1 a --live check failed, 2 invalid arguments,",
      "78 errors in the configuration."
    })
public final class CheckCommand extends BaseCommand {
  private final NodeDependencies dependencies;

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(
      names = "--live",
      description =
          "Also test the chains, contracts, keys, peers and price feeds, and compare the contracts"
              + " with those of the remote chains.")
  private boolean isLive;

  @Mixin private JsonOption json = new JsonOption();

  /**
   * Creates the command.
   *
   * @param dependencies opens the node components that {@code --live} tests
   */
  public CheckCommand(NodeDependencies dependencies) {
    this.dependencies = dependencies;
  }

  record Document(
      boolean ok,
      String config,
      List<Mistake> errors,
      List<String> warnings,
      List<Finding> checks) {}

  @Override
  public Integer call() throws InterruptedException {
    ConfigResult reading = withFolderWarning(options.read());
    Optional<NodeConfig> config = options.report(reading);
    List<Finding> rows = List.of();
    Verdict verdict = Verdict.MISCONFIGURED;
    if (config.isPresent()) {
      json.printText("ok    configuration: " + options.file());
      rows = isLive ? new LiveCheck(config.get(), dependencies, openChains()).run() : rows;
      verdict = rows.stream().anyMatch(Finding::fails) ? Verdict.FAILED : Verdict.OK;
    }
    List<Mistake> errors =
        reading instanceof ConfigResult.Invalid invalid ? invalid.errors() : List.of();
    List<String> warnings =
        reading instanceof ConfigResult.Valid valid ? valid.warnings() : List.of();
    Document document =
        new Document(verdict == Verdict.OK, options.file().toString(), errors, warnings, rows);
    List<String> lines = isLive && config.isPresent() ? describe(rows) : List.of();
    return json.render(new Report(lines, document, verdict));
  }

  /** Adds a warning if other users can read the node's data folder. */
  public static ConfigResult withFolderWarning(ConfigResult reading) {
    if (!(reading instanceof ConfigResult.Valid(var config, var warnings, var fixed))) {
      return reading;
    }
    Optional<String> folder = FolderPrivacy.warning(config.dataFolder());
    return new ConfigResult.Valid(
        config, Stream.concat(warnings.stream(), folder.stream()).toList(), fixed);
  }

  private static List<String> describe(List<Finding> rows) {
    List<String> lines = new ArrayList<>();
    rows.forEach(row -> lines.addAll(row.lines()));
    long failed = rows.stream().filter(Finding::fails).count();
    long warned = rows.stream().filter(row -> row.severity() == Severity.WARNING).count();
    if (failed > 0) {
      lines.add(failed + " of " + (rows.size() + 1) + " checks failed.");
    } else if (warned > 0) {
      lines.add("No check failed, but see the " + (warned == 1 ? "warning." : "warnings."));
    } else {
      lines.add("All checks passed.");
    }
    return lines;
  }
}
