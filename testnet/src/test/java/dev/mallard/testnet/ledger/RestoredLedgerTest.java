package dev.mallard.testnet.ledger;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.PROCESS_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.LinkState;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that real nodes diagnose a ledger that was restored from a backup, whether it is the source
 * or the destination.
 */
@Tag("system")
final class RestoredLedgerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String LEDGER = "blocks.log";
  private static final String DATA = "node-0/data";

  /**
   * The number of messages that a test sends before it waits for a receipt. By default, a ledger
   * requests a receipt for only one in every 16 entries.
   */
  private static final int MESSAGES = 16;

  @TempDir private Path folder;
  private LedgerSide primary;
  private LedgerSide copy;
  private int sent;

  @BeforeEach
  void start() throws IOException {
    primary = side(1);
    copy = side(2);
    primary.usePrivatePayloads();
    copy.usePrivatePayloads();
    primary.connect(copy);
    copy.connect(primary);
    primary.start(copy);
    copy.start(primary);
    sendAndAwaitReceipt();
  }

  @AfterEach
  void stop() {
    primary.close();
    copy.close();
  }

  @Test
  void aPrimaryRestoredWithItsNodeIsDiagnosedOnBothSidesAfterItHasCaughtUp() throws IOException {
    backUpThenRestore(primary, copy, LEDGER, DATA);
    awaitDiagnosis(primary, "forgery 1-2", primary, "acknowledge bundle");

    send(2 * MESSAGES);

    awaitDiagnosis(copy, "forgery 1-2", primary, "contradicts the certified bundle");
    awaitDiagnosis(primary, "forgery 1-2", primary, "acknowledge bundle");
  }

  @Test
  void aLedgerRestoredWithoutItsNodeIsDiagnosedWhileShorterAndOnceLonger() throws IOException {
    copyFiles(home(primary), backup(), LEDGER);
    sendAndAwaitReceipt();

    copyFiles(backup(), home(primary), LEDGER);
    awaitDiagnosis(primary, "chain", primary, "blocks, and had");

    restart(primary, copy);
    awaitDiagnosis(primary, "chain", primary, "it ends before block");

    primary.stopFirst();
    send(4 * MESSAGES);
    primary.start(copy);
    awaitDiagnosis(primary, "chain", primary, "was replaced by");
  }

  @Test
  void aCopyRestoredWithItsNodeIsDiagnosedOnBothSides() throws IOException {
    backUpThenRestore(copy, primary, LEDGER, DATA);
    awaitDiagnosis(copy, "forgery 2-1", copy, "acknowledge bundle");

    awaitDiagnosis(primary, "stream 1-2", copy, "no longer hold bundle");
  }

  @Test
  void aNodeThatLostOnlyItsDataFolderReportsNoRestoreAndKeepsNoReceiptedBodies()
      throws IOException {
    primary.stopFirst();
    Files.move(home(primary).resolve(DATA), folder.resolve("lost"));
    primary.start(copy);

    sendAndAwaitReceipt();

    await("the primary to be healthy", () -> primary.view().unhealthy().isEmpty());
    assertEquals(List.of(), copy.view().unhealthy());
    await(
        "both ledgers to drop the message bodies",
        EXPENSIVE_POLL_INTERVAL,
        () -> holdsNoBodies(primary) && holdsNoBodies(copy));
  }

  private boolean holdsNoBodies(LedgerSide side) {
    try {
      for (long sequence = 1; sequence <= sent; sequence++) {
        if (side.view().bundle(new StreamId(primary.id(), copy.id()), sequence).isPresent()) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private LedgerSide side(long id) throws IOException {
    Path home = Files.createDirectories(folder.resolve("chain-" + id));
    Path file = home.resolve(LEDGER);
    LogLedger.create(file);
    return new LedgerSide(new RsmId(id), 1, new LogLedger(file), file.toUri(), home);
  }

  private Path home(LedgerSide side) {
    return folder.resolve("chain-" + side.id());
  }

  private Path backup() {
    return folder.resolve("backup");
  }

  private static void restart(LedgerSide side, LedgerSide other) throws IOException {
    side.stopFirst();
    side.start(other);
  }

  private void backUpThenRestore(LedgerSide side, LedgerSide other, String... parts)
      throws IOException {
    side.stopFirst();
    copyFiles(home(side), backup(), parts);
    side.start(other);
    sendAndAwaitReceipt();
    side.stopFirst();
    copyFiles(backup(), home(side), parts);
    side.start(other);
  }

  /**
   * Copies the named files or folders. Each is staged first and then moved into place atomically.
   */
  private void copyFiles(Path from, Path to, String... parts) throws IOException {
    for (String part : parts) {
      Path source = from.resolve(part);
      Path target = to.resolve(part);
      Path staging = Files.createTempDirectory(folder, "staging");
      try (Stream<Path> files = Files.walk(source)) {
        for (Path file : files.toList()) {
          Files.copy(file, staging.resolve("new").resolve(source.relativize(file)));
        }
      }
      Files.createDirectories(target.getParent());
      if (Files.isDirectory(target)) {
        Files.move(target, staging.resolve("old"));
      }
      Files.move(staging.resolve("new"), target, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /**
   * Opens a new client for the primary's ledger. A client is not reused, because it rejects a
   * ledger that has become shorter.
   */
  private LedgerDesk openClient() {
    return new LedgerDesk(
        primary.id(), new LogLedger(home(primary).resolve(LEDGER)), InstantSource.system());
  }

  private void send(int messages) throws IOException {
    try (LedgerDesk client = openClient()) {
      for (int i = 0; i < messages; i++) {
        Bytes payload = Bytes.ofUnsignedInt(++sent);
        client.send(
            copy.id(),
            List.of(new LedgerMessage(BridgeAddress.ZERO, BridgeAddress.ZERO, 0, payload)));
      }
    }
  }

  private void sendAndAwaitReceipt() throws IOException {
    send(MESSAGES);
    await("a receipt for every message", EXPENSIVE_POLL_INTERVAL, () -> link().unconfirmed() == 0);
  }

  private LinkState link() {
    try (LedgerDesk client = openClient()) {
      return client.link(copy.id());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitDiagnosis(LedgerSide side, String check, LedgerSide restored, String symptom) {
    String diagnosis = "chain " + restored.id() + " was probably restored from a backup";
    await(
        check + " to report '" + diagnosis + "' and '" + symptom + "'",
        () -> {
          for (NodeStatus.Health health : side.view().unhealthy()) {
            if (health.component().equals(check) && health.detail().contains(diagnosis)) {
              return health.detail().contains(symptom)
                  && health.remedy().contains("mallard mirror status");
            }
          }
          return false;
        });
  }

  private void await(String description, Callable<Boolean> condition) {
    await(description, PROCESS_POLL_INTERVAL, condition);
  }

  private void await(String description, Duration pollInterval, Callable<Boolean> condition) {
    waitForProcess(
        () -> description + "\n" + primary.view().unhealthy() + " and " + copy.view().unhealthy(),
        TIMEOUT,
        pollInterval,
        condition);
  }
}
