package dev.mallard.operations.family.chain;

import dev.mallard.chain.TextFile;
import dev.mallard.config.SecretFile;
import dev.mallard.config.input.Urls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The file beside a chain file that holds this machine's RPC URL, with its password or access key:
 * {@code a.rpc} for {@code a.toml}.
 */
public record PrivateRpcFile(Path path) {
  /** Returns the private RPC file that belongs to a chain file; it need not exist. */
  public static PrivateRpcFile beside(Path chainFile) {
    String name = String.valueOf(chainFile.getFileName()).replaceFirst("\\.toml$", "");
    return new PrivateRpcFile(chainFile.resolveSibling(name + ".rpc"));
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

  public void write(URI url) throws IOException {
    Path next = path.resolveSibling(path.getFileName() + ".new");
    Files.deleteIfExists(next);
    SecretFile.write(next, url + "\n");
    Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Stores a URL that differs from the public one, and otherwise deletes this file. */
  public void update(URI url, URI publicUrl) throws IOException {
    if (url.equals(publicUrl)) {
      Files.deleteIfExists(path);
    } else {
      write(url);
    }
  }
}
