package dev.mallard.picsou.internal.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rocksdb.AbstractWalFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WalProcessingOption;
import org.rocksdb.WriteBatch;

/**
 * Detects that a database has lost its newest write-ahead log ([G-3]). RocksDB tracks only the logs
 * that it has closed, and would open without the records of the newest one.
 */
final class WriteAheadLogs {
  private static final String SUFFIX = ".log";

  private WriteAheadLogs() {}

  /**
   * Throws if the database has no log, or if its manifest names a later log than the newest one.
   * RocksDB creates a log before it names it, and never deletes the newest, so no crash causes
   * either. Changes no file.
   *
   * @param options options that are used for nothing else
   */
  static void requireNewest(
      Path folder, Path path, DBOptions options, List<ColumnFamilyDescriptor> families)
      throws StoreException {
    // The manifest is read first, so that a process that has the database open cannot outrun it.
    long named = newestNamed(path, options, families);
    if (newestPresent(folder, path) < Math.max(1, named)) {
      throw new StoreException(
          ("store " + folder + ": a write-ahead log (*" + SUFFIX + ") is missing from " + path)
              + (", with the newest records. " + StoreFailures.REMEDY_DAMAGED));
    }
  }

  private static long newestNamed(
      Path path, DBOptions options, List<ColumnFamilyDescriptor> families) {
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (LogNumbers numbers = new LogNumbers();
        RocksDB _ =
            RocksDB.openReadOnly(
                options.setWalFilter(numbers), path.toString(), families, handles)) {
      handles.forEach(ColumnFamilyHandle::close);
      return numbers.newest;
    } catch (RocksDBException unreadable) {
      // The caller opens the database next, and reports whether it is damaged or in use.
      return 0;
    }
  }

  private static long newestPresent(Path folder, Path path) throws StoreException {
    try (Stream<Path> files = Files.list(path)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches("[0-9]{1,18}\\" + SUFFIX))
          .mapToLong(name -> Long.parseLong(name.replace(SUFFIX, "")))
          .max()
          .orElse(0);
    } catch (IOException e) {
      throw StoreFailures.of(folder, "open it", e);
    }
  }

  /** Learns from which log each column family would be recovered, and recovers nothing. */
  private static final class LogNumbers extends AbstractWalFilter {
    private long newest;

    @Override
    public void columnFamilyLogNumberMap(Map<Integer, Long> logs, Map<String, Integer> ids) {
      newest = logs.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    @Override
    public LogRecordFoundResult logRecordFound(
        long log, String file, WriteBatch batch, WriteBatch changed) {
      return new LogRecordFoundResult(WalProcessingOption.STOP_REPLAY, /* batchChanged= */ false);
    }

    @Override
    public String name() {
      return "log numbers";
    }
  }
}
