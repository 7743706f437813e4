package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.rocksdb.CompactRangeOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes confidential bundle bodies as soon as no replica can need them, and then purges them from
 * RocksDB's files, where a deleted value otherwise stays until some later compaction ([GC-1]). The
 * attestations and certificates of outbound bundles are kept. Runs on a dedicated thread.
 */
public final class PayloadEraser implements AutoCloseable {
  /**
   * The time between two purges, which compact the database files to remove deleted bundle bodies
   * from the disk.
   */
  public static final Duration PURGE_INTERVAL = Duration.ofSeconds(30);

  /**
   * The time between two sweeps, which delete the bundle bodies that are no longer needed. It is
   * short, so that most bodies are deleted before a RocksDB compaction copies them into further
   * files.
   */
  private static final long SWEEP_MILLIS = 250;

  private static final Logger LOG = LoggerFactory.getLogger(PayloadEraser.class);

  private final StoreDatabase database;
  private final Journal journal;
  private final long purgeNanos;
  private final Map<StreamId, Long> receipted = new ConcurrentHashMap<>();
  private final Map<StreamId, Integer> retained = new ConcurrentHashMap<>();
  private final Map<StreamId, Sweep> sweeps = new HashMap<>();
  private final Map<StreamId, Long> dropped = new HashMap<>();
  private final CompactRangeOptions compaction =
      new CompactRangeOptions().setExclusiveManualCompaction(false);
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("mallard-eraser").factory());

  /**
   * Whether RocksDB's files may still contain deleted bundle bodies. It starts as true, because the
   * node may have stopped before it had removed them.
   */
  private boolean isPurgeNeeded = true;

  private long purgeAtNanos;
  private boolean isFailing;

  /**
   * The state after the last sweep, which is a pass that deletes an outgoing stream's bundles once
   * they are no longer needed.
   *
   * @param receipted the number of entries that had a receipt at that sweep
   * @param quacked the quack frontier at that sweep
   * @param next the bundle at which the next sweep starts
   */
  private record Sweep(long receipted, long quacked, long next) {}

  public PayloadEraser(StoreDatabase database, Journal journal, Duration purgeInterval) {
    this.database = database;
    this.journal = journal;
    this.purgeNanos = purgeInterval.toNanos();
    this.purgeAtNanos = System.nanoTime() + purgeNanos;
    compaction.setCanceled(false);
  }

  /**
   * Starts the periodic task that deletes bundle bodies that are no longer needed, and removes them
   * from the database files.
   */
  public void start() {
    Future<?> _ = thread.scheduleWithFixedDelay(this::run, 0, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Records that the destination has executed a stream's first {@code count} entries. Never blocks.
   */
  public void onReceipted(StreamId outgoing, long count) {
    receipted.put(outgoing, count);
  }

  /**
   * Sets how many executed bundles of an incoming stream are retained from now on. Never blocks.
   */
  public void retain(StreamId incoming, int bundles) {
    retained.put(incoming, bundles);
  }

  private void run() {
    try {
      for (Map.Entry<StreamId, Long> stream : receipted.entrySet()) {
        sweepOutgoing(stream.getKey(), stream.getValue());
      }
      for (Map.Entry<StreamId, Integer> stream : retained.entrySet()) {
        sweepIncoming(stream.getKey(), stream.getValue());
      }
      if (System.nanoTime() - purgeAtNanos >= 0) {
        purge();
      }
    } catch (StoreException | CompletionException e) {
      if (!isFailing && !thread.isShutdown()) {
        LOG.error("cannot erase payloads from disk. Check the disk: {}", e.getMessage());
      }
      isFailing = true;
    }
  }

  /**
   * Deletes the quacked outbound bundles whose entries are all among the first {@code count}, for
   * which receipts have arrived. Unquacked bundles stay even if they have receipts, because a
   * restart loads all unquacked bundles and expects no gap.
   */
  private void sweepOutgoing(StreamId stream, long count) throws StoreException {
    long quacked = StreamWatermarks.read(database, stream).quacked();
    Sweep last = sweeps.getOrDefault(stream, new Sweep(0, 0, 1));
    if (last.receipted() == count && last.quacked() == quacked) {
      return;
    }
    long[] next = {last.next()};

    try (RecordBatch batch = database.newBatch()) {
      database.scan(
          JournalColumns.OUTBOUND,
          StoreKeys.numbered(stream, Math.min(last.next(), quacked + 1)),
          StoreKeys.numbered(stream, quacked + 1),
          row -> {
            BundleHeader header = JournalColumns.header(database, JournalColumns.OUTBOUND, row);
            if (header.lastIndex() > count) {
              return false;
            }
            batch.delete(JournalColumns.OUTBOUND, row.key());
            next[0] = header.sequence() + 1;
            return true;
          });
      if (batch.count() > 0) {
        isPurgeNeeded = true;
        // No fsync is needed: if a crash loses the deletion, it is repeated after the restart.
        database.write(batch, /* sync= */ false);
      }
    }
    sweeps.put(stream, new Sweep(count, quacked, next[0]));
  }

  private void sweepIncoming(StreamId stream, int bundles) throws StoreException {
    StreamWatermarks marks = StreamWatermarks.read(database, stream);
    long last = marks.executedSequence() - bundles;
    if (last > marks.dropped()) {
      isPurgeNeeded = true;
      journal.commit(List.of(new StoreWrite.InboundDropped(stream, last))).join();
    } else if (marks.dropped() != dropped.getOrDefault(stream, 0L)) {
      // The replica's regular pruning also deletes inbound bundles, and their bodies must be
      // removed from the files as well.
      isPurgeNeeded = true;
      dropped.put(stream, marks.dropped());
    }
  }

  private void purge() throws StoreException {
    purgeAtNanos = System.nanoTime() + purgeNanos;
    // Restart the deletion scans from the first bundle. A lagging replica may have stored a bundle
    // after its receipt arrived, and an earlier scan would have missed that bundle.
    sweeps.clear();
    if (isPurgeNeeded) {
      database.purge(List.of(JournalColumns.OUTBOUND, JournalColumns.INBOUND), compaction);
      isPurgeNeeded = false;
      isFailing = false;
    }
  }

  /**
   * Cancels any database compaction that this object is running, and waits for the thread to stop.
   */
  @Override
  public synchronized void close() {
    if (!thread.isShutdown()) {
      thread.shutdown();
      compaction.setCanceled(true);
      thread.close();
      compaction.close();
    }
  }
}
