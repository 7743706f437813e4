package dev.mallard.config;

import java.util.Optional;

/**
 * Checks the {@code version} key of a chain file, which gives the file's format version. A file
 * without the key has version 1. Version 1 files are written without it, because earlier releases
 * reject unknown keys.
 */
public final class ChainFileVersion {
  public static final String KEY = "version";
  private static final long CURRENT = 1;

  private ChainFileVersion() {}

  /**
   * Returns whether this program supports the file's format version, and records an error if not.
   * If the result is false, the caller must not validate the file's other keys, whose meaning may
   * have changed.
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
