package dev.mallard.testnet.robustness;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.fixture.Waiter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tuweni.bytes.Bytes;

/** A client that makes random writes to the primary, on its own thread. */
final class Workload implements AutoCloseable {

  private static final int KEYS = 100;
  private static final int LEASES = 3;

  /** After each start, this many operations follow quickly. Then the client slows, to save CPU. */
  private static final int BURST_OPERATIONS = 30;

  private static final long BURST_PAUSE_MILLIS = 5;
  private static final long SLOW_PAUSE_MILLIS = 300;

  private final Cluster primary;
  private final Grants grants;
  private final Tally tally;
  private final SplittableRandom seeds;
  private final Map<Integer, Grants.Grant> leases = new HashMap<>();
  private final AtomicInteger attempts = new AtomicInteger();
  private final NavigableSet<Long> putNanos = new ConcurrentSkipListSet<>();
  private CountDownLatch stop = new CountDownLatch(0);
  private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
  private SplittableRandom random;
  private long lastLeaseId;

  Workload(Cluster primary, Grants grants, Tally tally, SplittableRandom seeds) {
    this.primary = primary;
    this.grants = grants;
    this.tally = tally;
    this.seeds = seeds;
  }

  /** Starts a burst, whose random choices do not depend on how long earlier bursts ran. */
  void start() {
    stop();
    random = seeds.split();
    stop = new CountDownLatch(1);
    running =
        CompletableFuture.runAsync(this::run, task -> Thread.ofPlatform().daemon().start(task));
  }

  /** Waits until the running client has attempted so many more operations. */
  void await(int operations) {
    int target = attempts.get() + operations;
    Waiter.waitFor(
        "the client's operations",
        Duration.ofMinutes(5),
        () -> attempts.get() >= target || running.isDone());
  }

  void stop() {
    stop.countDown();
    running.join();
  }

  /** Returns the longest time without an acknowledged put between two instants. */
  Duration longestPause(long fromNanos, long toNanos) {
    long longest = 0;
    long last = fromNanos;
    for (long nanos : putNanos.subSet(fromNanos, toNanos)) {
      longest = Math.max(longest, nanos - last);
      last = nanos;
    }
    return Duration.ofNanos(Math.max(longest, toNanos - last));
  }

  static Bytes bytes(SplittableRandom random, int size) {
    byte[] value = new byte[size];
    random.nextBytes(value);
    return Bytes.wrap(value);
  }

  private void run() {
    try {
      for (int done = 0;
          !stop.await(
              done < BURST_OPERATIONS ? BURST_PAUSE_MILLIS : SLOW_PAUSE_MILLIS,
              TimeUnit.MILLISECONDS);
          done++) {
        try {
          tally.count("operation: " + operate());
        } catch (IOException e) {
          tally.count("operation: failed"); // The history shows whether it took effect.
        }
        attempts.incrementAndGet();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Makes a random operation, and returns its name. */
  private String operate() throws IOException {
    int index = random.nextInt(KEYS);
    int percent = random.nextInt(100);
    if (percent < 35) {
      put(new Transaction().put(key(index), value()));
      return "put";
    } else if (percent < 36) {
      put(
          new Transaction()
              .put(
                  Cluster.PREFIX.plus("large"), bytes(random, random.nextInt(100_000, 1_000_000))));
      return "put of 0.1 to 1 MB";
    } else if (percent < 46) {
      primary.client().commit(new Transaction().delete(KeyRange.of(key(index))));
      return "delete";
    } else if (percent < 50) {
      primary
          .client()
          .commit(
              new Transaction()
                  .delete(new KeyRange(key(index), key(index + random.nextInt(2, 15)))));
      return "range delete";
    } else if (percent < 65) {
      put(transaction(index));
      return "transaction";
    }
    return useLease(key(index), percent >= 94);
  }

  private Transaction transaction(int first) {
    Transaction writes = new Transaction().put(key(first), value());
    for (int offset = random.nextInt(1, 8); offset > 0; offset--) {
      Key key = key((first + 7 * offset) % KEYS);
      switch (random.nextInt(3)) {
        case 0 -> writes.delete(KeyRange.of(key));
        case 1 -> writes.put(key, value());
        default -> writes.nest(new Transaction().ifUnchanged(key, 0).put(key, value()));
      }
    }
    return writes;
  }

  /**
   * Puts a key with a lease. A lease id is not used again after a failed request or a lease with a
   * short TTL. The delayed request, or the expiry, could otherwise affect the next lease with that
   * id.
   */
  private String useLease(Key key, boolean isReplaced) throws IOException {
    int slot = random.nextInt(LEASES);
    long seconds = random.nextInt(6) == 0 ? Grants.SHORT_SECONDS : random.nextLong(10_000, 100_000);
    Bytes value = value();
    Grants.Grant grant = leases.remove(slot);
    String name = "put with a lease";
    if (grant == null) {
      grant = grants.grant(primary.client(), ++lastLeaseId, seconds);
      name = "lease with a new id";
    } else if (isReplaced) {
      grants.revoke(primary.client(), grant);
      grant = grants.grant(primary.client(), grant.id(), seconds);
      name = "lease revoked and granted again";
    }
    put(grant.put(new Transaction(), key, value));
    if (grant.isShort()) {
      return name + ", left to expire";
    }
    leases.put(slot, grant);
    return name;
  }

  private void put(Transaction writes) throws IOException {
    primary.client().commit(writes);
    putNanos.add(System.nanoTime());
  }

  private Bytes value() {
    return bytes(
        random,
        switch (random.nextInt(20)) {
          case 0 -> 0;
          case 1 -> random.nextInt(1_000, 30_000);
          default -> random.nextInt(1, 300);
        });
  }

  private static Key key(int index) {
    return Cluster.PREFIX.plus(String.format(Locale.ROOT, "key/%03d", index));
  }

  @Override
  public void close() {
    stop();
  }
}
