package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Checks, before a mirror's standby cluster (the copy) becomes the primary, that no change would be
 * lost that it can still apply.
 *
 * <p>An idle copy proves nothing, because a copy that is out of space is idle too. So the check
 * sends a probe, a message that asks the primary for its revision. If the primary answers, the copy
 * must reach that revision. Otherwise each of the copy's nodes must report that it holds no bundle
 * to apply.
 */
record QuietCheck(Sharing copy, Duration timeout, Consumer<String> warnings) {
  /**
   * How long the check waits for the standby's nodes to become idle, and for the primary to answer
   * each request for its revision.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * How much longer than {@link #TIMEOUT} the check waits while the primary sends heartbeats,
   * because a node's unapplied bundle may then be just another heartbeat.
   */
  static final Duration GRACE = Duration.ofSeconds(10);

  /**
   * How long the standby's nodes must write nothing before the primary is first asked for its
   * revision.
   */
  private static final Duration IDLE_TIME = Duration.ofMillis(1_200);

  /**
   * How long the check waits for the primary's answer even if no node of the primary is connected.
   */
  private static final Duration ANSWER_TIME = Duration.ofSeconds(3);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** How the primary reacts when it is asked for its current revision. */
  private enum Response {
    /** The primary is silent, or has stopped mirroring to this cluster. */
    NONE,
    /**
     * The primary sends messages, but no answer, for example because the request does not reach it.
     */
    HEARTBEAT,
    /** The primary has answered, and the standby has reached the revision in the answer. */
    CONFIRMATION
  }

  /**
   * Waits until replication is idle, and returns the standby cluster's state then. A primary that
   * responds must make no change for the {@code quiet} period.
   */
  Sharing.State await(Duration quiet) throws IOException {
    awaitIdle();
    Sharing.State idle = copy.state();
    Response response = probe(idle);
    if (response != Response.NONE) {
      for (long begin = System.nanoTime(); !hasPassed(quiet, begin); ) {
        poll(idle);
      }
      response = probe(idle);
    }
    if (response != Response.CONFIRMATION) {
      warnings.accept(
          "chain "
              + copy.other()
              + " has not confirmed that the copy is complete: any changes that it has not sent will be missing");
    }
    return idle;
  }

  /** Throws if the standby has received changes from the primary between the two states. */
  void requireNoChanges(Sharing.State idle, Sharing.State now) throws IOException {
    if (now.applied().total() != idle.applied().total()) {
      throw refusal("changes from chain " + copy.other() + " are still arriving: stop its writers");
    }
  }

  /**
   * Asks the primary for its revision, and waits until the standby has reached it, or until the
   * standby's nodes report nothing left to apply. Throws if changes may be unapplied.
   */
  private Response probe(Sharing.State idle) throws IOException {
    long probe = copy.etcd().commit(new Transaction().put(copy.probeKey(), "")).orElseThrow();
    long begin = System.nanoTime();
    long reportsFrom = probe;
    while (true) {
      boolean isLate = hasPassed(timeout, begin);
      Sharing.State state = poll(idle);
      if (state.answer().probe() >= probe) {
        boolean isMirroring = state.rules().isCompatibleWith(state.remoteRules());
        if (!isMirroring
            || (state.isConsistent()
                && state.applied().point().revision() >= state.answer().revision())) {
          return isMirroring ? Response.CONFIRMATION : Response.NONE;
        }
        if (isLate) {
          throw refusal(
              "chain "
                  + copy.other()
                  + " responds, but the copy has not reached its revision "
                  + state.answer().revision()
                  + ": wait until `mallard mirror status` with both clusters shows no lag");
        }
      } else if (!hasPassed(ANSWER_TIME, begin)) {
        reportsFrom = state.revision();
      } else {
        NodeReports reports = NodeReports.read(copy, reportsFrom);
        boolean hasHeartbeat = state.appliedRevision() > probe;
        if (reports.objection().isEmpty() && (isLate || !reports.isPrimaryConnected())) {
          return hasHeartbeat ? Response.HEARTBEAT : Response.NONE;
        }
        if (isLate && (!hasHeartbeat || hasPassed(timeout.plus(GRACE), begin))) {
          throw refusal(reports.objection().orElseThrow());
        }
      }
    }
  }

  private Sharing.State poll(Sharing.State idle) throws IOException {
    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    Sharing.State state = copy.state();
    requireNoChanges(idle, state);
    return state;
  }

  /**
   * Waits until the standby's nodes are running and have stopped applying entries. If the primary
   * is the only connected chain, the ledger must also have stopped growing. Otherwise new ledger
   * blocks are ignored, because they may stem from another chain's traffic.
   */
  private void awaitIdle() throws IOException {
    boolean isOnlyLink = copy.desk().links().size() == 1;
    boolean hasNodes;
    long begin = System.nanoTime();
    long idleSince = begin;
    long lastActivity = 0;
    do {
      EtcdClient.Reading read = copy.etcd().read(copy.appliedKey(), Clerk.leaderKey(copy.ledger()));
      hasNodes = read.get(Clerk.leaderKey(copy.ledger())).isPresent();
      long activity =
          read.revisionOf(copy.appliedKey()) + (isOnlyLink ? copy.ledger().newest() : 0);
      if (activity != lastActivity || !hasNodes) {
        lastActivity = activity;
        idleSince = System.nanoTime();
      } else if (hasPassed(IDLE_TIME, idleSince)) {
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    } while (!hasPassed(timeout, begin));
    if (!hasNodes) {
      throw refusal(
          "no node of the copy is running, and the nodes may hold unapplied changes: start them");
    }
    // Return normally after the timeout, because the activity need not be changes to keys. The
    // request for the primary's revision, which follows, shows whether changes are missing.
  }

  private static boolean hasPassed(Duration time, long beginNanos) {
    return System.nanoTime() - beginNanos >= time.toNanos();
  }

  private static IOException refusal(String reason) {
    return Promotion.Risk.CHANGES_IN_FLIGHT.refusal(reason + " and try again");
  }
}
