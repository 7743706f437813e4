package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Continues {@link IndexScript} on indexes that past releases have written. Release 0.2.0 has rows
 * for each message. Its converted index must return the same pages and cursors under updates with
 * reorgs, rewinds, pruning and restarts. A rollback and a second upgrade must lose no message.
 */
@Tag("system")
final class IndexUpgradeTest {
  private static final Path FIXTURES = Path.of("src/test/fixtures");
  private static final int FEW = 500;
  private static final int ALL = 100_000;

  @TempDir Path temp;

  @Test
  @Tag("daily")
  void anUpgradedIndexRespondsAsTheReleaseDoes() throws Exception {
    List<String> expected;
    try (InputStream text =
        new GZIPInputStream(Files.newInputStream(FIXTURES.resolve("46f7d67f/responses.txt.gz")))) {
      expected = new String(text.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }

    assertTrue(expected.size() > 10_000, "the queries find messages");
    assertIterableEquals(expected, IndexScript.run(unpack("46f7d67f/index.zip"), 1, FEW, 100, 200));
  }

  @Test
  @Tag("daily")
  void theMessagesFromBeforeAndDuringARollbackAreKept() throws Exception {
    Path steady = temp.resolve("steady");
    Path rolledBack = unpack("46f7d67f/rolled-back.zip");
    IndexScript.run(steady, 1, ALL, 0, IndexScript.FIRST_REWIND);
    IndexScript.run(rolledBack, 1, ALL, 40, IndexScript.FIRST_REWIND);

    List<String> expected = messages(steady);
    assertTrue(expected.size() > FEW);
    assertIterableEquals(expected, messages(rolledBack));
  }

  @Test
  void theReceiptOfAFailureIsWithheldIfItsResponseNeedsARetry() throws Exception {
    assertEquals(List.of("EXECUTED"), IndexScript.UnhandledResponses.reported(temp));
  }

  @Test
  void backfilledMessagesSurviveARollback() throws Exception {
    Path rolledBack = backfilled("rolled-back");
    ReleasedProgram.NEWEST.runClass(
        IndexScript.class, temp, rolledBack, 1, ALL, 10, 25, temp.resolve("responses.txt"));
    assertContinuesAfterRollback(rolledBack);
  }

  @ParameterizedTest
  @ValueSource(strings = {"01c387d3", "f25eae4b4"})
  @Tag("daily")
  void backfilledMessagesSurviveARollbackToAnOlderRelease(String release) throws Exception {
    assertContinuesAfterRollback(unpack(release + "/rolled-back.zip"));
  }

  /** Returns a store after the first ten steps and a backfill of one message. */
  private Path backfilled(String name) throws StoreException {
    Path folder = temp.resolve(name);
    IndexScript.run(folder, 1, ALL, 0, 10);
    try (BridgeStore store = IndexScript.open(folder, ALL)) {
      OutboxEntry entry =
          new OutboxEntry(1, Bytes.of(1), Bytes.of(2), 0, 0, 0, BigInteger.ONE, Bytes.EMPTY);
      store.messages().onOlderEntries(StreamId.parse("3-1"), 1, 1, List.of(entry), List.of(), 1);
    }
    return folder;
  }

  /** Checks a {@link #backfilled} store on which a past release has run steps 10 to 24. */
  private void assertContinuesAfterRollback(Path rolledBack) throws StoreException {
    Path steady = backfilled("steady");
    IndexScript.run(steady, 1, ALL, 10, 25);

    assertIterableEquals(
        IndexScript.run(steady, 1, ALL, 25, 40), IndexScript.run(rolledBack, 1, ALL, 25, 40));
    assertTrue(messages(rolledBack).contains("3-1-1 0"));
  }

  private Path unpack(String fixture) throws IOException {
    Path database = Files.createDirectories(temp.resolve("unpacked/db"));
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(FIXTURES.resolve(fixture)))) {
      for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
        Files.copy(zip, database.resolve(file.getName()));
      }
    }
    return database.getParent();
  }

  /** Returns each message's id and number of stages, sorted. */
  private static List<String> messages(Path folder) throws StoreException {
    List<String> found = new ArrayList<>();
    try (BridgeStore store = IndexScript.open(folder, ALL)) {
      assertEquals(Optional.empty(), store.indexFailure());
      Optional<String> before = Optional.empty();
      do {
        MessageIndex.Page page =
            store
                .messages()
                .search(
                    new MessageQuery(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        before,
                        200));
        page.messages()
            .forEach(message -> found.add(message.id() + " " + message.status().times().size()));
        before = page.next();
      } while (before.isPresent());
    }
    return found.stream().sorted().toList();
  }
}
