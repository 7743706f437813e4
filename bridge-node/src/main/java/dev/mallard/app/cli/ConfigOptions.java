package dev.mallard.app.cli;

import dev.mallard.bridge.family.ConfiguredChains;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.text.Plural;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that locate a node's configuration file and override its keys. */
public final class ConfigOptions extends CommandSupport {
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's configuration (default: ${DEFAULT-VALUE}).")
  private Path file = Path.of("node.toml");

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = {
        "Override a key of the file and the environment, for example --set net.port=7002."
            + " Repeatable.",
        "Lists are separated by commas."
      })
  private Map<String, String> flags = new LinkedHashMap<>();

  public Path file() {
    return file;
  }

  /** Reads the configuration. If it is invalid, prints all errors and returns empty. */
  public Optional<NodeConfig> load() {
    return report(read());
  }

  /** Reads and validates the configuration, including the chain files that it names. */
  public ConfigResult read() {
    return read(file, flags);
  }

  /** Like {@link #read()}, for a command that locates the file itself. */
  public static ConfigResult read(Path file, Map<String, String> flags) {
    ConfigResult reading = ConfigFile.read(file, System.getenv(), flags);
    List<Mistake> errors =
        reading instanceof ConfigResult.Valid valid
            ? ConfiguredChains.errors(valid.config())
            : List.of();
    return errors.isEmpty() ? reading : new ConfigResult.Invalid(errors);
  }

  /**
   * Prints a valid configuration's warnings, applies its certificate authorities and its {@code
   * [http]} table to the process, and returns it. For an invalid configuration, prints the errors
   * and returns empty.
   */
  public Optional<NodeConfig> report(ConfigResult reading) {
    return report(this, file, reading);
  }

  /** Like {@link #report(ConfigResult)}, for a command that locates the file itself. */
  public static Optional<NodeConfig> report(
      CommandSupport command, Path file, ConfigResult reading) {
    return switch (reading) {
      case ConfigResult.Valid valid -> {
        valid.warnings().forEach(command::warn);
        valid.config().chain().rpcCa().ifPresent(ServerTrust::addRpcCas);
        valid.config().http().apply();
        HttpOptions.applyFlags(command.command());
        yield Optional.of(valid.config());
      }
      case ConfigResult.Invalid invalid -> {
        print(command.err(), file, invalid.errors());
        yield Optional.empty();
      }
    };
  }

  private static void print(PrintWriter err, Path file, List<Mistake> errors) {
    String count = Plural.of(errors.size(), "error");
    err.println(file + ": " + count);
    for (Mistake error : errors) {
      err.println("  " + error.key() + " = " + error.value());
      err.println("    -> " + error.remedy());
    }
  }
}
