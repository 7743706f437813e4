package dev.mallard.picsou.internal.kv;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.WALRecoveryMode;

/**
 * RocksDB options that are tuned for low resident memory and bounded disk usage ([G-4]). The
 * options are native objects that the open database uses, so close the database before closing this
 * object.
 */
final class RocksSettings implements AutoCloseable {
  private static final long MIB = 1L << 20;
  private static final int BACKGROUND_JOBS = 2;
  private static final int INFO_LOGS_KEPT = 2;
  private static final long SMALL_ARENA_BYTES = 16 << 10;
  private static final long LARGE_ARENA_BYTES = 256 << 10;

  private final StoreLimits limits;
  private final List<AbstractNativeReference> owned = new ArrayList<>();
  private final LRUCache cache;

  RocksSettings(StoreLimits limits) {
    this.limits = limits;
    this.cache = own(new LRUCache(limits.blockCacheBytes()));
  }

  /**
   * Returns the database options. Recovery discards a torn record at the end of the write-ahead
   * log, which a crash leaves and which was never acknowledged. Any other damage makes opening
   * fail, whereas RocksDB's default would silently drop the acknowledged records after it ([G-3]).
   * So does the loss of a closed log, because each log names its predecessor.
   */
  DBOptions database(boolean create) {
    // The Java API has no setter for this option. Tracking the logs in the manifest instead would
    // crash an older release, which opens the store read-only without that option.
    Properties tracking = new Properties();
    tracking.setProperty("track_and_verify_wals", "true");
    return own(Objects.requireNonNull(DBOptions.getDBOptionsFromProps(tracking)))
        .setCreateIfMissing(create)
        .setCreateMissingColumnFamilies(create)
        .setParanoidChecks(true)
        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
        .setMaxBgErrorResumeCount(0)
        .setDbWriteBufferSize(limits.writeBuffersBytes())
        .setMaxTotalWalSize(limits.walBytesMax())
        .setMaxOpenFiles(limits.openFilesMax())
        .setMaxFileOpeningThreads(1)
        .setMaxBackgroundJobs(BACKGROUND_JOBS)
        .setMaxManifestFileSize(4 * MIB)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(MIB)
        .setKeepLogFileNum(INFO_LOGS_KEPT)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0);
  }

  ColumnFamilyOptions family(Family family) {
    boolean large = family.size() == Family.Size.LARGE;
    boolean hasLongHistory = limits.messagesMax() > StoreLimits.defaults().messagesMax();
    return own(new ColumnFamilyOptions())
        .setWriteBufferSize(limits.writeBuffersBytes() / (large ? 2 : 8))
        .setArenaBlockSize(large ? LARGE_ARENA_BYTES : SMALL_ARENA_BYTES)
        .setMaxWriteBufferNumber(2)
        // Each read seeks in every file of level 0, and a long history is mostly not cached.
        .setLevel0FileNumCompactionTrigger((hasLongHistory && !large) ? 2 : 4)
        .setTargetFileSizeBase(8 * MIB)
        .setMaxBytesForLevelBase(32 * MIB)
        // Most records are deleted soon, so only those that survive a compaction are compressed.
        .setCompressionPerLevel(
            List.of(CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION))
        .setTableFormatConfig(
            new BlockBasedTableConfig()
                .setBlockCache(cache)
                // The block indexes of a long message history exceed the cache. With
                // partitions, a cache miss reads one small block and not a file's whole index.
                .setIndexType(large ? IndexType.kBinarySearch : IndexType.kTwoLevelIndexSearch)
                .setCacheIndexAndFilterBlocks(true)
                .setPinL0FilterAndIndexBlocksInCache(true));
  }

  private <T extends AbstractNativeReference> T own(T object) {
    owned.add(object);
    return object;
  }

  @Override
  public void close() {
    owned.reversed().forEach(AbstractNativeReference::close);
    owned.clear();
  }
}
