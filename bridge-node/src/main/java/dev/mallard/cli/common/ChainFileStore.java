package dev.mallard.cli.common;

import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.config.SecretFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.operations.family.chain.PrivateRpcFile;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps downloaded chain and ledger files in a folder, byte for byte, as {@code chain-ID.toml}. It
 * never replaces a file.
 */
record ChainFileStore(Path folder) {
  /** Returns the folder's file with the given fingerprint, whatever its name. */
  Optional<Path> find(Fingerprint fingerprint) throws IOException {
    return files().stream()
        .filter(file -> fingerprintOf(file).equals(Optional.of(fingerprint)))
        .findFirst();
  }

  /** Returns a regular file's SHA-256 fingerprint, if it is readable. A pipe is left unread. */
  static Optional<Fingerprint> fingerprintOf(Path file) {
    try {
      return Files.isRegularFile(file) ? Optional.of(Fingerprint.of(file)) : Optional.empty();
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Validates and stores a file whose fingerprint has been checked.
   *
   * @param origin the file's name in error messages
   */
  Path add(byte[] content, String origin) throws IOException {
    if (!Files.isDirectory(folder.toAbsolutePath())) {
      Files.createDirectories(folder);
    }
    if (!Files.isWritable(folder.toAbsolutePath())) {
      throw new IOException(
          "cannot store " + origin + ": " + folder.toAbsolutePath() + " is not writable");
    }
    Path draft = folder.resolve(".download-" + UUID.randomUUID());
    try {
      Files.write(draft, content, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      RsmId id = validate(draft, origin);
      Path file = folder.resolve("chain-" + id + ".toml");
      try {
        requireNoConflict(id, file, origin);
        recordOrigin(id, draft);
        SecretFile.linkOrMove(draft, file);
        return file;
      } catch (IOException conflict) {
        // A concurrent command may have stored the same file.
        return find(Fingerprint.of(content))
            .or(() -> findExtended(draft))
            .orElseThrow(() -> conflict);
      }
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /**
   * Records the fingerprint of a downloaded file that lists token routes or gas pools. Without that
   * record, a route that a later download omits would look like one that the user had added to the
   * stored copy.
   */
  private void recordOrigin(RsmId id, Path download) throws IOException {
    if (new ListingFile(download).hasLists()) {
      Files.writeString(originOf(id), Fingerprint.of(download).hex());
    } else {
      Files.deleteIfExists(originOf(id));
    }
  }

  private Path originOf(RsmId id) {
    return folder.resolve(".chain-" + id + ".toml.origin");
  }

  /**
   * Returns the stored copy of a downloaded file, if the two differ only by token routes or gas
   * pools that the user has added to the copy.
   */
  private Optional<Path> findExtended(Path download) {
    try {
      RsmId id = idOf(download);
      if (Files.exists(originOf(id))
          && !Files.readString(originOf(id)).equals(Fingerprint.of(download).hex())) {
        return Optional.empty();
      }
      Path copy = folder.resolve("chain-" + id + ".toml");
      boolean isExtended =
          new ListingFile(copy).otherText().equals(new ListingFile(download).otherText())
              && Families.read(copy)
                  .applications()
                  .includes(Families.read(download).applications());
      return Optional.of(copy).filter(_ -> isExtended);
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  private static RsmId validate(Path draft, String origin) throws IOException {
    try {
      return idOf(draft);
    } catch (IOException invalid) {
      throw new IOException(
          String.valueOf(invalid.getMessage()).replace(draft.toString(), origin), invalid);
    }
  }

  private void requireNoConflict(RsmId id, Path file, String origin) throws IOException {
    for (Path other : files()) {
      if (other.equals(file) || describes(other, id)) {
        throw new IOException(
            (origin + " differs from " + other + ", this folder's file for chain " + id)
                + (". Nothing was changed. To accept the new file, move " + other)
                + " to another folder and repeat the command");
      }
    }
    Path secret = PrivateRpcFile.beside(file).path();
    if (Files.exists(secret, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(
          (secret + " holds the private RPC URL of an earlier file. Move it away and repeat the")
              + (" command; then move it back if it should apply to " + origin));
    }
  }

  private static boolean describes(Path file, RsmId id) {
    try {
      return idOf(file).equals(id);
    } catch (IOException unrelatedFile) {
      return false;
    }
  }

  private static RsmId idOf(Path file) throws IOException {
    Optional<LedgerFile> ledger = LedgerFile.read(file);
    return ledger.isPresent() ? ledger.get().id() : Families.read(file).id();
  }

  private List<Path> files() throws IOException {
    if (!Files.isDirectory(folder.toAbsolutePath())) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(file -> file.toString().endsWith(".toml") && Files.isRegularFile(file))
          .sorted()
          .toList();
    }
  }
}
