package org.example.jdbc;

import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.spi.LedgerProvider;
import java.net.URI;
import java.util.Set;

/** Adds support for {@code jdbc:} ledger URLs. It is registered in {@code META-INF/services}. */
public final class JdbcLedgerProvider implements LedgerProvider {
  @Override
  public Set<String> schemes() {
    return Set.of("jdbc");
  }

  @Override
  public Ledger open(URI url) {
    return new JdbcLedger(url.toString());
  }
}
