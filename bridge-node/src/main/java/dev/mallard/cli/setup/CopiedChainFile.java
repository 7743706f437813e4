package dev.mallard.cli.setup;

import dev.mallard.config.SecretFile;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.operations.family.chain.PrivateRpcFile;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The copy of a chain file that {@code mallard remote add} makes in a node's folder, with its
 * private RPC file. A hidden file holds the hashes of both, so that {@code mallard remote remove}
 * can tell them from an operator's own files.
 */
public record CopiedChainFile(Path folder, RsmId chain) {
  /**
   * Returns the files that a copy would create. There are none if the folder has the chain file.
   */
  public List<Path> missing() {
    return exists(copy()) ? List.of() : files().filter(file -> !exists(file)).toList();
  }

  /**
   * Records the hashes of those {@link #missing} files that have since been created. The record
   * gets the owner and group of the file {@code model}.
   */
  public void remember(List<Path> missing, Path model) throws IOException {
    if (missing.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    for (Path file : missing) {
      if (exists(file)) {
        lines.add(line(file));
      }
    }
    Files.deleteIfExists(fingerprints());
    SecretFile.write(fingerprints(), String.join("\n", lines) + "\n");
    SecretFile.copyAccess(model, fingerprints());
    SecretFile.hideFromOthers(fingerprints()); // A hash helps to guess an RPC URL's password.
  }

  /**
   * Deletes the copied chain file and its private RPC file, and returns their paths. It deletes
   * neither if one of them is unrecorded or has changed, or if a TOML file in the folder still
   * names the copy.
   */
  public List<Path> deleteIfUnused() throws IOException {
    if (!exists(fingerprints()) || isNamed()) {
      return List.of();
    }
    List<String> recorded = Files.readAllLines(fingerprints());
    List<Path> present = files().filter(CopiedChainFile::exists).toList();
    for (Path file : present) {
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || !recorded.contains(line(file))) {
        Files.delete(fingerprints());
        return List.of();
      }
    }
    for (Path file : present) {
      Files.delete(file);
    }
    Files.delete(fingerprints());
    return present;
  }

  private boolean isNamed() throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path file : entries.filter(entry -> entry.toString().endsWith(".toml")).toList()) {
        if (!file.equals(copy())
            && Files.isRegularFile(file)
            && (!Files.isReadable(file)
                || Files.readString(file, StandardCharsets.ISO_8859_1)
                    .contains(NodeFolder.nameOf(chain)))) {
          return true;
        }
      }
      return false;
    }
  }

  private static String line(Path file) throws IOException {
    return Fingerprint.of(file).hex() + "  " + file.getFileName();
  }

  private static boolean exists(Path file) {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
  }

  private Stream<Path> files() {
    return Stream.of(copy(), PrivateRpcFile.beside(copy()).path());
  }

  private Path copy() {
    return folder.resolve(NodeFolder.nameOf(chain));
  }

  private Path fingerprints() {
    return folder.resolve("." + NodeFolder.nameOf(chain) + ".copied");
  }
}
