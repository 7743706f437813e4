package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StreamHistoryTest {
  @TempDir Path folder;

  private LedgerDesk open(long id) throws IOException {
    Path file = folder.resolve(Long.toString(id));
    LogLedger.create(file);
    LedgerDesk ledgerClient =
        new LedgerDesk(new RsmId(id), new LogLedger(file), InstantSource.system());
    ledgerClient.name(Map.of(new RsmId(100 + id).asAddress(), "host:1"));
    return ledgerClient;
  }

  private LedgerDesk backup(LedgerDesk ledgerClient) throws IOException {
    Path copy = Files.copy(folder.resolve(ledgerClient.rsm().toString()), folder.resolve("backup"));
    return new LedgerDesk(ledgerClient.rsm(), new LogLedger(copy), InstantSource.system());
  }

  private static void send(LedgerDesk from, LedgerDesk to, int value, int count)
      throws IOException {
    LedgerMessage message =
        new LedgerMessage(BridgeAddress.ZERO, BridgeAddress.ZERO, 0, Bytes.of(value));
    from.send(to.rsm(), Collections.nCopies(count, message));
  }

  private static LedgerConnector connector(LedgerDesk ledgerClient) {
    return new LedgerConnector(
        ledgerClient, Optional.empty(), BridgeAddress.ZERO, Duration.ofDays(1), Duration.ofDays(1));
  }

  /** Delivers the first block of {@code from} that has outgoing entries. */
  private static void deliver(LedgerDesk from, LedgerDesk to) throws IOException {
    StreamId stream = new StreamId(from.rsm(), to.rsm());
    LedgerConnector source = connector(from);
    OutboxRead.Progress read = new OutboxRead.Progress(List.of(), source.start(stream));
    while (read.blocks().isEmpty()) {
      read =
          (OutboxRead.Progress)
              source.readOutbox(stream, read.next(), source.heads().finalized(), 1);
    }
    connector(to)
        .submitter(stream)
        .submit(
            new Delivery(
                stream,
                0,
                Hash32.ZERO,
                read.blocks().getFirst().entries(),
                Epoch.FIRST,
                1,
                Hash32.ZERO,
                Bytes.EMPTY,
                Bytes.EMPTY));
  }

  private static String diagnosis(LedgerDesk one, LedgerDesk other) throws IOException {
    assertEquals(
        StreamHistory.rollback(one, other).isPresent(),
        StreamHistory.rollback(other, one).isPresent());
    return StreamHistory.rollback(one, other).map(SharingStatus.Trouble::what).orElse("");
  }

  @Test
  void restoredSourceIsDetectedEvenAfterItOvertakesTheDestination() throws IOException {
    LedgerDesk one = open(1);
    LedgerDesk two = open(2);
    one.connect(two.table(), false);
    two.connect(one.table(), false);
    LedgerDesk restored = backup(one);
    send(one, two, 1, 2);
    deliver(one, two);
    send(one, two, 1, 3);
    assertEquals("", diagnosis(one, two));
    for (int count : List.of(0, 1, 1, 5)) {
      send(restored, two, 2, count);
      assertTrue(diagnosis(restored, two).startsWith("chain 1 was restored from a backup"));
    }
  }

  @Test
  void restoredDestinationIsDetected() throws IOException {
    LedgerDesk one = open(1);
    LedgerDesk two = open(2);
    one.connect(two.table(), false);
    two.connect(one.table(), false);
    LedgerDesk restored = backup(two);
    send(one, two, 1, 16);
    deliver(one, two);
    deliver(two, one);
    assertEquals("", diagnosis(one, two));
    assertTrue(diagnosis(one, restored).startsWith("chain 2 was restored from a backup"));
    String advice = StreamHistory.rollback(one, restored).orElseThrow().toString();
    assertTrue(advice.contains("`mallard ledger unshare` on both"), advice);
  }
}
