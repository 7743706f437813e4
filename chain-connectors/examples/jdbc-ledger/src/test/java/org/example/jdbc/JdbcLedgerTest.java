package org.example.jdbc;

import dev.mallard.chain.kit.LedgerKit;
import dev.mallard.chain.ledger.Ledger;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Runs Mallard's ledger test kit on SQLite. */
final class JdbcLedgerTest extends LedgerKit {
  @Override
  protected Callable<Ledger> create(Path folder) {
    URI url = URI.create("jdbc:sqlite:" + folder.resolve("blocks.db") + "?busy_timeout=20000");
    return () -> new JdbcLedgerProvider().open(url);
  }
}
