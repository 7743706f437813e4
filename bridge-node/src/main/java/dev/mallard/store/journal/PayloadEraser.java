package dev.mallard.store.journal;

import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.RecordBatch;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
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
 * RocksDB's files, where a deleted value otherwise stays until some later compaction ([GC-1]).
 * Attestations and certificates are kept. Runs on a dedicated thread.
 */
public final class PayloadEraser implements AutoCloseable {
  /** The time between two purges of the database files. */
  public static final Duration PURGE_INTERVAL = Duration.ofSeconds(30);

  /**
   * The time between two sweeps, which delete the bundle bodies that are no longer needed. It is
   * short, so that most bodies are deleted before they are compacted.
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
   * Whether the files may contain deleted values. It starts as true, because an earlier run may
   * have left some.
   */
  private boolean isPurgeNeeded = true;

  private long purgeAtNanos;
  private boolean isFailing;

  /**
   * The state after the last sweep of an outgoing stream: the number of entries with a receipt, the
   * last quacked bundle, and the first bundle that it kept.
   */
  private record Sweep(long receipted, long quacked, long next) {}

  public PayloadEraser(StoreDatabase database, Journal journal, Duration purgeInterval) {
    this.database = database;
    this.journal = journal;
    this.purgeNanos = purgeInterval.toNanos();
    this.purgeAtNanos = System.nanoTime() + purgeNanos;
    compaction.setCanceled(false);
  }

  /** Starts deleting and purging bundle bodies periodically. */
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
   * Deletes the outbound bundles that are both quacked and receipted. Unquacked bundles stay even
   * if receipted, because a restart loads them and expects no gap.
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
        // After a crash, the next sweep repeats the deletion.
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
      // The stream also prunes bundles itself, according to its configured retention.
      isPurgeNeeded = true;
      dropped.put(stream, marks.dropped());
    }
  }

  private void purge() throws StoreException {
    purgeAtNanos = System.nanoTime() + purgeNanos;
    sweeps.clear(); // A bundle may have been built after its receipt arrived, so sweeps start over.
    if (isPurgeNeeded) {
      database.purge(List.of(JournalColumns.OUTBOUND, JournalColumns.INBOUND), compaction);
      isPurgeNeeded = false;
      isFailing = false;
    }
  }

  /** Cancels a running purge, and waits for the thread to stop. */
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
