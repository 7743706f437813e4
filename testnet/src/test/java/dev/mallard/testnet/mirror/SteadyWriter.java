package dev.mallard.testnet.mirror;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Commits up to four etcd transactions a second. Each creates a new key and overwrites one counter
 * key. etcd's version of a key counts the writes to it, so comparing versions on the primary and
 * the copy reveals a transaction that the mirror repeated or skipped.
 */
final class SteadyWriter implements AutoCloseable {
  static final String PREFIX = "app/";
  static final String COUNTER = PREFIX + "counter";

  /**
   * The prefix of the value of every numbered key. Tests search for it to find out where values are
   * stored.
   */
  static final String MARKER = "confidential value";

  private final EtcdClient client;
  private final AtomicLong written = new AtomicLong();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /** Starts writing immediately. */
  SteadyWriter(EtcdClient client) {
    this.client = client;
    var _ = timer.scheduleWithFixedDelay(this::write, 0, 250, TimeUnit.MILLISECONDS);
  }

  /** Returns the number of committed transactions. */
  long written() {
    return written.get();
  }

  private void write() {
    long number = written.get() + 1;
    Key key = Key.of(PREFIX + number);
    try {
      client.commit(
          new Transaction()
              .ifUnchanged(key, 0)
              .put(key, MARKER + " " + number)
              .put(Key.of(COUNTER), Long.toString(number)));
      written.set(number);
    } catch (IOException outcomeUnknown) {
      System.out.println("retrying write " + number + ": " + outcomeUnknown.getMessage());
    }
  }

  /** Stops writing, and waits for the last write to finish. */
  @Override
  public void close() {
    timer.close();
  }
}
