package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdWatch;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A load generator that writes records under a prefix of one cluster, and watches them arrive in
 * another. Each record has a unique key. To keep the watch cheap, only the last record of each
 * transaction is watched; its value holds the transaction's write time and record count.
 */
final class EtcdTraffic implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(5);

  private static final long WINDOW_WAIT_MILLIS = 100;

  /**
   * The key prefix of each transaction's last record. It sorts after the other records' keys, which
   * are hexadecimal.
   */
  private static final String LAST = "last/";

  private final EtcdClient from;
  private final String prefix;
  private final AtomicLong keys = new AtomicLong();
  private final AtomicLong written = new AtomicLong();
  private final Thread watcher;
  private final List<Thread> writers = new ArrayList<>();
  private volatile Semaphore window = new Semaphore(0);
  private volatile boolean isWriting;
  private volatile boolean isClosed;
  private long arrived;
  private long arrivedBefore;
  private long sinceNanos = System.nanoTime();
  private LongStream.Builder lags = LongStream.builder();

  /** The throughput and lag of the records that arrived in a measurement interval. */
  record Measurement(double recordsPerSecond, Latencies lag) {}

  /**
   * Creates a generator that will write under {@code prefix} in {@code from}, and starts watching
   * for the records under {@code remotePrefix} in {@code to}. Writing starts with {@link #write} or
   * {@link #writeAtMaxRate}.
   */
  EtcdTraffic(EtcdCluster from, String prefix, EtcdCluster to, String remotePrefix)
      throws IOException {
    this.from = from.client();
    this.prefix = prefix;
    EtcdClient watched = to.client();
    long revision = to.revision();
    this.watcher =
        Thread.ofPlatform()
            .daemon()
            .unstarted(() -> watch(watched, KeyRange.below(Key.of(remotePrefix + LAST)), revision));
    watcher.start();
  }

  /**
   * Replaces the current writers with {@code clients} new writers, which commit transactions of
   * {@code records} records at the given total rate.
   */
  void write(int clients, int records, int valueBytes, int recordsPerSecond) {
    long pauseNanos = TimeUnit.SECONDS.toNanos(1) * clients * records / recordsPerSecond;
    start(clients, records, valueBytes, pauseNanos, Integer.MAX_VALUE / 2);
  }

  /**
   * Replaces the current writers with new writers that commit as fast as the target cluster
   * receives the records, with at most {@code inFlightMax} records in flight.
   */
  void writeAtMaxRate(int clients, int records, int valueBytes, int inFlightMax) {
    start(clients, records, valueBytes, 0, inFlightMax);
  }

  private void start(int clients, int records, int valueBytes, long pauseNanos, int inFlightMax) {
    stop();
    isWriting = true;
    window = new Semaphore(inFlightMax - (int) (written() - arrived()));
    for (int client = 0; client < clients; client++) {
      writers.add(
          Thread.ofPlatform().daemon().start(() -> keepWriting(records, valueBytes, pauseNanos)));
    }
  }

  private void keepWriting(int records, int valueBytes, long pauseNanos) {
    try {
      for (long due = System.nanoTime(); isWriting; due += pauseNanos) {
        LockSupport.parkNanos(due - System.nanoTime());
        if (window.tryAcquire(records, WINDOW_WAIT_MILLIS, TimeUnit.MILLISECONDS)
            && !tryWrite(records, valueBytes)) {
          window.release(records);
          due = System.nanoTime() + PAUSE.toNanos();
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Commits one transaction, and returns whether it succeeded. A failed transaction may still have
   * been applied; only the cluster's history shows that.
   */
  private boolean tryWrite(int records, int valueBytes) {
    long first = keys.getAndAdd(records);
    SplittableRandom random = new SplittableRandom(first);
    Transaction writes = new Transaction();
    for (int i = 0; i < records; i++) {
      byte[] value = new byte[valueBytes];
      random.nextBytes(value);
      String folder = prefix;
      if (i == records - 1) {
        folder += LAST;
        ByteBuffer.wrap(value).putLong(System.nanoTime()).putInt(records);
      }
      writes.put(Key.of(folder + HexFormat.of().toHexDigits(first + i)), Bytes.wrap(value));
    }
    try {
      from.commit(writes);
      written.addAndGet(records);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  private void watch(EtcdClient cluster, KeyRange records, long after) {
    for (long seen = after; !isClosed; ) {
      try (EtcdWatch watch = cluster.watch(records, seen + 1)) {
        while (!isClosed) {
          KeyValue record = watch.take();
          seen = record.revision();
          if (!record.isDeleted()) {
            onArrived(record.value().getLong(0), record.value().getInt(Long.BYTES));
          }
        }
      } catch (IOException unreachable) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  private synchronized void onArrived(long writtenNanos, int records) {
    arrived += records;
    window.release(records);
    lags.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - writtenNanos));
  }

  long written() {
    return written.get();
  }

  synchronized long arrived() {
    return arrived;
  }

  /** Returns the measurements since the previous call, and starts a new interval. */
  synchronized Measurement takeMeasurement() {
    Measurement measured =
        new Measurement(
            (arrived - arrivedBefore) * 1e9 / (System.nanoTime() - sinceNanos),
            Latencies.of(lags.build()));
    arrivedBefore = arrived;
    sinceNanos = System.nanoTime();
    lags = LongStream.builder();
    return measured;
  }

  /** Blocks for the given time, and returns the measurements of that interval. */
  Measurement measure(Duration time) {
    takeMeasurement();
    Await.until(time, () -> isClosed);
    return takeMeasurement();
  }

  /**
   * Returns a condition that holds once all records written so far, plus {@code more} further
   * records, have arrived.
   */
  Await.Condition caughtUp(int more) {
    long wanted = written() + more;
    return () -> arrived() >= wanted;
  }

  /** Stops the writers and waits for them to finish. */
  void stop() {
    isWriting = false;
    Await.until(Duration.ofMinutes(1), PAUSE, () -> writers.stream().noneMatch(Thread::isAlive));
    writers.clear();
  }

  @Override
  public void close() {
    isClosed = true;
    stop();
    watcher.interrupt();
  }
}
