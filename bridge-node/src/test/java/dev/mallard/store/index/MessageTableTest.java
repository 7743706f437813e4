package dev.mallard.store.index;

import static dev.mallard.store.StoreFixtures.IN;
import static dev.mallard.store.StoreFixtures.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.StreamId;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.StoreFixtures;
import dev.mallard.store.kv.Family;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreDatabase.Mode;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import dev.mallard.store.kv.StoreLimits;
import dev.mallard.store.kv.StoreMetrics;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;

class MessageTableTest {
  private static final int KEPT = 300;
  private static final int EACH_STREAM = 600;

  /**
   * {@code step} is the number of messages added to each stream between flushes. Small values make
   * pruning delete row by row, and large values make it use range deletions.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 10, 200})
  @Tag("G-4")
  void exactlyTheNewestMessagesStayInEveryListing(int step, @TempDir Path folder) throws Exception {
    RocksDB.loadLibrary();
    try (StoreDatabase database =
            StoreDatabase.open(
                folder, folder, StoreLimits.defaults(), BridgeStore.FAMILIES, Mode.CREATE);
        MessageTable table = new MessageTable(database, new StoreMetrics(), KEPT)) {
      List<Bytes> arrived = new ArrayList<>();
      for (int first = 1; first <= EACH_STREAM; first += step) {
        for (StreamId stream : List.of(OUT, IN)) {
          for (int index = first + step - 1; index >= first; index--) {
            table.apply(message(stream, index));
            arrived.add(Bytes.wrap(StoreKeys.numbered(stream, index)));
          }
        }
        table.flush();
      }

      List<Bytes> newest = arrived.reversed().stream().limit(KEPT).sorted().toList();
      assertEquals(newest, listed(database, IndexColumns.MESSAGE));
      assertEquals(newest, listed(database, IndexColumns.ARRIVAL));
      assertEquals(newest, listed(database, IndexColumns.SENDER));
      assertEquals(newest, listed(database, IndexColumns.TRANSACTION));
    }
  }

  /** Returns an update that adds one message. Six of every seven messages share a sender. */
  private static MessageUpdate message(StreamId stream, int index) {
    Bytes sender = Bytes.wrap(StoreFixtures.address(index % 7 == 0 ? index : 1).toBytes());
    OutboxEntry entry = new OutboxEntry(index, sender, sender, 0, 0, 0, BigInteger.ZERO, sender);
    return MessageUpdate.of(
        stream, index, 1, List.of(entry), List.of(StoreFixtures.hash(index)), _ -> false);
  }

  /** Returns the sorted keys of the messages that a column family refers to. */
  private static List<Bytes> listed(StoreDatabase database, Family family) throws StoreException {
    boolean isInKey = family == IndexColumns.MESSAGE || family == IndexColumns.TRANSACTION;
    List<Bytes> keys = new ArrayList<>();
    database.scanAll(
        family,
        row -> {
          Bytes named = Bytes.wrap(isInKey ? row.key() : row.value());
          return keys.add(named.slice(named.size() - StoreKeys.SEQUENCE_BYTES));
        });
    return keys.stream().sorted().toList();
  }
}
