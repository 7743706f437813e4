package dev.mallard.node.store;

import static dev.mallard.node.store.FinalizedStateSample.REMOTE;
import static dev.mallard.node.store.ReleasedStores.INDEXED_BY_BUNDLE;
import static dev.mallard.node.store.ReleasedStores.JOURNAL_2;
import static dev.mallard.node.store.ReleasedStores.WITH_FINALIZED_STATE;
import static dev.mallard.node.store.ReleasedStores.WITH_HISTORY;
import static dev.mallard.node.store.ReleasedStores.WITH_ROUTES;
import static dev.mallard.node.store.ReleasedStores.assertComplete;
import static dev.mallard.node.store.ReleasedStores.files;
import static dev.mallard.node.store.ReleasedStores.open;
import static dev.mallard.node.store.ReleasedStores.unpack;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.index.IndexCorrection;
import dev.mallard.node.store.index.IndexColumns;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.node.store.index.rows.RowKind;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreDatabase.Mode;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.Hash32;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the store that each release wrote. Its records must still be encoded identically, and
 * converted messages must equal newly indexed ones. A store of a newer version must be left
 * unchanged.
 */
class ReleasedStoreTest {
  private static final List<Family> EMPTIED =
      List.of(IndexColumns.MESSAGE, IndexColumns.ARRIVAL, IndexColumns.SENDER);

  @TempDir Path folder;

  static List<Path> releases() {
    return List.of(JOURNAL_2, WITH_FINALIZED_STATE, INDEXED_BY_BUNDLE, WITH_HISTORY, WITH_ROUTES);
  }

  static List<Path> releasesWithHistory() {
    return List.of(WITH_HISTORY, WITH_ROUTES);
  }

