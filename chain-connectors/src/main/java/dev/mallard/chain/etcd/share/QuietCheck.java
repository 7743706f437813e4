package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Checks before a promotion that the copy's nodes have applied all the bundles they hold, and that
 * no more changes arrive from the primary.
 */
record QuietCheck(Sharing copy) {
  /**
   * How long the copy's nodes must write nothing before they are assumed to have applied all the
   * bundles they hold. While deliveries are pending, they are expected to write ledger blocks more
   * often than this.
   */
  private static final Duration DRAINED_IDLE_TIME = Duration.ofMillis(1_200);

  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /**
   * Waits until replication is idle, and throws if changes keep arriving. A short pause does not
   * rule out a slow writer, so this method also tests whether the primary still responds. If it
   * does, it must then send no change for the {@code quiet} period.
   */
  void await(Duration quiet) throws IOException {
    awaitDrained();
    Sharing.State before = copy.state();
    copy.etcd().commit(new Transaction().put(copy.probeKey(), ""));
    Predicate<Sharing.State> hasChanges =
        state -> state.applied().total() != before.applied().total();
    if (awaitCondition(PROBE_TIMEOUT, now -> now.appliedRevision() != before.appliedRevision())
        && awaitCondition(quiet, hasChanges)) {
      throw stillArriving();
    }
  }

  private boolean awaitCondition(Duration timeout, Predicate<Sharing.State> condition)
      throws IOException {
    long begin = System.nanoTime();
    while (!condition.test(copy.state())) {
      if (System.nanoTime() - begin >= timeout.toNanos()) {
        return false;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return true;
  }

  /**
   * Waits until the copy's nodes are running and have stopped applying entries. If the primary is
   * the only connected chain, the ledger must also have stopped growing. Otherwise new ledger
   * blocks are ignored, because they may stem from another chain's traffic.
   */
  private void awaitDrained() throws IOException {
    boolean isOnlyLink = copy.desk().links().size() == 1;
    boolean hasNodes = false;
    long begin = System.nanoTime();
    long idleSince = begin;
    long lastActivity = 0;
    while (System.nanoTime() - begin < DRAIN_TIMEOUT.toNanos()) {
      EtcdClient.Reading read = copy.etcd().read(copy.appliedKey(), Clerk.leaderKey(copy.ledger()));
      hasNodes = read.get(Clerk.leaderKey(copy.ledger())).isPresent();
      long activity =
          read.revisionOf(copy.appliedKey()) + (isOnlyLink ? copy.ledger().newest() : 0);
      if (activity != lastActivity || !hasNodes) {
        lastActivity = activity;
        idleSince = System.nanoTime();
      } else if (System.nanoTime() - idleSince >= DRAINED_IDLE_TIME.toNanos()) {
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    throw hasNodes
        ? stillArriving()
        : refusal(
            "no node of the copy is running, and the nodes may hold unapplied changes: start them");
  }

  private IOException stillArriving() {
    return refusal("changes from chain " + copy.other() + " are still arriving: stop its writers");
  }

  private static IOException refusal(String reason) {
    return new IOException(
        reason + " and try again, or pass --force and lose the changes in flight");
  }
}
