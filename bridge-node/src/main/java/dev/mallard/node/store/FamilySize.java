package dev.mallard.node.store;

import dev.mallard.picsou.internal.journal.JournalFolder;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.rocksdb.RocksDB;

/**
 * The live records of a column family. Unlike the size of its files, this does not depend on when
 * RocksDB last flushed or compacted.
 *
 * @param bytes the uncompressed size of the keys and values
 */
public record FamilySize(long rows, long bytes) {
  /**
   * Scans a data folder without changing it, and returns the sizes by family name. No process may
   * write to the store meanwhile.
   */
  public static Map<String, FamilySize> readAll(Path folder) throws StoreException {
    RocksDB.loadLibrary();
    Map<String, FamilySize> sizes = new LinkedHashMap<>();
    try (StoreDatabase database =
        StoreDatabase.open(
            folder,
            folder.resolve(JournalFolder.DATABASE),
            StoreLimits.defaults(),
            BridgeStore.FAMILIES,
            StoreDatabase.Mode.READ)) {
      for (Family family : BridgeStore.FAMILIES) {
        LongSummaryStatistics rows = new LongSummaryStatistics();
        database.scanAll(
            family,
            row -> {
              rows.accept(row.key().length + row.value().length);
              return true;
            });
        sizes.put(family.title(), new FamilySize(rows.getCount(), rows.getSum()));
      }
    }
    return sizes;
  }
}
