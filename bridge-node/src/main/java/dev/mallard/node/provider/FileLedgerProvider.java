package dev.mallard.node.provider;

import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.chain.spi.LedgerProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Provides ledgers stored in a local file: {@code file:/srv/blocks.log}. */
public final class FileLedgerProvider implements LedgerProvider {
  @Override
  public Set<String> schemes() {
    return Set.of("file");
  }

  @Override
  public Optional<URI> parse(String url) {
    return Optional.of(URI.create(url))
        .filter(
            file -> url.startsWith("file:") && file.getPath() != null && !file.getPath().isEmpty());
  }

  @Override
  public Ledger open(URI url) throws IOException {
    return new LogLedger(Path.of(url.getPath()));
  }

  @Override
  public boolean hidesCredentials() {
    return true;
  }

  /**
   * Returns a warning if a file URL has a query, a fragment, or a host other than {@code
   * localhost}. Only the path is used, so {@code file://srv/blocks.log} means {@code /blocks.log}.
   */
  public static Optional<String> warning(URI url) {
    boolean isOnlyPath =
        url.getRawQuery() == null
            && url.getRawFragment() == null
            && (url.getRawAuthority() == null || url.getRawAuthority().equals("localhost"));
    return isOnlyPath || !"file".equals(url.getScheme())
        ? Optional.empty()
        : Optional.of(
            "the host, query and fragment of a file URL are ignored, so the ledger is the local"
                + " file "
                + url.getPath());
  }
}
