package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.InterruptedIOException;

/**
 * One block of each chain, such that neither chain has executed an entry that the other has not yet
 * sent. Such a pair may not exist after a forgery, after a reorg of finalized blocks, or if an RPC
 * has stopped following its chain. In those cases the record holds the newest block of the chain
 * that lacks the sent entries, and the condition does not hold.
 */
record ConsistentCut(Snapshot first, Snapshot second) {
  private static final int ROUNDS_MAX = 8;

  /**
   * How many times the source's RPC is polled for an entry that the destination has already
   * executed, before concluding that the source never sent it.
   */
  private static final int POLLS_MAX = 20;

  private static final long POLL_MILLIS = 250;

  /**
   * Finds a consistent pair of blocks, starting from two that were just pinned. A chain is moved to
   * a newer block only if the other chain has executed more of its entries than it shows as sent.
   */
  static ConsistentCut of(Snapshot first, Snapshot second) throws IOException {
    Snapshot[] sides = {first, second};
    boolean[] isStuck = {false, false};
    for (int round = 0; round < ROUNDS_MAX; round++) {
      boolean hasMoved = false;
      for (int side = 0; side < 2; side++) {
        long needed = sides[1 - side].streams().accepted().count();
        if (!isStuck[side] && isBehind(sides[side], needed)) {
          boolean isMissing = isBehind(catchUp(sides[side].deployment(), sides[1 - side]), needed);
          sides[side] = sides[side].advance();
          // Behind a load balancer, the new snapshot may be older than the block that catchUp has
          // just seen. A chain therefore counts as stuck only if both reads lack the entries.
          isStuck[side] = isMissing && isBehind(sides[side], needed);
          hasMoved = true;
        }
      }
      if (!hasMoved) {
        return new ConsistentCut(sides[0], sides[1]);
      }
    }
    throw new IOException(
        "could not get a consistent snapshot of the two chains, because both kept advancing: try"
            + " again");
  }

  /**
   * Pins the source's newest block, after waiting up to five seconds for its Outbox to show at
   * least as many entries as the destination has accepted. After that time the result may show
   * fewer.
   */
  static Snapshot catchUp(Deployment source, Snapshot destination) throws IOException {
    RsmId remote = destination.streams().outgoing().source();
    long needed = destination.streams().accepted().count();
    Snapshot newest = source.pin(remote, Snapshot.Scope.STREAMS);
    for (int poll = 0; poll < POLLS_MAX && isBehind(newest, needed); poll++) {
      try {
        Thread.sleep(Long.getLong(Audit.POLL_PROPERTY, POLL_MILLIS));
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
      newest = source.pin(remote, Snapshot.Scope.STREAMS);
    }
    if (isBehind(newest, needed) && newest.streams().isCatchingUp()) {
      throw new IOException(
          "the node of " + source.label() + " is still catching up: try again later");
    }
    return newest;
  }

  private static boolean isBehind(Snapshot source, long needed) {
    return source.streams().sent().count() < needed;
  }

  /** Returns the name of one of the two chains for reports. */
  String label(RsmId chain) {
    return (first.streams().outgoing().source().equals(chain) ? first : second)
        .deployment()
        .label();
  }
}
