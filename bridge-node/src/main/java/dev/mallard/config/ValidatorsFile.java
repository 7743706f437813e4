package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.config.input.UserPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tomlj.TomlArray;
import org.tomlj.TomlTable;

/**
 * Reads peer addresses from the file named by {@link RetiredKey#VALIDATORS_FILE}. The validator
 * keys and stakes in the file are not trusted, and are ignored.
 */
final class ValidatorsFile {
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
