package dev.mallard.node.store.index;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.fixture.Seeds;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.coverage.CoverageTable;
import dev.mallard.node.store.index.rows.IndexBatch;
import dev.mallard.node.store.index.rows.Position;
import dev.mallard.node.store.index.rows.RowKind;
import dev.mallard.node.store.index.rows.Term;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreDatabase.Mode;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.rocksdb.RocksDB;

/** Tests the index's tables, mostly without its thread and against {@link IndexModel}. */
class MessageTableTest {
  private static final int KEPT = 300;
  private static final Bytes CONTRACT = Bytes.repeat((byte) 1, 20);
  private static final Bytes APPLICATION =
      Bytes.concatenate(Bytes.repeat((byte) 0, 19), Bytes.of(5));

  /**
   * The addresses in the test messages. The last two begin with the same bytes, as an Algorand
   * sender's address and its transfer's ticket do. A ticket names the TokenBridge's record of a
   * transfer.
   */
  private static final List<Bytes> ADDRESSES =
      List.of(
          CONTRACT,
          APPLICATION,
          Bytes.repeat((byte) 2, 20),
          Bytes.repeat((byte) 3, 20),
          Bytes.concatenate(Bytes.repeat((byte) 3, 19), Bytes.of(9)));

  private final Random random = new Random(0);
  private final IndexModel model = new IndexModel();
  private final TokenBridges bridges = new TokenBridges();
  private StoreDatabase database;
  private MessageTable table;
  private MessageSearch search;

  @BeforeEach
  void create(@TempDir Path folder) throws StoreException {
    RocksDB.loadLibrary();
    bridges.add(OUT.source(), BridgeAddress.of(CONTRACT.toArray()));
    bridges.add(IN.source(), BridgeAddress.of(APPLICATION.toArray()));
    database =
        StoreDatabase.open(
            folder, folder, StoreLimits.defaults(), BridgeStore.FAMILIES, Mode.CREATE);
    open(KEPT);
  }

  private void open(int kept) throws StoreException {

    table = new MessageTable(database, new StoreMetrics(), kept);
    search = new MessageSearch(database, 200, bridges, OUT.source());
    table.recover();
  }

  @AfterEach
  void close() {
    table.close();
    database.close();
  }

