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
 * Writes up to four transactions a second. Each creates a key and overwrites a counter, so the
 * keys' versions on a copy reveal a repeated write, and the counter's a skipped one.
 */
final class SteadyWriter implements AutoCloseable {
  static final String PREFIX = "app/";
  static final String COUNTER = PREFIX + "counter";

  /** Every created key's value contains it. */
  static final String MARKER = "confidential value";

  private final EtcdClient client;
  private final AtomicLong written = new AtomicLong();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /** Starts to write. */
  SteadyWriter(EtcdClient client) {
    this.client = client;
    var _ = timer.scheduleWithFixedDelay(this::write, 0, 250, TimeUnit.MILLISECONDS);
  }

  /** How many transactions are committed. */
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

  /** Returns after the last write. */
  @Override
  public void close() {
    timer.close();
  }
}
