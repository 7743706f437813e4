package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.LongSupplier;

/**
 * Lets one member of a cluster defragment at a time. A defragmenting member serves no requests, so
 * two at once can cost the quorum. Not thread-safe.
 *
 * <p>The lock is needed most under a {@code NOSPACE} alarm, when etcd accepts only deletions. So it
 * consists of numbered keys, called tickets, which are written in advance. The lock is free while
 * the lowest ticket's number is even. The node that deletes that ticket holds the lock, and
 * releases it by deleting the following odd ticket.
 */
final class DefragmentLock {
  /**
   * How many tickets, the lock's numbered keys, are written at once. More are written when fewer
   * than this are left. It must be even, because each use of the lock deletes two.
   */
  private static final int TICKETS = 16;

  private static final long NONE = -1;

  private final EtcdClient etcd;
  private final Key ticketPrefix;
  private final Key counterKey;
  private final LongSupplier nanoClock;

  /**
   * The number of the key that this instance deletes to release the lock, or {@code NONE} if it
   * does not hold the lock.
   */
  private long held = NONE;

  /**
   * The number of the key whose deletion will end another node's hold of the lock, and when this
   * instance first saw it.
   */
  private long awaited = NONE;

  private long awaitedNanos;

  /**
   * A request, such as a defragmentation, that the etcd member continues even if its client stops
   * waiting.
   */
  interface Maintenance {
    void run() throws IOException;
  }

  DefragmentLock(EtcdLedger ledger, LongSupplier nanoClock) {
    this.etcd = ledger.member();
    this.ticketPrefix = ledger.prefix().plus("defragment/tickets/");
    this.counterKey = ledger.prefix().plus("defragment/refills");
    this.nanoClock = nanoClock;
  }

  /**
   * Writes more of the numbered keys that each use of the lock deletes, if few are left and etcd
   * has space for them.
   */
  void refill() throws IOException {
    if (tickets().count() >= TICKETS) {
      return;
    }
    EtcdClient.Reading counter = etcd.read(counterKey);
    long first = TICKETS * counter.get(counterKey).map(KeyValue::version).orElse(0L);
    Transaction writes =
        new Transaction()
            .ifUnchanged(counterKey, counter.revisionOf(counterKey))
            .put(counterKey, "");
    for (int i = 0; i < TICKETS; i++) {
      writes.put(key(first + i), "");
    }
    try {
      etcd.commit(writes);
    } catch (EtcdException e) {
      if (!e.isOutOfSpace()) {
        throw e;
      }
    }
  }

  /**
   * Takes the lock, or returns false if another node holds it. If etcd is full and none of the
   * lock's keys are left, this returns true without locking, because only defragmentation can make
   * the cluster writable again.
   *
   * @param turnMax the time after which a holder is assumed to have crashed
   */
  boolean tryAcquire(Duration turnMax) throws IOException {
    release();
    refill();
    EtcdClient.Reading tickets = tickets();
    if (tickets.count() == 0) {
      return true;
    }
    long lowest =
        HexFormat.fromHexDigitsToLong(tickets.found().firstKey().after(ticketPrefix).chars());
    if (lowest % 2 == 0) {
      held = etcd.delete(key(lowest)) ? lowest + 1 : NONE;
    } else if (lowest != awaited) {
      awaited = lowest;
      awaitedNanos = nanoClock.getAsLong();
    } else if (nanoClock.getAsLong() - awaitedNanos >= turnMax.toNanos()) {
      etcd.delete(key(lowest));
    }
    return held != NONE;
  }

  /**
   * Runs a request, and releases the lock once etcd has responded. Without a response, as after an
   * interrupt, the member may still be busy, so the lock stays taken until other nodes time it out,
   * as after a crash.
   */
  void releaseAfter(Maintenance request) throws IOException {
    long ticket = held;
    held = NONE;
    try {
      request.run();
      held = ticket;
    } catch (EtcdException refusal) {
      held = ticket;
      throw refusal;
    } finally {
      release();
    }
  }

  /**
   * Releases the lock if this instance holds it. If the release fails, the next call tries again.
   */
  void release() throws IOException {
    if (held != NONE) {
      etcd.delete(key(held));
      held = NONE;
    }
  }

  private EtcdClient.Reading tickets() throws IOException {
    return etcd.range(KeyRange.below(ticketPrefix), 1, EtcdClient.NOW);
  }

  private Key key(long ticket) {
    return ticketPrefix.plus(HexFormat.of().toHexDigits(ticket));
  }
}
