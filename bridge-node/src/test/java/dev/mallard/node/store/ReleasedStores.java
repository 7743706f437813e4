package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.attestation;
import static dev.mallard.picsou.internal.journal.StoreFixtures.body;
import static dev.mallard.picsou.internal.journal.StoreFixtures.certificate;
import static dev.mallard.picsou.internal.journal.StoreFixtures.cursor;
import static dev.mallard.picsou.internal.journal.StoreFixtures.header;
import static dev.mallard.picsou.internal.journal.StoreFixtures.identity;
import static dev.mallard.picsou.internal.journal.StoreFixtures.inbound;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Unpacks and checks the fixture stores that earlier releases wrote by running {@link StoreSample}.
 */
final class ReleasedStores {
  static final Path JOURNAL_1 = Path.of("src/test/fixtures/863a9a30");
  static final Path JOURNAL_2 = Path.of("src/test/fixtures/1b2c32ae");
  static final Path WITH_FINALIZED_STATE = Path.of("src/test/fixtures/46f7d67f");
  static final Path INDEXED_BY_BUNDLE = Path.of("src/test/fixtures/01c387d3");
  static final Path WITH_HISTORY = Path.of("src/test/fixtures/f25eae4b4");
  static final Path WITH_ROUTES = Path.of("src/test/fixtures/5c1ed1e79");
  static final Map<RsmId, BridgeAddress> INBOXES = Map.of(OUT.destination(), StoreSample.INBOX);

  private ReleasedStores() {}

  static Path unpack(Path release, Path folder) throws IOException {
    Path database = Files.createDirectories(folder.resolve("db"));
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(release.resolve("store.zip")))) {
      for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
        Files.copy(zip, database.resolve(file.getName()));
      }
    }
    return folder;
  }

  static BridgeStore open(Path folder) throws StoreException {
    return BridgeStore.open(
        folder, identity(), StoreLimits.defaults(), UnaryOperator.identity(), Map.of(), INBOXES);
  }

  /** Returns the hash of each file in a database folder, by file name. */
  static Map<String, Hash32> files(Path database) throws IOException {
    Map<String, Hash32> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.list(database)) {
      for (Path file : files.toList()) {
        hashes.put(
            file.getFileName().toString(), KeccakAccumulator.keccak(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  /**
   * Asserts that the store holds all records of {@link StoreSample}, and refuses attestations that
   * conflict with them.
   */
  static void assertComplete(Path release, Path folder) throws Exception {
    try (BridgeStore store = open(folder)) {
      assertEquals(
          new RecoveredSource(
              Optional.of(cursor(5)),
              5,
              Optional.of(attestation(OUT, 5)),
              2,
              StoreSample.acks(),
              List.of(outbound(3, true), outbound(4, true), outbound(5, false))),
          store.loadSource(OUT));
      assertEquals(
          new RecoveredDestination(2, 6, List.of(header(IN, 3), header(IN, 4))),
          store.loadDestination(IN));
      for (long sequence = 1; sequence <= 5; sequence++) {
        assertEquals(
            sequence == 1 || sequence == 5 ? Optional.empty() : Optional.of(inbound(sequence)),
            store.readInbound(IN, sequence));
        assertEquals(Optional.of(attestation(OUT, sequence)), store.readAttested(OUT, sequence));
        assertInstanceOf(
            ConflictingWriteException.class,
            StoreFixtures.failureOf(
                store.commit(
                    List.of(new StoreWrite.HighWater(StoreSample.conflicting(sequence))))));
      }
      assertEquals(List.of(StoreSample.evidence()), store.readEvidence(OUT));
      assertEquals(List.of(new EpochStart(StoreSample.table(), 1)), store.loadStakes(OUT));
      assertEquals(
          Files.readAllLines(release.resolve("messages.txt")), StoreSample.messages(store));
    }
  }

  private static RecoveredSource.Outbound outbound(long sequence, boolean isCertified) {
    return new RecoveredSource.Outbound(
        header(OUT, sequence),
        body(sequence),
        isCertified ? Optional.of(certificate(OUT, sequence)) : Optional.empty());
  }
}
