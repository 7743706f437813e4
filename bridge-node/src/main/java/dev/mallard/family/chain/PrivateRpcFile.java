package dev.mallard.family.chain;

import dev.mallard.chain.TextFile;
import dev.mallard.config.SecretFile;
import dev.mallard.config.input.Urls;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file that holds this machine's RPC URL for a chain file, with its password or access key.
 *
 * <p>It is normally beside the chain file: {@code a.rpc} for {@code a.toml}. If the chain file's
 * folder may be a web root, it is in the user's configuration folder instead, under two names. One
 * derives from the chain file's path, and survives edits. The other is the file's fingerprint, so
 * that the administrator can use the file's URL too. No other download can match it.
 */
public record PrivateRpcFile(Path path) {
  private static final String CONFIG_VARIABLE = "XDG_CONFIG_HOME";

  /** Returns the private RPC file that belongs to a chain file; it need not exist. */
  public static PrivateRpcFile beside(Path chainFile) {
    String name = String.valueOf(chainFile.getFileName()).replaceFirst("\\.toml$", "");
    return new PrivateRpcFile(chainFile.resolveSibling(name + ".rpc"));
  }

  /**
   * Chooses where a deployment keeps its private URL. An existing location is kept. Otherwise, only
   * a folder that already holds the administrator's keystore is taken to be private.
   */
  public static PrivateRpcFile forDeployment(Path chainFile, RsmId chain, Path keystore)
      throws IOException {
    PrivateRpcFile beside = beside(chainFile);
    Optional<PrivateRpcFile> separate = byPath(chainFile, chain);
    boolean isFolderPrivate = folderOf(keystore).startsWith(folderOf(chainFile));
    if (beside.exists() || (isFolderPrivate && separate.filter(PrivateRpcFile::exists).isEmpty())) {
      return beside;
    }
    return separate.orElseThrow(() ->
        new IOException(
            "this user has no home folder for the private RPC URL: set " + CONFIG_VARIABLE));
  }

  /** Returns the private file in effect for a chain file, or else the absent one beside it. */
  public static PrivateRpcFile of(Path chainFile, RsmId chain) throws IOException {
    PrivateRpcFile beside = beside(chainFile);
    if (beside.exists() || userFolder().filter(Files::isDirectory).isEmpty()) {
      return beside;
    }
    Optional<PrivateRpcFile> found = byPath(chainFile, chain).filter(PrivateRpcFile::exists);
    if (found.isEmpty() && Files.isRegularFile(chainFile)) {
      found = byContent(Fingerprint.of(chainFile), chain).filter(PrivateRpcFile::exists);
    }
    return found.orElse(beside);
  }

  /** Writes or deletes the private URL of a chain file that is about to be written. */
  static void update(Path chainFile, ChainDescriptor chain) throws IOException {
    List<PrivateRpcFile> files =
        of(chainFile, chain.id()).equals(beside(chainFile))
            ? List.of(beside(chainFile))
            : List.of(
                byPath(chainFile, chain.id()).orElseThrow(),
                byContent(hash(chain.toToml()), chain.id()).orElseThrow());
    for (PrivateRpcFile file : files) {
      if (chain.rpc().equals(chain.publicRpc())) {
        Files.deleteIfExists(file.path);
      } else {
        file.write(chain.rpc());
      }
    }
  }

  private static Optional<PrivateRpcFile> byPath(Path chainFile, RsmId chain) throws IOException {
    return inUserFolder(
        chain + "-path-" + hash(folderOf(chainFile) + "/" + chainFile.getFileName()).hex());
  }

  private static Optional<PrivateRpcFile> byContent(Fingerprint fingerprint, RsmId chain) {
    return inUserFolder(chain + "-file-" + fingerprint.hex());
  }

  private static Fingerprint hash(String text) {
    return Fingerprint.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Optional<PrivateRpcFile> inUserFolder(String name) {
    return userFolder().map(folder -> new PrivateRpcFile(folder.resolve(name + ".rpc")));
  }

  private static Optional<Path> userFolder() {
    return Stream.of(
            Path.of(System.getenv().getOrDefault(CONFIG_VARIABLE, "")),
            Path.of(System.getProperty("user.home", ""), ".config"))
        .filter(Path::isAbsolute)
        .findFirst()
        .map(config -> config.resolve("mallard", "rpc"));
  }

  private static Path folderOf(Path file) throws IOException {
    Path folder = file.toAbsolutePath().resolveSibling(".");
    return Files.exists(folder) ? folder.toRealPath() : folder.normalize();
  }

  private boolean exists() {
    return Files.exists(path);
  }

  Optional<URI> read() throws IOException {
    try {
      return Files.exists(path)
          ? Optional.of(Urls.parse(TextFile.read(path), Urls.HTTP))
          : Optional.empty();
    } catch (IllegalArgumentException wrong) {
      throw new IOException(
          path + " does not contain a valid RPC URL: " + wrong.getMessage(), wrong);
    }
  }

  /** Replaces the file atomically with one that only its owner can read. */
  public void write(URI url) throws IOException {
    Optional<Path> folder = userFolder().filter(path::startsWith);
    if (folder.isPresent()) {
      Files.createDirectories(folder.get());
    }
    Path next = path.resolveSibling(path.getFileName() + ".new");
    Files.deleteIfExists(next);
    SecretFile.write(next, url + "\n");
    Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
  }
}
