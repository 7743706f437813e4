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

  /**
   * Parses a file URL. It refuses any host but {@code localhost}, because {@code
   * file://srv/blocks.log} would otherwise open {@code /blocks.log}.
   */
  @Override
  public Optional<URI> parse(String url) {
    return Optional.of(URI.create(url))
        .filter(
            file -> url.startsWith("file:") && file.getPath() != null && !file.getPath().isEmpty())
        .filter(file -> file.getRawQuery() == null && file.getRawFragment() == null)
        .filter(
            file -> file.getRawAuthority() == null || file.getRawAuthority().equals("localhost"));
  }

  @Override
  public Ledger open(URI url) throws IOException {
    return new LogLedger(Path.of(url.getPath()));
  }

  @Override
  public boolean hidesCredentials() {
    return true;
  }
}
