package dev.mallard.config;

import java.util.Optional;

/**
 * The format version of a chain file, with or without contracts. An absent key means 1. Version 1
 * is written without the key, because released programs refuse keys that they do not know.
 */
public final class ChainFileVersion {
  public static final String KEY = "version";
  private static final long CURRENT = 1;

  private ChainFileVersion() {}

  /**
   * Returns whether this program supports the file's format version, and records an error if not.
   * The other keys of an unsupported file must not be validated.
   */
  public static boolean isReadable(TomlFields fields) {
    Optional<Long> version =
        fields.has(KEY)
            ? fields.positive(KEY, "write the file's format version, a number from 1")
            : Optional.of(1L);
    if (version.isPresent() && version.get() > CURRENT) {
      fields.note(
          KEY,
          "the file was written by a newer version of Mallard, and this program reads version "
              + CURRENT
              + ". Upgrade Mallard");
      return false;
    }
    return version.isPresent();
  }
}
