package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.config.input.UserPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlTable;

/**
 * Merges the configuration layers: environment variables override the file, and flags override
 * both. Unknown keys are recorded as errors.
 */
final class ConfigLayers {
  private final Set<String> keys;
  private final List<Mistake> errors;
  private final Map<String, Setting> settings = new HashMap<>();
  private final List<Map<String, Setting>> remotes = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /**
   * The values of the deprecated {@code remote.validators-file} key, by index in {@link #remotes}.
   */
  private final Map<Integer, Setting> validatorsFiles = new TreeMap<>();

  /**
   * Whether the file has the deprecated single table {@code [remote]} instead of {@code [[remote]]}
   * tables. Only then may environment variables and flags override {@code remote.*} keys.
   */
  private boolean hasSingleRemote;

  ConfigLayers(Set<String> keys, List<Mistake> errors) {
    this.keys = keys;
    this.errors = errors;
  }

  Map<String, Setting> settings() {
    return settings;
  }

  /**
   * Returns the settings of each {@code [[remote]]} table. Only the file can define these tables.
   */
  List<Map<String, Setting>> remotes() {
    return remotes;
  }

  List<String> warnings() {
    return warnings;
  }

  /**
   * Supports the deprecated {@code remote.validators-file} key: if a remote chain sets it, and sets
   * neither {@code remote.contacts} nor {@code remote.registry}, the addresses in that file become
   * the chain's contacts. Must be called after the configuration file, environment and flags have
   * been added.
   */
  void addContactsOfValidatorsFiles(Path base) {
    validatorsFiles.forEach((position, file) -> {
      Map<String, Setting> remote = remotes.get(position);
      if (!remote.containsKey(ConfigKey.REMOTE_CONTACTS)
          && !remote.containsKey(ConfigKey.REMOTE_REGISTRY)) {
        ValidatorsFile.contacts(file, base, errors)
            .ifPresent(contacts -> remote.put(ConfigKey.REMOTE_CONTACTS, contacts));
      }
    });
  }

  /**
   * Adds the file's settings. Returns false if the text is not valid TOML, in which case its keys
   * cannot be checked.
   */
  boolean addFile(String toml) {
    Optional<TomlParseResult> parsed = TomlText.parse(toml, errors);
    parsed.ifPresent(this::addFile);
    return parsed.isPresent();
  }

  private void addFile(TomlParseResult file) {
    file.keyPathSet(true).stream()
        .filter(path -> !path.getFirst().equals(ConfigKey.REMOTE))
        .sorted(ConfigLayers::compareByKey)
        .forEach(path -> addPath("", file, path, settings));
    if (file.get(List.of(ConfigKey.REMOTE)) instanceof TomlArray tables
        && tables.toList().stream().allMatch(TomlTable.class::isInstance)) {
      for (int i = 0; i < tables.size(); i++) {
        addRemote(tables.getTable(i));
      }
    } else if (file.get(List.of(ConfigKey.REMOTE)) instanceof TomlTable table) {
      hasSingleRemote = true;
      warnings.add(
          "[remote] ("
              + Setting.position(file, List.of(ConfigKey.REMOTE))
              + ") is deprecated: write [[remote]]");
      addRemote(table);
    } else if (file.contains(List.of(ConfigKey.REMOTE))) {
      errors.add(
          new Mistake(
              ConfigKey.REMOTE + " (" + Setting.position(file, List.of(ConfigKey.REMOTE)) + ")",
              Setting.NOT_SHOWN,
              "write [[remote]]: a node may serve several chains, each in a table of its own"));
    }
  }

  private void addRemote(TomlTable table) {
    Map<String, Setting> remote = new HashMap<>();
    remotes.add(remote);
    table.keyPathSet(true).stream()
        .sorted(ConfigLayers::compareByKey)
        .forEach(path -> addPath(ConfigKey.REMOTE + ".", table, path, remote));
  }

  private void addRetired(RetiredKey key, Setting setting) {
    warnings.add(key.warning(setting.origin()));
    if (key == RetiredKey.VALIDATORS_FILE && !remotes.isEmpty()) {
      validatorsFiles.put(remotes.size() - 1, setting);
    }
  }

  private static int compareByKey(List<String> left, List<String> right) {
    return String.join(".", left).compareTo(String.join(".", right));
  }

  private void addPath(
      String prefix, TomlTable file, List<String> path, Map<String, Setting> into) {
    Object value = file.get(path);
    String key = prefix + String.join(".", path);
    Optional<RetiredKey> retired = RetiredKey.find(key);
    if (keys.contains(key) && value != null) {
      into.put(key, Setting.at(file, path));
    } else if (retired.isPresent() && value != null) {
      addRetired(retired.get(), Setting.at(file, path));
    } else if (!(value instanceof TomlTable) || isUnknownTable(path)) {
      String origin = Setting.position(file, path);
      errors.add(
          new Mistake(
              key + " (" + origin + ")", Setting.NOT_SHOWN, NearestKey.remedyFor(key, keys)));
    }
  }

  private static boolean isUnknownTable(List<String> path) {
    return path.size() == 1 && !ConfigKey.sections().contains(path.getFirst());
  }

