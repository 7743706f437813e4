package dev.mallard.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;

/** Creates files that only their owner may read, on file systems with POSIX permissions. */
public final class SecretFile {
  private static final int PASSWORD_BYTES = 16;

  private SecretFile() {}

  /** Creates a file with the given text and syncs it to disk. Fails if the file already exists. */
  public static void write(Path file, String text) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
    boolean isPosix = Files.getFileStore(folder).supportsFileAttributeView("posix");
    if (isPosix) {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } else {
      Files.createFile(file);
    }
    Files.writeString(
        file, text, StandardCharsets.UTF_8, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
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
