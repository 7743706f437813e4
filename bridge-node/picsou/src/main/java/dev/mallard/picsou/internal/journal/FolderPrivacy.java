package dev.mallard.picsou.internal.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restricts a data folder to its owner (mode 0700), because it holds message payloads. */
public final class FolderPrivacy {
  private static final Logger LOG = LoggerFactory.getLogger(FolderPrivacy.class);
  private static final Set<PosixFilePermission> OWNER_ONLY =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));

  private FolderPrivacy() {}

  /** Returns a warning with its remedy if the folder exists and other users have access to it. */
  public static Optional<String> warning(Path folder) {
    return openMode(folder)
        .map(mode ->
            "data-folder "
                + folder
                + " is open to other users ("
                + mode
                + "); the node restricts it at its next start if it owns it, or run `chmod 700 "
                + folder
                + "`");
  }

  /**
   * Restricts a data folder and also its database, so that this stays private if it is moved out.
   * Logs one warning if the folder itself cannot be restricted.
   */
  static void restrict(Path folder) {
    restrictDatabase(folder.resolve(JournalFolder.DATABASE));
    tryRestrict(folder)
        .ifPresent(reason ->
            LOG.warn(
                "data folder {} stays open to other users: {}. Change its owner to the user who"
                    + " runs the node, or set data-folder to a new folder inside it",
                folder,
                reason));
  }

  /** Restricts a database inside a data folder, if it exists. */
  public static void restrictDatabase(Path database) {
    Optional<String> _ = tryRestrict(database);
  }

  /** Restricts a folder, and returns the reason if it remains accessible to other users. */
  private static Optional<String> tryRestrict(Path folder) {
    if (openMode(folder).isEmpty()) {
      return Optional.empty();
    }
    try {
      Files.setPosixFilePermissions(folder, OWNER_ONLY);
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return openMode(folder)
        .map(mode -> "chmod has no effect on its file system, and the mode is still " + mode);
  }

  /**
   * Returns the folder's mode if other users have access; empty if the folder is private, is absent
   * or has no POSIX permissions.
   */
  private static Optional<String> openMode(Path folder) {
    try {
      Set<PosixFilePermission> mode = Files.getPosixFilePermissions(folder);
      return OWNER_ONLY.containsAll(mode)
          ? Optional.empty()
          : Optional.of(PosixFilePermissions.toString(mode));
    } catch (IOException | UnsupportedOperationException unknown) {
      return Optional.empty();
    }
  }
}