  static List<Path> releasesWithFinalizedState() {
    return List.of(WITH_FINALIZED_STATE, INDEXED_BY_BUNDLE, WITH_HISTORY, WITH_ROUTES);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theReleasedStoreIsReadInFull(Path release) throws Exception {
    assertComplete(release, unpack(release, folder));
    try (BridgeStore store = open(folder)) {
      MessageRecord transfer = store.messages().find(OUT, 1).orElseThrow();
      assertEquals(TokenTransfer.read(body(1, 100).encoded()), transfer.transfer());
      assertEquals(
          Map.of(1L, new TransferDelay(4, TransferDelay.State.PAUSE, 9_600)),
          store.messages().delayed(OUT, true));
      assertEquals(Map.of(1L, 3L), store.messages().unhandledResponses(OUT));
      assertEquals(
          Optional.of(Bytes.of(9, 8)),
          store.messages().find(IN, 2).orElseThrow().status().reason());
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithFinalizedState")
  void theReleasedFinalizedStateIsReadInFull(Path release) throws Exception {
    try (BridgeStore store = open(unpack(release, folder))) {
      FinalizedState state = store.finalizedState();
      assertEquals(Optional.of(FinalizedStateSample.registry()), state.registry());
      assertEquals(Optional.of(FinalizedStateSample.origin()), state.origin(REMOTE));
      assertEquals(Optional.of(FinalizedStateSample.trusted()), state.trusted(REMOTE));
      assertEquals(FinalizedStateSample.replaced(), state.replaced(REMOTE));
    }
  }

  @Test
  void everyRecordIsEncodedAsTheReleaseEncodedIt() throws Exception {
    Path fresh = folder.resolve("fresh");
    StoreSample.main(new String[] {fresh.toString(), folder.resolve("messages.txt").toString()});
    assertSameRecords(JOURNAL_2, fresh);
  }

  @Test
  void theFinalizedStateIsEncodedAsTheReleaseEncodedIt() throws Exception {
    Path fresh = folder.resolve("fresh");
    FinalizedStateSample.main(
        new String[] {fresh.toString(), folder.resolve("messages.txt").toString()});
    assertSameRecords(WITH_FINALIZED_STATE, fresh);
  }

  @Test
  void theIndexByBundleIsEncodedAsTheReleaseEncodedIt() throws Exception {
    Path fresh = folder.resolve("fresh");
    FinalizedStateSample.main(
        new String[] {fresh.toString(), folder.resolve("messages.txt").toString()});
    Path released = unpack(INDEXED_BY_BUNDLE, folder.resolve("released"));
    Path upgraded = unpack(INDEXED_BY_BUNDLE, folder.resolve("upgraded"));
    open(upgraded).close();
    assertSameRecords(upgraded, fresh, BridgeStore.FAMILIES);

    // Delete the kinds of index rows that were added after that release, which never reads them.
    // All other records must equal the ones that it wrote.
    try (StoreDatabase database = openDatabase(fresh);
        RecordBatch batch = database.newBatch()) {
      batch.deleteRange(RowKind.FAMILY, RowKind.POINTER.end(), RowKind.DELAY.end());
      database.write(batch, false);
    }
    assertSameRecords(released, fresh, BridgeStore.FAMILIES);
  }

  @ParameterizedTest
  @MethodSource("releasesWithHistory")
  void theIndexWithLookUpsIsEncodedAsTheReleaseEncodedIt(Path release) throws Exception {
    Path fresh = folder.resolve("fresh");
    FinalizedStateSample.main(
        new String[] {fresh.toString(), folder.resolve("messages.txt").toString()});
    assertSameRecords(unpack(release, folder.resolve("released")), fresh, BridgeStore.FAMILIES);
  }

  @ParameterizedTest
  @MethodSource("releasesWithHistory")
  void theReleasedHistoryIsReadInFull(Path fixtures) throws Exception {
    Path release = fixtures.resolve("history");
    try (BridgeStore store = open(unpack(release, folder))) {
      MessageIndex index = store.messages();
      assertEquals(
          Files.readAllLines(release.resolve("messages.txt")), StoreSample.messages(store));
      assertEquals(Ranges.of(3, 3), index.coverage(OUT).missingEntries(4));
      assertEquals(Ranges.of(10, 20).with(30, 40), index.coverage(OUT).blocks());
      assertEquals(Optional.of(HistorySample.PROGRESS), index.progress(OUT, HistorySample.READER));
      assertEquals(EntryFact.Refund.PAID, index.refund(OUT, 1));
      assertEquals(Map.of(2L, HistorySample.DELAY), index.delayed(OUT, true));

      long id = HistorySample.DELAY.id();
      assertTrue(
          index.write(facts ->
              facts.inBlock(41).onDelayEnded(OUT, id, TransferDelay.State.RELEASED, true)));
      assertEquals(Map.of(), index.delayed(OUT, true), "the stored delay is found by its ID");
    }
  }

  @Test
  void theReleasedTransfersOfARouteAreReadInFull() throws Exception {
    Path release = WITH_ROUTES.resolve("routes");
    try (BridgeStore store = open(unpack(release, folder))) {
      IndexCorrection correction = RouteIndexSample.list(store);
      assertEquals(
          Map.of(IN.source(), RouteIndexSample.BRIDGE),
          correction.earlier(List.of(IN), /* onlyFromContracts= */ true));
      assertFalse(correction.run(/* isLocalAssumed= */ false), "the listing is unchanged");
      assertEquals(
          Files.readAllLines(release.resolve("messages.txt")), StoreSample.messages(store));
      for (int index = 1; index <= RouteIndexSample.DELAYS.size(); index++) {
        MessageRecord message = store.messages().find(IN, index).orElseThrow();
        assertEquals(MessageRecord.Route.LISTED, message.route());
        assertEquals(
            RouteIndexSample.entry(index).payload(), message.transfer().orElseThrow().head());
        assertEquals(Optional.of(RouteIndexSample.DELAYS.get(index - 1)), message.status().delay());
      }
    }
  }

  /**
   * Asserts that an earlier release's store has the same records as a fresh store. Opening a store
   * converts its message index, so the index is compared only after that, and all other records
   * both before and after.
   */
  private void assertSameRecords(Path release, Path fresh) throws Exception {
    Path store = unpack(release, folder.resolve("released"));
    List<Family> unconverted = new ArrayList<>(BridgeStore.FAMILIES);
    unconverted.removeAll(EMPTIED);
    unconverted.removeAll(List.of(Family.DEFAULT, IndexColumns.TRANSACTION));
    assertSameRecords(store, fresh, unconverted);
    open(store).close();
    assertSameRecords(store, fresh, BridgeStore.FAMILIES);
  }

  private static void assertSameRecords(Path store, Path fresh, List<Family> families)
      throws Exception {
    try (StoreDatabase released = openDatabase(store);
        StoreDatabase current = openDatabase(fresh)) {
      for (Family family : families) {
        List<String> expected = records(released, family);
        assertEquals(EMPTIED.contains(family), expected.isEmpty(), family.title());
        assertEquals(
            expected,
            records(current, family),
            family.title() + " changed: raise JournalFolder.FORMAT and add a migration");
      }
    }
  }

  @Test
  void aNewerStoreIsRefusedAsNewerAndNoFileChanges() throws Exception {
    for (String key : List.of("format", "identity")) {
      Path store = unpack(JOURNAL_2, folder.resolve(key));
      open(store).close();
      try (StoreDatabase database = openDatabase(store)) {
        database.putDurably(
            JournalColumns.META, key.getBytes(StandardCharsets.UTF_8), new byte[] {3});
      }
      Map<String, Hash32> before = files(store.resolve("db"));
      String message = assertThrows(StoreException.class, () -> open(store)).getMessage();
      assertTrue(message.contains("newer version") && !message.contains("damaged"), message);
      assertEquals(before, files(store.resolve("db")));
    }
  }

  private static StoreDatabase openDatabase(Path store) throws StoreException {
    return StoreDatabase.open(
        store, store.resolve("db"), StoreLimits.defaults(), BridgeStore.FAMILIES, Mode.WRITE);
  }

  private static List<String> records(StoreDatabase database, Family family) throws StoreException {
    List<String> records = new ArrayList<>();
    database.scanAll(
        family, row -> records.add(Bytes.wrap(row.key()) + "=" + Bytes.wrap(row.value())));
    return records;
  }
}
