package dev.mallard.chain.log;

import dev.mallard.chain.kit.LedgerKit;
import dev.mallard.chain.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Runs the ledger test kit on a file ledger. */
final class LogKitTest extends LedgerKit {
  @Override
  protected Callable<Ledger> create(Path folder) throws IOException {
    Path file = folder.resolve("blocks.log");
    LogLedger.create(file);
    return () -> new LogLedger(file);
  }
}
