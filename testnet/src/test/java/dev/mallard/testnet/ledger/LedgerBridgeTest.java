package dev.mallard.testnet.ledger;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests messaging between two file ledgers through real bridge nodes. */
@Tag("system")
final class LedgerBridgeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MESSAGES = 40;

  @TempDir private Path folder = Path.of("");

  private LedgerSide side(long id, int replicas) throws IOException {
    Path home = Files.createDirectories(folder.resolve("chain-" + id));
    Path file = home.resolve("blocks.log");
    LogLedger.create(file);
    return new LedgerSide(new RsmId(id), replicas, new LogLedger(file), file.toUri(), home);
  }

  @Test
  void messagesGoBothWaysInOrderWhileANodeIsDown() throws Exception {
    try (LedgerSide one = side(1_001, 3);
        LedgerSide other = side(1_002, 3)) {
      one.connect(other);
      other.connect(one);
      one.start(other);
      other.start(one);
      send(one, other);
      send(other, one);
      awaitArrived(one, other);
      awaitArrived(other, one);
      one.stopFirst();
      assertTrue(
          assertThrows(IOException.class, () -> one.startSigned(0))
              .getMessage()
              .contains("unsigned"));
      other.stopFirst();
      send(one, other);
      awaitArrived(one, other);
      assertEquals(Set.of(Outcome.EXECUTED), Set.copyOf(outcomes(one, other)));
      assertEquals(
          2 * MESSAGES,
          Files.readString(folder.resolve("chain-1002/blocks.log")).split("from 1001", -1).length
              - 1);
    }
  }

  private static void send(LedgerSide from, LedgerSide to) throws IOException {
    BridgeAddress zeroAddress = BridgeAddress.ZERO;
    LedgerMessage message =
        new LedgerMessage(
            zeroAddress,
            zeroAddress,
            0,
            Bytes.wrap(("from " + from.id()).getBytes(StandardCharsets.UTF_8)));
    for (int i = 0; i < MESSAGES; i += 2) {
      from.ledger().desk().send(to.id(), List.of(message, message));
    }
  }

  private static void awaitArrived(LedgerSide from, LedgerSide to) throws IOException {
    long count = from.ledger().desk().link(to.id()).sent().count(); // Includes receipts.

    StreamId stream = new StreamId(from.id(), to.id());
    waitForProcess(
        () ->
            "every message to arrive: "
                + arrived(to.ledger(), stream)
                + " of "
                + count
                + " messages of "
                + stream,
        TIMEOUT,
        () -> arrived(to.ledger(), stream) >= count);
  }

  private static long arrived(LedgerConnector ledger, StreamId stream) {
    try {
      return ledger.inbox(stream, ledger.heads().latest().ref()).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Outcome> outcomes(LedgerSide from, LedgerSide to) throws IOException {
    long newest = to.ledger().heads().latest().ref().number();
    List<Outcome> outcomes = new ArrayList<>();
    for (InboxEvent event : to.ledger().inboxEvents(new StreamId(from.id(), to.id()), 1, newest)) {
      if (event instanceof InboxEvent.Delivered delivered) {
        assertEquals(outcomes.size() + 1, delivered.firstIndex());
        outcomes.addAll(delivered.outcomes());
      }
    }
    return outcomes;
  }
}
