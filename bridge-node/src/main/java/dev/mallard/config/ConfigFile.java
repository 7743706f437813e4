package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.TextFile;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.config.input.UserPaths;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads a node's configuration from a TOML file. Environment variables (such as {@code
 * MALLARD_NET_PORT} for {@code net.port}) override the file, and flags override both. Relative
 * paths in any of these layers resolve against the file's folder, and {@link UserPaths} expands a
 * leading {@code ~}.
 */
public final class ConfigFile {
  /** The maximum size of a configuration file, in bytes. */
  public static final int FILE_BYTES_MAX = TextFile.BYTES_MAX;

  private static final String EXAMPLE = "node.example.toml";

  private ConfigFile() {}

  /**
   * Reads the configuration, runs all checks that need no network, and collects every error.
   *
   * @param environment all environment variables of the process; unrelated ones are ignored
   * @param flags the values given with {@code --set KEY=VALUE}
   */
  public static ConfigResult read(
      Path file, Map<String, String> environment, Map<String, String> flags) {
    return read(file, Optional.empty(), environment, flags);
  }

  /**
   * Reads a text that is about to be written to {@code file}. Ignores {@code api.chain-files},
   * because those files are written with it.
   */
  public static ConfigResult readDraft(
      Path file, String text, Map<String, String> environment, Map<String, String> flags) {
    return read(file, Optional.of(text), environment, flags);
  }

  private static ConfigResult read(
      Path file,
      Optional<String> draft,
      Map<String, String> environment,
      Map<String, String> flags) {
    List<Mistake> errors = new ArrayList<>();
    Map<String, ConnectorProvider> families;
    try {
      families = families();
    } catch (IOException broken) {
      return new ConfigResult.Invalid(
          List.of(new Mistake("plugins", "*.jar", String.valueOf(broken.getMessage()))));
    }
    Map<String, ConfigKey.Echo> keys = ConfigKey.all(families.values());
    Function<String, ConfigKey.Echo> echo = key -> keys.getOrDefault(key, ConfigKey.Echo.NEVER);
    ConfigLayers layers = new ConfigLayers(keys.keySet(), errors);
    if (!draft.or(() -> text(file, errors)).map(layers::addFile).orElse(false)) {
      return new ConfigResult.Invalid(errors);
    }
    layers.addEnvironment(environment);
    layers.addFlags(flags);
    if (draft.isPresent()) {
      layers.settings().remove(ConfigKey.API_CHAIN_FILES);
    }
    Path base = Optional.ofNullable(file.toAbsolutePath().getParent()).orElseThrow();
    layers.addContactsOfValidatorsFiles(base);
    List<String> warnings = new ArrayList<>(layers.warnings());
    TomlFields fields = new TomlFields(layers.settings(), echo, "", base, errors, warnings);
    List<TomlFields> remotes =
        layers.remotes().stream()
            .map(settings -> new TomlFields(settings, echo, "", base, errors, warnings))
            .toList();
    Optional<NodeConfig> config =
        new ConfigReader(fields, remotes, errors).read(families, environment);
    if (!errors.isEmpty() || config.isEmpty()) {
      return new ConfigResult.Invalid(errors);
    }
    warnings.addAll(config.get().chain().familyConfig().warnings());
    return new ConfigResult.Valid(
        config.get(), warnings, new FixedSettings(layers.settings(), families.values()));
  }

  /** Returns a configuration's data folder, whatever errors its other settings have. */
  public static Optional<Path> dataFolder(
      Path file, Map<String, String> environment, Map<String, String> flags) {
    List<Mistake> errors = new ArrayList<>();
    ConfigLayers layers = new ConfigLayers(Set.of(ConfigKey.DATA_FOLDER), errors);
    if (!text(file, errors).map(layers::addFile).orElse(false)) {
      return Optional.empty();
    }
    layers.addEnvironment(environment);
    layers.addFlags(flags);
    Path base = Optional.ofNullable(file.toAbsolutePath().getParent()).orElseThrow();
    return new TomlFields(
            layers.settings(), _ -> ConfigKey.Echo.NEVER, "", base, errors, new ArrayList<>())
        .path(ConfigKey.DATA_FOLDER, "the node's data folder");
  }

  /** Returns all configuration keys, including those that the installed chain connectors define. */
  public static Set<String> keys() throws IOException {
    return ConfigKey.all(families().values()).keySet();
  }

  /** Returns the names of the environment variables that override a key. */
  public static List<String> variables(Map<String, String> environment) throws IOException {
    return keys().stream()
        .map(ConfigKey::variableOf)
        .filter(ServiceLinks.removedFrom(environment)::containsKey)
        .sorted()
        .toList();
  }

  private static Map<String, ConnectorProvider> families() throws IOException {
    return Plugins.load(
        ConnectorProvider.class, ChainReader.FAMILIES, provider -> Set.of(provider.family()));
  }

  /**
   * Returns the content of {@code docs/node.example.toml}, which documents every key with its
   * meaning, limits and default.
   */
  public static String example() {
    try (InputStream in = ConfigFile.class.getResourceAsStream(EXAMPLE)) {
      if (in == null) {
        throw new IllegalStateException("the build left out " + EXAMPLE);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException broken) {
      throw new IllegalStateException("the jar with " + EXAMPLE + " cannot be read", broken);
    }
  }

  static Optional<String> text(Path file, List<Mistake> errors) {
    try {
      return Optional.of(TextFile.read(file));
    } catch (TextFile.UnusableException unusable) {
      errors.add(fileError(file, "it " + unusable.reason()));
    } catch (IOException unreadable) {
      String why = unreadable.getClass().getSimpleName();
      errors.add(
          fileError(
              file,
              "name a configuration file that this user may read ("
                  + why
                  + "); mallard init makes one"));
    }
    return Optional.empty();
  }

  private static Mistake fileError(Path file, String remedy) {
    return new Mistake("--config", file.toString(), remedy);
  }
}
