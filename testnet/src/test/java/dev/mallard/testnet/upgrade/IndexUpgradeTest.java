package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.fixture.Seeds;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the message index with that of release 0.2.0, which has rows for each message. Both must
 * return the same pages and cursors under seeded updates with reorgs, rewinds, pruning and
 * restarts. A rollback and a second upgrade must lose no message.
 */
@Tag("system")
final class IndexUpgradeTest {
  private static final int FEW = 500;
  private static final int ALL = 100_000;

  @TempDir Path temp;

  static LongStream seeds() {
    return Seeds.range(1, 1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("daily")
  @Tag("old-release")
  void anUpgradedIndexRespondsAsTheReleaseDoes(long seed) throws Exception {
    List<String> expected = runRelease(temp.resolve("released"), seed, FEW, 0, 200);
    Path upgraded = temp.resolve("upgraded");

    List<String> responses = new ArrayList<>(runRelease(upgraded, seed, FEW, 0, 100));
    responses.addAll(IndexScript.run(upgraded, seed, FEW, 100, 200));

    assertTrue(expected.size() > 10_000, "the queries find messages");
    assertIterableEquals(expected, responses);
  }

  @Test
  @Tag("daily")
  @Tag("old-release")
  void theMessagesFromBeforeAndDuringARollbackAreKept() throws Exception {
    Path steady = temp.resolve("steady");
    Path rolledBack = temp.resolve("rolled-back");
    IndexScript.run(steady, 1, ALL, 0, IndexScript.FIRST_REWIND);

    IndexScript.run(rolledBack, 1, ALL, 0, 20);
    runRelease(rolledBack, 1, ALL, 20, 40);
    IndexScript.run(rolledBack, 1, ALL, 40, IndexScript.FIRST_REWIND);

    List<String> expected = messages(steady);
    assertTrue(expected.size() > FEW);
    assertIterableEquals(expected, messages(rolledBack));
  }

  @Test
  @Tag("daily")
  @Tag("old-release")
  void unlikeTheReleaseItWithholdsTheReceiptOfAFailureWhoseResponseNeedsARetry() throws Exception {
    Path reported = temp.resolve("reported.txt");
    ReleasedProgram.V0_2_0.runClass(
        IndexScript.UnhandledResponses.class, temp, temp.resolve("released"), reported);

    assertEquals(List.of("EXECUTED", "FAILED", "EXPIRED"), Files.readAllLines(reported));
    assertEquals(
        List.of("EXECUTED"), IndexScript.UnhandledResponses.reported(temp.resolve("current")));
  }

  @Test
  void backfilledMessagesSurviveARollback() throws Exception {
    rollBackAfterABackfill(ReleasedProgram.NEWEST);
  }

  static List<ReleasedProgram> olderReleases() {
    return ReleasedProgram.olderFrom(ReleasedProgram.V0_3_0);
  }

  @ParameterizedTest
  @MethodSource("olderReleases")
  @Tag("daily")
  @Tag("old-release")
  void backfilledMessagesSurviveARollbackToAnOlderRelease(ReleasedProgram release)
      throws Exception {
    rollBackAfterABackfill(release);
  }

  private void rollBackAfterABackfill(ReleasedProgram release) throws Exception {
    StreamId stream = StreamId.parse("3-1");
    Path steady = temp.resolve("steady");
    Path rolledBack = temp.resolve("rolled-back");
    for (Path folder : List.of(steady, rolledBack)) {
      IndexScript.run(folder, 1, ALL, 0, 10);
      try (BridgeStore store = IndexScript.open(folder, ALL)) {
        OutboxEntry entry =
            new OutboxEntry(1, Bytes.of(1), Bytes.of(2), 0, 0, 0, BigInteger.ONE, Bytes.EMPTY);
        store.messages().onOlderEntries(stream, 1, 1, List.of(entry), List.of(), 1);
      }
    }
    IndexScript.run(steady, 1, ALL, 10, 25);
    release.runClass(
        IndexScript.class, temp, rolledBack, 1, ALL, 10, 25, temp.resolve("responses.txt"));

    assertIterableEquals(
        IndexScript.run(steady, 1, ALL, 25, 40), IndexScript.run(rolledBack, 1, ALL, 25, 40));
    assertTrue(messages(rolledBack).contains("3-1-1 0"));
  }

  private List<String> runRelease(Path store, long seed, int kept, int from, int end)
      throws Exception {
    Path responses = temp.resolve("responses.txt");
    ReleasedProgram.V0_2_0.runClass(
        IndexScript.class, temp, store, seed, kept, from, end, responses);
    return Files.readAllLines(responses);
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
