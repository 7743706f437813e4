package dev.mallard.setup;

import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.log.LogLedger;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;

/** Ledgers by the address that people write: {@code chain.ledger} and {@code --ledger}. */
public final class Ledgers {
  private Ledgers() {}

  /**
   * Asks nothing yet.
   *
   * @param place {@code file:/srv/blocks.log}, or an etcd member and a prefix for its keys: {@code
   *     http://host:2379/mallard/}
   */
  public static Ledger open(URI place) throws IOException {
    if (Objects.equals(place.getScheme(), "file")) {
      return new LogLedger(Path.of(place.getPath()));
    }
    return new EtcdLedger(place);
  }
}