  /**
   * Adds overrides from environment variables. An unknown variable is an error only if it starts
   * with the prefix of a configuration table, such as {@code MALLARD_NET_}, because other {@code
   * MALLARD_} variables may have unrelated uses. Also validates the logging variables.
   */
  void addEnvironment(Map<String, String> environment) {
    Set<String> sections = ConfigKey.sections();
    Map<String, String> byVariable = new TreeMap<>();
    keys.forEach(key -> byVariable.put(ConfigKey.variableOf(key), key));
    ServiceLinks.removedFrom(environment)
        .forEach((name, value) -> {
          String key = byVariable.get(name);
          Optional<RetiredKey> retired = RetiredKey.findVariable(name);
          Setting setting = new Setting(value, "environment " + name);
          if (key != null) {
            override(key, name, setting);
          } else if (retired.isPresent()) {
            override(retired.get(), name, setting);
          } else if (sections.stream().anyMatch(section -> isOfSection(name, section))) {
            errors.add(
                new Mistake(name, Setting.NOT_SHOWN, NearestKey.remedyForVariable(name, keys)));
          } else {
            LogSettings.check(name, value, errors, warnings);
          }
        });
  }

  private void override(String key, String name, Setting setting) {
    if (!key.startsWith(ConfigKey.REMOTE + ".")) {
      settings.put(key, setting);
    } else if (hasSingleRemote) {
      remotes.getFirst().put(key, setting);
    } else {
      errors.add(fileOnlyError(name));
    }
  }

  private void override(RetiredKey key, String name, Setting setting) {
    if (key == RetiredKey.VALIDATORS_FILE && !hasSingleRemote) {
      errors.add(fileOnlyError(name));
    } else {
      addRetired(key, setting);
    }
  }

  private static Mistake fileOnlyError(String name) {
    return new Mistake(
        name,
        Setting.NOT_SHOWN,
        "write it into the file, below [[remote]]: there may be several of them");
  }

  private static boolean isOfSection(String variable, String section) {
    String prefix = ConfigKey.VARIABLE_PREFIX + section + "_";
    return variable.regionMatches(true, 0, prefix, 0, prefix.length());
  }

  void addFlags(Map<String, String> flags) {
    new TreeMap<>(flags).forEach(this::addFlag);
  }

  private void addFlag(String name, String value) {
    Optional<RetiredKey> retired = RetiredKey.find(name);
    Setting setting = new Setting(value, "--set");
    String shown = name + " (--set)";
    if (keys.contains(name)) {
      override(name, shown, setting);
    } else if (retired.isPresent()) {
      override(retired.get(), shown, setting);
    } else {
      errors.add(new Mistake(shown, Setting.NOT_SHOWN, NearestKey.remedyFor(name, keys)));
    }
  }

  /**
   * Validates the environment variables for logging. They are not configuration keys: {@code
   * LogConfigurator} reads them directly.
   */
  static final class LogSettings {
    private static final String PREFIX = "MALLARD_LOG_";
    private static final String FORMAT = PREFIX + "FORMAT";
    private static final String LEVEL = PREFIX + "LEVEL";

    private LogSettings() {}

    /**
     * Validates one environment variable if its name starts with {@code MALLARD_LOG_}. An invalid
     * log format is an error. An invalid level or an unknown name causes only a warning, so that a
     * setup that worked with earlier releases still starts.
     */
    static void check(String name, String value, List<Mistake> errors, List<String> warnings) {
      String normalized = value.strip().toLowerCase(Locale.ROOT);
      if (name.equals(FORMAT)) {
        if (!normalized.matches("|text|json")) {
          errors.add(new Mistake(name, '"' + value + '"', "write text or json"));
        }
      } else if (name.equals(LEVEL)) {
        if (!normalized.matches("all|trace|debug|info|warn|error|off")) {
          warnings.add(name + " is not one of TRACE, DEBUG, INFO, WARN, ERROR and OFF");
        }
      } else if (name.startsWith(PREFIX)) {
        warnings.add(
            name
                + " is ignored; did you mean "
                + NearestKey.nearest(name, List.of(FORMAT, LEVEL))
                + "?");
      }
    }
  }

  /**
   * Reads peer addresses from the file named by {@link RetiredKey#VALIDATORS_FILE}. The validator
   * keys and stakes in the file are not trusted, and are ignored.
   */
  static final class ValidatorsFile {
    private ValidatorsFile() {}

    /**
     * Returns the file's endpoints as a value for {@code remote.contacts}. Records an error and
     * returns empty if the file yields none.
     */
    static Optional<Setting> contacts(Setting file, Path base, List<Mistake> errors) {
      List<String> endpoints = endpoints(file.value().toString(), base);
      if (endpoints.isEmpty()) {
        errors.add(
            new Mistake(
                RetiredKey.VALIDATORS_FILE.key() + " (" + file.origin() + ")",
                file.shown(ConfigKey.Echo.FULL),
                "no validator's endpoint can be read from this file; replace the key with"
                    + " remote.contacts"));
        return Optional.empty();
      }
      return Optional.of(
          new Setting(String.join(",", endpoints), "from " + RetiredKey.VALIDATORS_FILE.key()));
    }

    private static List<String> endpoints(String path, Path base) {
      List<Mistake> unreadable = new ArrayList<>();
      try {
        return ConfigFile.text(UserPaths.resolve(base, path), unreadable)
            .flatMap(text -> TomlText.parse(text, unreadable))
            .map(ValidatorsFile::endpoints)
            .orElse(List.of());
      } catch (IllegalArgumentException noPath) {
        return List.of();
      }
    }

    private static List<String> endpoints(TomlTable file) {
      List<String> endpoints = new ArrayList<>();
      if (file.get("validator") instanceof TomlArray rows) {
        for (Object row : rows.toList()) {
          if (row instanceof TomlTable validator
              && validator.get("endpoint") instanceof String endpoint) {
            endpoints.add(endpoint);
          }
        }
      }
      return endpoints.stream().limit(TomlFields.CONTACTS_MAX).toList();
    }
  }
}
