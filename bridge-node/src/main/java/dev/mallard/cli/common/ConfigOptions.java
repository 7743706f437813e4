package dev.mallard.cli.common;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.http.ServerTrust;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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

  /**
   * Reads the configuration without printing its warnings, and without applying its HTTP settings
   * to the process. If it is invalid, prints all errors and returns empty.
   */
  public Optional<NodeConfig> loadQuietly() {
    ConfigResult reading = read();
    return reading instanceof ConfigResult.Valid valid
        ? Optional.of(valid.config())
        : report(reading);
  }

  /**
   * Returns the node's data folder, even if other settings are invalid. If the folder cannot be
   * determined, prints all configuration errors and returns empty.
   */
  public Optional<Path> dataFolder() {
    return ConfigFile.dataFolder(file, System.getenv(), flags)
        .or(() -> loadQuietly().map(NodeConfig::dataFolder));
  }

  /**
   * Validates a text that is about to replace the configuration file. It does not read the chain
   * files that the text names.
   */
  public ConfigResult readDraft(String text) {
    return ConfigFile.readDraft(file, text, System.getenv(), flags);
  }

  /**
   * Makes the process use a configuration's certificate authorities and {@code [http]} table in
   * place of earlier ones. The command's flags still take precedence.
   */
  public void replaceHttpSettings(NodeConfig config) throws IOException {
    HttpOptions.replace(command(), config.chain().rpcCa(), config.http());
  }

  /** Reads and validates the configuration, including the chain files that it names. */
  public ConfigResult read() {
    return read(file, flags);
  }

  /**
   * Reads and validates the given configuration file, including the chain files that it names. It
   * is for a command that locates the file itself.
   */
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

  /**
   * Prints a configuration's warnings or errors. If it is valid, applies its certificate
   * authorities and {@code [http]} table to the process, and returns it. It is for a command that
   * locates the file itself.
   */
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
        describe(file, invalid).forEach(command.err()::println);
        yield Optional.empty();
      }
    };
  }

  /** Returns the lines that report a file's errors. */
  public static List<String> describe(Path file, ConfigResult.Invalid invalid) {
    List<String> lines = new ArrayList<>();
    lines.add(file + ": " + Plural.of(invalid.errors().size(), "error"));
    for (Mistake error : invalid.errors()) {
      lines.add("  " + error.key() + " = " + error.value());
      lines.add("    -> " + error.remedy());
    }
    return lines;
  }
}
