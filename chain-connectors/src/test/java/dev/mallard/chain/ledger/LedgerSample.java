package dev.mallard.chain.ledger;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Submission;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes a small sample ledger. Running it with the classes of a release produces that release's
 * fixture files. Tests use them to check that the current code can read the release's ledgers.
 */
final class LedgerSample {
  static final RsmId OWN = new RsmId(1_001);
  static final RsmId OTHER = new RsmId(1_002);
  static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1_800_000_000));
  static final BridgeAddress NODE = new RsmId(161).asAddress();
  static final LedgerMessage MESSAGE =
      new LedgerMessage(
          NODE, new RsmId(162).asAddress(), 100_000, Bytes.fromHexString("0x00090a252b41ff"));

  private LedgerSample() {}

  /**
   * Writes the sample blocks to a file ledger and an etcd ledger, and saves both as test fixtures.
   * The arguments are the fixture folder and the URL of a ledger in an empty etcd cluster.
   */
  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0], "file-ledger.txt");
    LogLedger.create(file);
    write(new LogLedger(file));
    write(new EtcdLedger(URI.create(args[1])));
    export(URI.create(args[1]), Path.of(args[0]));
  }

  /** Exports up to 100 keys of an etcd cluster to {@code etcd-ledger.txt} in {@code folder}. */
  static void export(URI ledger, Path folder) throws IOException {
    try (EtcdClient etcd = new EtcdClient(ledger)) {
      Files.write(
          folder.resolve("etcd-ledger.txt"),
          etcd.range(KeyRange.below(Key.EMPTY), 100, EtcdClient.NOW).found().values().stream()
              .map(row ->
                  row.key().chars() + " " + row.version() + " " + row.value().toBase64String())
              .toList());
    }
  }

  /**
   * Writes four blocks (a validator set, a connection, sent messages and a delivery), and closes
   * the ledger.
   */
  static void write(Ledger ledger) throws IOException {
    LedgerDesk client = new LedgerDesk(OWN, ledger, CLOCK);
    client.name(Map.of(NODE, "127.0.0.1:7001"));
    Stake stake = new Stake(BigInteger.TEN);
    client.connect(
        new NamedTable(
            new StakeTable(
                OTHER,
                Epoch.FIRST,
                List.of(new Validator(0, MESSAGE.recipient(), stake)),
                FaultModel.cft(stake)),
            1_900_000_000),
        false);
    client.sendFrom(OTHER, Bytes.EMPTY, Bytes.of(7), List.of(MESSAGE, MESSAGE));
    StreamId incoming = new StreamId(OTHER, OWN);
    try (LedgerConnector connector =
        new LedgerConnector(
            client, Optional.empty(), NODE, Duration.ofDays(1), Duration.ofDays(1))) {
      Submission _ =
          connector
              .submitter(incoming)
              .submit(
                  new Delivery(
                      incoming,
                      0,
                      Hash32.ZERO,
                      List.of(delivered()),
                      Epoch.FIRST,
                      1,
                      Hash32.ZERO,
                      Bytes.EMPTY,
                      Bytes.EMPTY));
    }
  }

  static OutboxEntry delivered() {
    return new OutboxEntry(
        1,
        Bytes.wrap(MESSAGE.recipient().toBytes()),
        Bytes.wrap(NODE.toBytes()),
        5,
        1,
        1_850_000_000,
        BigInteger.TWO,
        Bytes.of(1, 2, 3));
  }
}
