package dev.mallard.setup;

import dev.mallard.config.TomlFields;
import java.util.Optional;

/**
 * The format version of a {@link ChainFile} or {@link LedgerFile}. An absent key means 1. Version 1
 * is written without the key, because released programs refuse keys that they do not know.
 */
final class ChainFileVersion {
  static final String KEY = "version";
  private static final long CURRENT = 1;

  private ChainFileVersion() {}

  /** Notes an error if not. The other keys of such a file must not be judged. */
  static boolean isReadable(TomlFields fields) {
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
