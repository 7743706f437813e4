package dev.mallard.node.index;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import java.util.Optional;

/**
 * The counters of the local Inbox and Outbox for one remote chain, against which the index finds
 * its gaps. The follower's thread writes them, and any thread may read them.
 */
public final class ChainCounts {
  /** A connector may leave an idle stream's cursor this many blocks behind the finalized head. */
  private static final int IDLE_LAG_BLOCKS = 8;

  /**
   * The Inbox's state at the finalized block.
   *
   * @param settled the number of leading entries that have an outcome
   * @param millis the timestamp of that block
   */
  record Inbox(InboxState state, long settled, long millis) {
    long block() {
      return state.at().number();
    }
  }

  private volatile Optional<Inbox> inbox = Optional.empty();
  private volatile Optional<OutboxCursor> cursor = Optional.empty();
  private volatile boolean isCursorCurrent;
  private volatile long sent;
  private volatile long emptyUntil = -1;

  ChainCounts() {}

  /** Records the Inbox's state at the finalized head. */
  public void onInbox(InboxState finalized, long settled, BlockHead head) {
    inbox = Optional.of(new Inbox(finalized, settled, EventProjection.millis(head)));
    if (finalized.count() == 0) {
      emptyUntil = finalized.at().number();
    }
  }

  /** Records how far the follower has read the Outbox. */
  public void onOutbox(OutboxCursor read) {
    cursor = Optional.of(read);
    isCursorCurrent = true;
  }

  /**
   * Records how far the Outbox was read before this node restarted. Even if the cursor's block is
   * recent, the Outbox may have further entries, so the cursor does not count as up to date.
   */
  void onStoredCursor(OutboxCursor stored) {
    cursor = Optional.of(stored);
  }

  /** Records the Outbox's entry count at the latest block. */
  public void onSent(long count) {
    sent = count;
  }

  Optional<Inbox> inbox() {
    return inbox;
  }

  Optional<OutboxCursor> cursor() {
    return cursor;
  }

  /** Returns the newest finalized block at which the Inbox was seen empty, or -1. */
  long emptyUntil() {
    return emptyUntil;
  }

  /**
   * Returns the number of outgoing entries that the follower has read, or has skipped by continuing
   * from a checkpoint.
   */
  long outgoingRead() {
    return cursor.map(OutboxCursor::count).orElse(0L);
  }

  /**
   * Returns the Outbox's finalized entry count. While the follower is behind, the count at the
   * latest block stands in for it.
   */
  long outgoing(long finalizedBlock) {
    int lagMax = isCursorCurrent ? IDLE_LAG_BLOCKS : 0;
    return cursor
        .filter(read -> finalizedBlock - read.block().number() <= lagMax)
        .map(OutboxCursor::count)
        .orElseGet(() -> Math.max(sent, outgoingRead()));
  }
}
