package dev.mallard.node.store;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.journal.StoreFixtures.ENTRIES;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.JournalFolder;
import dev.mallard.picsou.internal.journal.PayloadEraser;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.Epoch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that confidential bundle bodies are erased from the store's files, and that the data folder
 * is private.
 */
@Tag("GC-1")
class PrivatePayloadsTest {
  @TempDir Path parent;
  private Path folder;
  private BridgeStore store;

  @BeforeEach
  void open() throws Exception {
    folder = parent.resolve("data");
    store = BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults());
  }

  @AfterEach
  void close() {
    store.close();
  }

  /** Reopens the store, which moves the write-ahead log's values into table files. */
  private void reopen() throws Exception {
    store.close();
    open();
  }

  private PayloadEraser erase() {
    store.startErasing(Duration.ZERO);
    return store.eraser().orElseThrow();
  }

  /** Returns a body of random bytes, so that compression cannot hide it from {@link #isOnDisk}. */
  private static EncodedEntries secret(long sequence) {
    return new EncodedEntries(Bytes.random(64, new Random(sequence)));
  }

  private boolean isOnDisk(long sequence) throws IOException {
    String secret = new String(secret(sequence).encoded().toArray(), StandardCharsets.ISO_8859_1);
    try (Stream<Path> files = Files.list(folder.resolve(JournalFolder.DATABASE))) {
      for (Path file : files.toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException compacted) {
      return isOnDisk(sequence);
    }
  }

  private void build(long sequence) throws Exception {
    await(
        store.commit(
            List.of(
                new StoreWrite.Outbound(StoreFixtures.header(OUT, sequence), secret(sequence)),
                new StoreWrite.HighWater(StoreFixtures.attestation(OUT, sequence)))));
  }

  private void quack(long sequence) throws Exception {
    await(
        store.commit(
            List.of(new StoreWrite.QuackFrontier(OUT, sequence, StoreFixtures.acks(sequence)))));
  }

  private void receive(long first, long last, long executed) throws Exception {
    List<StoreWrite> writes = new ArrayList<>();
    for (long k = first; k <= last; k++) {
      writes.add(
          new StoreWrite.Inbound(
              new CertifiedBundle(
                  StoreFixtures.header(IN, k), secret(k), StoreFixtures.certificate(IN, k))));
    }
    writes.add(new StoreWrite.InboundExecuted(IN, executed, executed * ENTRIES));
    await(store.commit(writes));
  }

  @Test
  void aBodyLeavesTheFilesOnceItIsQuackedAndFullyReceipted() throws Exception {
    build(1);
    reopen();
    for (long sequence = 2; sequence <= 4; sequence++) {
      build(sequence);
    }
    quack(3);
    assertTrue(isOnDisk(1) && isOnDisk(2));
    PayloadEraser eraser = erase();

    eraser.onReceipted(OUT, 3 * ENTRIES - 1);
    waitFor("bodies 1 and 2 are erased", () -> !isOnDisk(1) && !isOnDisk(2));
    assertTrue(store.readHeaderIfContiguous(OUT, 3, 4).isPresent());

    eraser.onReceipted(OUT, 4 * ENTRIES);
    waitFor("body 3 is erased", () -> !isOnDisk(3));
    assertEquals(secret(4), store.loadSource(OUT).outbound().getFirst().body());

    quack(4);
    waitFor("body 4 is erased", () -> !isOnDisk(4));
  }

  @Test
  void aBodyThatIsBuiltAgainIsErasedAgainAndNeverSignedDifferently() throws Exception {
    build(1);
    build(2);
    quack(2);
    erase().onReceipted(OUT, 2 * ENTRIES);
    waitFor("the bodies are erased", () -> !isOnDisk(1) && !isOnDisk(2));

    build(1);
    waitFor("body 1 is erased again", () -> !isOnDisk(1));

    assertEquals(Optional.of(StoreFixtures.attestation(OUT, 1)), store.readAttested(OUT, 1));
    Attestation other =
        new Attestation(OUT, Epoch.FIRST, 1, ENTRIES, StoreFixtures.hash(9), StoreFixtures.hash(9));
    assertInstanceOf(
        ConflictingWriteException.class,
        StoreFixtures.failureOf(store.commit(List.of(new StoreWrite.HighWater(other)))));
    waitFor("the contradiction is kept", () -> store.contradiction().isPresent());
  }

  @Test
  void executedBundlesLeaveTheFilesEvenIfAnEarlierReleaseKeptThousands() throws Exception {
    receive(1, 3_000, 2_999);
    reopen();
    assertTrue(isOnDisk(1));

    erase().retain(IN, 0);
    waitFor("executed bundles are erased", () -> !isOnDisk(1) && !isOnDisk(2_999));
    assertEquals(List.of(StoreFixtures.header(IN, 3_000)), store.loadDestination(IN).held());

    receive(3_001, 3_001, 3_001);
    waitFor("the rest is erased", () -> !isOnDisk(3_000) && !isOnDisk(3_001));
    reopen();
    assertEquals(
        new RecoveredDestination(3_001, 3_001 * ENTRIES, List.of()), store.loadDestination(IN));
  }

  @Test
  void theLastExecutedBundleCanStayAsACheckpoint() throws Exception {
    receive(1, 2, 2);

    erase().retain(IN, 1);

    waitFor("bundle 1 is erased", () -> !isOnDisk(1));
    assertTrue(store.readInbound(IN, 2).isPresent());
  }

  @Test
  void toStringDoesNotRevealABody() {
    assertFalse(secret(1).toString().contains(secret(1).encoded().toUnprefixedHexString()));
  }

  @Test
  void aNewFolderIsPrivateAndAnOpenOneIsRestrictedWithItsMigrationLeftovers() throws Exception {
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
    List<Path> folders =
        List.of(
            folder,
            folder.resolve(JournalFolder.DATABASE),
            Files.createDirectory(folder.resolve(StoreMigration.ORIGINAL)));
    for (Path each : folders) {
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    reopen();

    for (Path each : folders) {
      assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(each)));
    }
  }
}
