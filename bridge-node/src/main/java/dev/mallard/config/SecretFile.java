package dev.mallard.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;

/** Creates files that only their owner may read, on file systems with POSIX permissions. */
public final class SecretFile {
  private static final int PASSWORD_BYTES = 16;

  private SecretFile() {}

  /**
   * Creates a file with the given text and syncs it to disk. Fails if the file already exists. A
   * crash leaves either no file or the complete one.
   */
  public static void write(Path file, String text) throws IOException {
    publish(file, text, draft -> linkOrMove(draft, file));
  }

  /**
   * Gives a complete temporary file its final name, and fails if that name is taken. The caller
   * deletes the temporary file if it remains.
   */
  public static void linkOrMove(Path draft, Path file) throws IOException {
    try {
      // Unlike a rename, a hard link cannot replace a file that another process has just created.
      Files.createLink(file, draft);
    } catch (FileSystemException | UnsupportedOperationException notLinked) {
      // Some file systems have no hard links. Without REPLACE_EXISTING, the move also fails if the
      // file exists.
      Files.move(draft, file);
    }
  }

  /** Replaces a file's text atomically. The file keeps its owner, group and permissions. */
  public static void replace(Path file, String text) throws IOException {
    Path target = file.toRealPath();
    publish(
        target,
        text,
        draft -> {
          copyAccess(target, draft);
          Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        });
  }

  /**
   * Gives a file the POSIX owner, group and permissions of {@code model}, if the file system
   * supports them.
   */
  public static void copyAccess(Path model, Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null) {
      PosixFileAttributes wanted = Files.readAttributes(model, PosixFileAttributes.class);
      view.setOwner(wanted.owner());
      view.setGroup(wanted.group());
      view.setPermissions(wanted.permissions());
    }
  }

  /**
   * Removes a file's POSIX permissions for users other than its owner and group, if the file system
   * supports them.
   */
  public static void hideFromOthers(Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null) {
      String mode = PosixFilePermissions.toString(view.readAttributes().permissions());
      view.setPermissions(PosixFilePermissions.fromString(mode.substring(0, 6) + "---"));
    }
  }

  /** Gives a complete temporary file its final name. */
  @FunctionalInterface
  private interface Naming {
    void apply(Path draft) throws IOException;
  }

  private static void publish(Path file, String text, Naming naming) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
    boolean isPosix = Files.getFileStore(folder).supportsFileAttributeView("posix");
    Path draft =
        isPosix
            ? Files.createTempFile(
                folder,
                ".mallard",
                null,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
            : Files.createTempFile(folder, ".mallard", null);
    try {
      Files.writeString(
          draft, text, StandardCharsets.UTF_8, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      naming.apply(draft);
    } finally {
      Files.deleteIfExists(draft);
    }
    if (isPosix) {
      try (FileChannel entries = FileChannel.open(folder)) {
        entries.force(true);
      }
    }
  }

  /** Creates a file that holds a new random password in hex. */
  public static void writePassword(Path file, SecureRandom random) throws IOException {
    byte[] bytes = new byte[PASSWORD_BYTES];
    random.nextBytes(bytes);
    write(file, HexFormat.of().formatHex(bytes) + "\n");
  }
}
