package dev.mallard.chain.ledger;

import static dev.mallard.chain.ledger.LedgerSample.CLOCK;
import static dev.mallard.chain.ledger.LedgerSample.MESSAGE;
import static dev.mallard.chain.ledger.LedgerSample.NODE;
import static dev.mallard.chain.ledger.LedgerSample.OTHER;
import static dev.mallard.chain.ledger.LedgerSample.OWN;

import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.log.LogLedger;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes the sample ledger of {@link LedgerSample}, followed by blocks of format version 2 (release
 * 0.2.0 and later), which can hold digests in place of payloads.
 */
final class DigestLedgerSample {
  static final long SWITCH_BLOCK = 5;
  static final long BLOCKS = 7;
  static final LedgerMessage SIGNED = message("covered by SHA-256");
  static final LedgerMessage UNSIGNED = message("covered by a checksum");

  /**
   * Opens a new connection to the same ledger on each call, because each {@link LedgerDesk} closes
   * the connection that it was given.
   */
  interface Opener {
    Ledger open() throws IOException;
  }

  private DigestLedgerSample() {}

  /**
   * Writes the sample blocks to a file ledger and an etcd ledger, and saves both as test fixtures.
   * The arguments are the fixture folder and the URL of a ledger in an empty etcd cluster.
   */
  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0], "file-ledger.txt");
    Path payloads = Path.of(args[0], "payloads");
    URI etcd = URI.create(args[1]);
    LogLedger.create(file);
    write(() -> new LogLedger(file), payloads);
    write(() -> new EtcdLedger(etcd), payloads);
    LedgerSample.export(etcd, Path.of(args[0]));
  }

  /**
   * Writes the blocks of {@link LedgerSample}, then a block that switches the outgoing stream from
   * payloads to digests, then one message with a SHA-256 digest and one with a checksum.
   */
  static void write(Opener ledger, Path payloads) throws IOException {
    LedgerSample.write(ledger.open());
    try (LedgerDesk client = client(ledger.open(), payloads, true)) {
      client.switchToDigests(OTHER);
      client.sendDigest(OTHER, Bytes.of(7), Bytes.of(8), SIGNED);
    }
    try (LedgerDesk ledgerClient = client(ledger.open(), payloads, false)) {
      ledgerClient.sendDigest(OTHER, Bytes.of(8), Bytes.of(9), UNSIGNED);
    }
  }

  static LedgerDesk client(Ledger ledger, Path payloads, boolean isSigned) {
    return new LedgerDesk(
        OWN, ledger, CLOCK, Optional.of(new PayloadStore(payloads, NODE, isSigned)));
  }

  private static LedgerMessage message(String payload) {
    return new LedgerMessage(
        MESSAGE.sender(),
        MESSAGE.recipient(),
        MESSAGE.gasLimit(),
        Bytes.wrap(payload.getBytes(StandardCharsets.UTF_8)));
  }
}
