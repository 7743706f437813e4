package dev.mallard.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A test folder that holds the example configuration and stubs of the files that it names,
 * sufficient to pass validation.
 */
public final class ConfigFolder {
  private static final String VALIDATORS =
      """
      rsm = 31338
      epoch = 1
      fault-model = "bft"

      [[validator]]
      key = "0x00000000000000000000000000000000000000c1"
      stake = "40"
      endpoint = "127.0.0.1:7101"
      tls-key = "0x00000000000000000000000000000000000000000000000000000000000000c1"
      """;

  private final Path folder;

  ConfigFolder(Path folder) throws IOException {
    this.folder = folder;
    write("bridge-key.json", "{}");
    write("bridge-key.password", "hunter2-hunter2");
    write("tls.p12", "");
    write("tls.password", "hunter2-hunter2");
    write("remote-validators.toml", VALIDATORS);
    write("api.token", "0123456789abcdef0123456789abcdef\n");
    write("node.toml", ConfigFile.example());
  }

  /**
   * Writes a configuration with the given REST API port into the folder, and returns the path of
   * its {@code node.toml}.
   */
  public static Path withApiPort(Path folder, int port) throws IOException {
    ConfigFolder files = new ConfigFolder(folder);
    String example = ConfigFile.example();
    return files.write(
        "node.toml", example.replaceFirst("(?ms)(^\\[api].*?^port = )\\d+", "$1" + port));
  }

  Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  /** Replaces the first line of {@code node.toml} that starts with {@code from}. */
  ConfigFolder with(String from, String line) throws IOException {
    Path file = folder.resolve("node.toml");
    String text = Files.readString(file);
    if (!text.contains("\n" + from)) {
      throw new IllegalArgumentException("the example has no line " + from);
    }
    int start = text.indexOf("\n" + from) + 1;
    int end = text.indexOf('\n', start);
    Files.writeString(file, text.substring(0, start) + line + text.substring(end));
    return this;
  }

  ConfigResult read() {
    return read(Map.of(), Map.of());
  }

  ConfigResult read(Map<String, String> environment, Map<String, String> flags) {
    return ConfigFile.read(folder.resolve("node.toml"), environment, flags);
  }

  static NodeConfig validConfig(ConfigResult reading) {
    return switch (reading) {
      case ConfigResult.Valid valid -> valid.config();
      case ConfigResult.Invalid invalid -> throw new AssertionError(invalid.errors());
    };
  }

  /** Returns the error messages in the result, or an empty list if the configuration is valid. */
  static List<String> errors(ConfigResult reading) {
    return switch (reading) {
      case ConfigResult.Valid valid -> List.of();
      case ConfigResult.Invalid invalid ->
          invalid.errors().stream().map(Object::toString).collect(Collectors.toList());
    };
  }
}