  static LongStream seeds() {
    return Seeds.range(1, 3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void searchesAndChangesMatchTheModel(long seed) throws StoreException {
    random.setSeed(seed);
    for (int step = 0; step < 200; step++) {
      for (int left = random.nextInt(4); left >= 0; left--) {
        StreamId stream = pick(List.of(OUT, IN));
        long first = 1 + 20L * step + random.nextInt(300);
        if (random.nextInt(12) == 0) {
          table.apply(new MessageUpdate.Rewound(stream, first - 1, true));
          model.remove(stream, first, Long.MAX_VALUE);
        } else {
          add(bundle(stream, first, pick(List.of(1, 2, 9, 63, 64, 65, 130))));
        }
      }
      table.flush(false);
      model.prune(KEPT);
      assertLookupsMatchRuns();
      if (random.nextInt(10) == 0) {
        table.close();
        model.reopen();
        if (random.nextBoolean()) {
          writeAsRelease(bundle(IN, 1 + 20L * step + random.nextInt(300), 1 + random.nextInt(99)));
        }
        open(KEPT);
        model.prune(KEPT);
      }
      assertMatchesModel(20L * step + random.nextInt(300));
    }
  }

  /** Small steps make pruning delete row by row, and large ones make it use range deletions. */
  @ParameterizedTest
  @CsvSource({"1,false", "10,false", "200,false", "1,true", "200,true"})
  @Tag("G-4")
  void onlyTheRowsOfTheNewestMessagesStay(int step, boolean hasRepeats) throws StoreException {
    for (int index = 1; index <= 600; index++) {
      for (StreamId stream : List.of(OUT, IN)) {
        add(bundle(stream, index, 1));
        addOutcome(stream, index);
        if (hasRepeats) {
          addOutcome(stream, 1 + random.nextInt(index));
        }
      }
      if (index % step == 0) {
        table.flush(index < 600);
        assertTrue(rows(RowKind.RECORD) + rows(RowKind.POINTER) <= 2 * (KEPT + KEPT / 8));
      }
    }

    assertEquals(2 * KEPT, rows(RowKind.RECORD) + rows(RowKind.POINTER));
    assertEquals(KEPT, rows(IndexColumns.STAGE));
    int unswept = rows(IndexColumns.TRANSACTION) - KEPT;
    assertTrue(unswept >= 0 && unswept <= (hasRepeats ? KEPT / 3 : 0), unswept + " rows remain");
  }

  @Test
  void underLoadABundleTakesTwoRows() throws StoreException {
    add(bundle(OUT, 1, 64));
    table.flush(true);
    add(bundle(OUT, 65, 64));
    table.flush(true);

    int rows = 0;
    for (Family family : BridgeStore.FAMILIES) {
      rows += rows(family);
    }
    assertEquals(2 * 2 + rows(RowKind.TOTALS) + rows(RowKind.COVERAGE), rows);
  }

  @Test
  void unwrittenMessagesDoNotShortenAPage() throws StoreException {
    add(bundle(OUT, 1, 50));
    table.flush(false);
    MessageQuery query =
        MessageQuery.of(new MessageParty(CONTRACT, MessageParty.Role.ANY), Optional.empty(), 5);
    MessageIndex.Page before = search.search(query, List.of());

    add(bundle(OUT, 51, 2_000));

    assertEquals(before, search.search(query, List.of()));
  }

  @Test
  void anInterruptedMigrationContinues() throws StoreException {
    table.close();
    writeAsRelease(bundle(OUT, 1, 2 * RowMigration.STEP_MESSAGES + 1));
    try (IndexBatch batch = new IndexBatch(database, new StoreMetrics())) {
      RunWriter writer = new RunWriter(database, batch, new CoverageTable(database, batch, KEPT));
      writer.recover();
      assertTrue(new RowMigration(database, batch, writer).step());
    }

    open(10_000);

    assertIterableEquals(
        model.stored().reversed().stream().map(MessageTableTest::position).toList(), positions());
    assertEquals(model.find(OUT, 7), search.find(OUT, 7));
    for (Family family :
        List.of(
            IndexColumns.MESSAGE,
            IndexColumns.ARRIVAL,
            IndexColumns.SENDER,
            IndexColumns.TRANSACTION)) {
      assertEquals(0, rows(family), family.title());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, record",
    "1, 1, key",
    "9, 1, version",
    "9, 5, record",
    "9, 5, pointer",
    "9, 5, key",
    "2049, 2049, record",
    "2050, 2048, pointer"
  })
  void aMigrationSkipsOnlyTheDamagedRow(int count, long damaged, String part)
      throws StoreException {
    table.close();
    writeAsRelease(bundle(OUT, 1, count));
    byte[] key = StoreKeys.numbered(OUT, damaged);
    byte[] arrival = IndexColumns.arrival(damaged);
    try (RecordBatch batch = database.newBatch()) {
      switch (part) {
        case "record" -> batch.put(IndexColumns.MESSAGE, key, new byte[] {5});
        case "version" -> batch.put(IndexColumns.MESSAGE, key, new byte[] {99});
        case "pointer" -> batch.put(IndexColumns.ARRIVAL, arrival, new byte[3]);
        default -> {
          batch.delete(IndexColumns.ARRIVAL, arrival);
          batch.put(IndexColumns.ARRIVAL, new byte[] {1}, key);
        }
      }
      database.write(batch, false);
    }

    StoreMetrics metrics = new StoreMetrics();
    for (int start = 0; start < 2; start++) {
      try (RocksMessageIndex index =
          new RocksMessageIndex(
              database, OUT.source(), StoreLimits.defaults(), metrics, Map.of())) {
        assertEquals(Optional.empty(), index.failure());
      }
      assertEquals(1, metrics.get(StoreMetrics.Counter.INDEX_LOST_MESSAGES));
    }

    open(10_000);
    for (long index = 1; index <= count; index++) {
      assertEquals(
          index == damaged ? Optional.empty() : model.find(OUT, index), search.find(OUT, index));
    }
    MessageQuery sameTransaction =
        new MessageQuery(
            Optional.empty(),
            Optional.of(hash(damaged / 50)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            100);
    assertIterableEquals(
        model.search(sameTransaction).stream().filter(each -> each.index() != damaged).toList(),
        search.search(sameTransaction, List.of()).messages());
    assertEquals(0, rows(IndexColumns.MESSAGE) + rows(IndexColumns.ARRIVAL));
  }

  @Test
  @Timeout(60)
  void aPeersQueryDoesNotWaitForDeferredWrites() throws Exception {
    Semaphore writing = new Semaphore(0);
    CompletableFuture<Void> resume = new CompletableFuture<>();
    try (RocksMessageIndex index =
        new RocksMessageIndex(
            database, OUT.source(), StoreLimits.defaults(), new StoreMetrics(), Map.of())) {
      index.setChangeListener(_ -> {
        writing.release();
        resume.join();
      });
      List<Outcome> outcomes = Collections.nCopies(WritePacer.BUSY_MESSAGES, Outcome.EXECUTED);
      index.onFinal(IN, 1, outcomes, MessageStage.EXECUTED, hash(1), 1_000);
      index.start();
      try {
        writing.acquire();
        long waits = waitCount();

        assertEquals(hash(1), index.facts(IN, 1).getFirst().transaction());

        assertEquals(waits, waitCount());
      } finally {
        resume.complete(null);
      }
    }
  }

  private static long waitCount() {
    return ManagementFactory.getThreadMXBean()
        .getThreadInfo(Thread.currentThread().threadId())
        .getWaitedCount();
  }

  private void add(List<MessageRecord> messages) throws StoreException {
    MessageRecord last = messages.getLast();
    List<MessageIndex.Change> expected = new ArrayList<>();
    if (model.find(last.stream(), last.index()).isEmpty()) {
      model.put(messages);
      expected.add(
          new MessageIndex.Change(last.stream(), messages.getFirst().index(), last.index()));
    }
    table.apply(new MessageUpdate.Entries(messages));
    assertEquals(expected, table.takeChanges());
  }

  private void addOutcome(StreamId stream, long index) throws StoreException {
    StageRange range = StageRange.of(index, List.of(Outcome.EXECUTED), hash(-index), 1);
    table.apply(new MessageUpdate.Outcomes(stream, MessageStage.EXECUTED.code(), range));
    assertEquals(List.of(new MessageIndex.Change(stream, index, index)), table.takeChanges());
  }

  /**
   * Writes a bundle to the index in an earlier release's format, which has separate rows for each
   * message.
   */
  private void writeAsRelease(List<MessageRecord> bundle) throws StoreException {
    List<MessageRecord> messages =
        bundle.stream()
            .map(each -> each.withTransfer(each.transfer(), TransferAccounts.NONE))
            .toList();
    RecordWriter out = new RecordWriter(IndexColumns.RECORD_BYTES_MAX);
    try (RecordBatch batch = database.newBatch()) {
      long arrival = 1;
      for (MessageRecord message : messages) {
        byte[] key = StoreKeys.numbered(message.stream(), message.index());
        new JournalOneMessage(arrival, message).write(out, batch);
        batch.put(IndexColumns.SENDER, StoreKeys.numbered(CONTRACT, arrival), key);
        batch.put(IndexColumns.ARRIVAL, IndexColumns.arrival(arrival++), key);
      }
      database.write(batch, false);
    }
    model.put(messages);
  }

  private void assertMatchesModel(long index) throws StoreException {
    StreamId stream = pick(List.of(OUT, IN));
    assertEquals(model.find(stream, index), search.find(stream, index));
    assertIterableEquals(
        model.stored().reversed().stream().map(MessageTableTest::position).toList(), positions());
    assertEquals(
        2 * new RunTable(database).pointers(0, -1).size(),
        rows(RowKind.RECORD) + rows(RowKind.POINTER));
    int criterion = random.nextInt(6);
    Bytes account = account();
    BridgeAddress address = BridgeAddress.of(pick(ADDRESSES).toArray());
    MessageParty party = new MessageParty(account, pick(List.of(MessageParty.Role.values())));
    List<MessageRecord> found = new ArrayList<>();
    Optional<String> before = Optional.empty();
    MessageQuery query;
    do {
      query =
          new MessageQuery(
              Optional.of(stream).filter(_ -> criterion == 1),
              Optional.of(hash(index / 50)).filter(_ -> criterion == 2),
              Optional.of(account).filter(_ -> criterion == 3),
              Optional.of(address).filter(_ -> criterion == 4),
              Optional.of(party).filter(_ -> criterion == 5),
              Optional.empty(),
              before,
              pick(List.of(1, 30, 200)));
      MessageIndex.Page page = search.search(query, List.of());
      found.addAll(page.messages());
      before = page.next();
    } while (before.isPresent());
    assertIterableEquals(model.search(query), found);
  }

  private List<String> positions() throws StoreException {
    List<String> positions = new ArrayList<>();
    MessageScan scan = new MessageScan(database).all();
    for (Optional<MessageScan.Hit> hit = scan.before(Position.END);
        hit.isPresent();
        hit = scan.before(hit.get().position())) {
      positions.add(hit.get().position().token() + " " + hit.get().message().id());
    }
    return positions;
  }

  private static String position(IndexColumns.StoredMessage stored) {
    return stored.arrival() + " " + stored.message().id();
  }

  private List<MessageRecord> bundle(StreamId stream, long first, int size) {
    List<OutboxEntry> entries =
        LongStream.range(first, first + size).mapToObj(this::entry).toList();
    return MessageUpdate.of(
            stream,
            first,
            1,
            entries,
            entries.stream()
                .limit(stream.equals(OUT) ? size : 0)
                .map(entry -> hash(entry.index() / 50))
                .toList(),
            bridges,
            sender -> bridges.mayBeTransfer(stream, sender))
        .messages();
  }

  private OutboxEntry entry(long index) {
    Bytes payload =
        Bytes.concatenate(
            Bytes.random(60, random),
            pick(ADDRESSES),
            pick(ADDRESSES),
            pick(ADDRESSES),
            Bytes.random(32, random));
    return new OutboxEntry(
        index,
        account(),
        account(),
        0,
        random.nextInt(),
        random.nextLong(),
        BigInteger.ZERO,
        payload.slice(0, pick(List.of(0, 100, 120, 152))));
  }

  private Bytes account() {
    return random.nextInt(5) == 0
        ? Bytes.repeat((byte) 3, pick(List.of(0, 12, 128, 200)))
        : pick(ADDRESSES);
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private int rows(Family family) throws StoreException {
    List<byte[]> keys = new ArrayList<>();
    database.scanAll(family, row -> keys.add(row.key()));
    return keys.size();
  }

  private int rows(RowKind kind) throws StoreException {
    List<byte[]> keys = new ArrayList<>();
    database.scan(RowKind.FAMILY, kind.key(), kind.end(), row -> keys.add(row.key()));
    return keys.size();
  }

  private void assertLookupsMatchRuns() throws StoreException {
    List<Term> terms = new ArrayList<>();
    new RunTable(database).scanAll(run -> terms.addAll(MessageScan.termsOf(run)));
    assertEquals(terms.size(), rows(RowKind.LOOKUP));
  }
}
