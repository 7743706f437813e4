package dev.mallard.app.cli;

import dev.mallard.chain.Mistake;
import dev.mallard.config.ConfigReading;
import dev.mallard.config.NodeConfig;
import dev.mallard.store.FolderPrivacy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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

  @Mixin private JsonOption json = new JsonOption();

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
    ConfigReading reading = withFolderWarning(options.read(environment));
    Optional<NodeConfig> config = options.report(reading, spec.commandLine().getErr());
    List<CheckRow> rows = List.of();
    int code = ExitCode.CONFIG;
    if (config.isPresent()) {
      json.text().println("ok    configuration: " + options.file());
      rows = isLive ? new LiveCheck(config.get(), parts, System::currentTimeMillis).run() : rows;
      code = isLive ? show(rows, json.text()) : ExitCode.OK;
    }
    List<Mistake> errors =
        reading instanceof ConfigReading.Unsound unsound ? unsound.mistakes() : List.of();
    List<String> warnings =
        reading instanceof ConfigReading.Sound sound ? sound.warnings() : List.of();
    json.print(
        new JsonObject()
            .put("ok", code == ExitCode.OK)
            .put("config", options.file().toString())
            .put("errors", JsonOption.array(errors, CheckCommand::describe))
            .put("warnings", new JsonArray(warnings))
            .put("checks", JsonOption.array(rows, CheckCommand::describe)));
    return code;
  }

  private static ConfigReading withFolderWarning(ConfigReading reading) {
    if (!(reading instanceof ConfigReading.Sound(var config, var warnings))) {
      return reading;
    }
    Optional<String> folder = FolderPrivacy.warning(config.dataFolder());
    return new ConfigReading.Sound(
        config, Stream.concat(warnings.stream(), folder.stream()).toList());
  }

  private static JsonObject describe(Mistake error) {
    return new JsonObject()
        .put("key", error.key())
        .put("value", error.value())
        .put("remedy", error.remedy());
  }

  private static JsonObject describe(CheckRow row) {
    JsonObject check =
        new JsonObject()
            .put("name", row.part())
            .put("result", row.isWarning() ? "warning" : row.ok() ? "ok" : "failure")
            .put("detail", row.detail());
    return row.remedy().isEmpty() ? check : check.put("remedy", row.remedy());
  }

  private static int show(List<CheckRow> rows, PrintWriter out) {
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
