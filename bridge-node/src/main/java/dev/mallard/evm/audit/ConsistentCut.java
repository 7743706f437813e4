package dev.mallard.evm.audit;

import dev.mallard.evm.client.PinnedChain;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;

/**
 * One block of each chain, such that neither chain has executed an entry that the other has not yet
 * sent. Such a pair may not exist after a forgery, after a reorg of finalized blocks, or if an RPC
 * has stopped following its chain. In those cases the record holds the newest block of the chain
 * that lacks the sent entries, and the condition does not hold.
 */
record ConsistentCut(PinnedChain first, PinnedChain second) {
  private static final int ROUNDS_MAX = 8;

  /**
   * How many times the source's RPC is polled for an entry that the destination has already
   * executed, before concluding that the source never sent it.
   */
  private static final int POLLS_MAX = 20;

  private static final Duration POLL = Duration.ofMillis(250);

  /**
   * Finds a consistent pair of blocks, starting from the given ones. A chain is moved to a newer
   * block only if the other chain has executed more of its entries than it shows as sent.
   */
  static ConsistentCut from(PinnedChain first, PinnedChain second) throws IOException {
    PinnedChain[] sides = {first, second};
    boolean[] isStuck = {false, false};
    for (int round = 0; round < ROUNDS_MAX; round++) {
      boolean hasMoved = false;
      for (int side = 0; side < 2; side++) {
        PinnedChain other = sides[1 - side];
        long needed = other.acceptedFrom(sides[side]);
        if (!isStuck[side] && sides[side].sentTo(other) < needed) {
          sides[side] = catchUp(sides[side], other, needed);
          isStuck[side] = sides[side].sentTo(other) < needed;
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
   * Returns the source pinned at its newest block, after waiting up to five seconds for its Outbox
   * to show at least {@code needed} entries sent to the destination. After that time the result may
   * show fewer.
   */
  static PinnedChain catchUp(PinnedChain source, PinnedChain destination, long needed)
      throws IOException {
    PinnedChain newest = source.advance();
    for (int poll = 0; poll < POLLS_MAX && newest.sentTo(destination) < needed; poll++) {
      try {
        Thread.sleep(POLL);
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
      newest = source.advance();
    }
    return newest;
  }
}
