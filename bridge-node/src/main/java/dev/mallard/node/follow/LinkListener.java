package dev.mallard.node.follow;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.operations.family.model.traits.BlockRules;
import dev.mallard.stake.BelievedTable;
import java.util.List;

/**
 * Receives what the follower reads from the local Outbox and Inbox about the streams to and from
 * one remote chain. The methods are called on the thread that drives the follower, and must hand
 * off their work without blocking. Those about the Inbox's events are called on the event worker.
 */
public interface LinkListener {
  /**
   * Returns whether the outgoing stream can take more Outbox entries. It cannot while it is halted
   * or lacks capacity, for example in its send window ([SEND-2]).
   */
  boolean isReadWanted();

  /**
   * Called when the Outbox cursor has advanced. The entries are contiguous, and verified against
   * the accumulator ([OUT-2]). A jump to a checkpoint is reported with the new cursor and no
   * entries.
   */
  void onOutbox(OutboxRead.Progress progress);

  /**
   * Called when a finalized block appears to have been replaced by a reorg. The outgoing stream
   * must halt.
   */
  void onFinalityBroken(BlockRef expected, BlockRef found);

  /**
   * Called after {@link #onFinalityBroken} when the chain again contains the blocks that were read,
   * which shows that the apparent reorg was an RPC fault. The outgoing stream may resume.
   */
  default void onFinalityRestored() {}

  /** Called with the Inbox's state at the latest and at the finalized block. */
  void onInbox(InboxState latest, InboxState finalized);

  /**
   * Called in place of {@link #onInbox} while the finalized state has accepted entries without an
   * outcome. Only the bundles up to {@code settled} count as executed ([AVM-3]).
   */
  default void onPendingInbox(InboxState latest, InboxState finalized, InboxState settled) {
    onInbox(latest, settled);
  }

  /**
   * Called with the remote validator set that the Inbox trusts at the finalized block ([EPOCH-6]):
   * after the first read, and whenever the Inbox adopts another set.
   */
  void onInboxEpoch(BelievedTable trustedSet);

  /**
   * Called with the Inbox's state at the latest block while its state at the finalized block cannot
   * be read.
   */
  default void onLatestInbox(InboxState latest, String reason) {}

  /**
   * Called with the Inbox's state at the latest block when its state at the finalized block was
   * read, but {@code ChainConnector.confirmInbox} could not verify it.
   */
  default void onUnconfirmedInbox(InboxState latest) {}

  // The remaining methods mainly serve monitoring and display.

  /** Called after a consistent read of the Outbox, whether or not the cursor advanced. */
  default void onOutboxConsistent() {}

  /**
   * Called with the Outbox's entry count at the latest block. The count is neither final nor
   * verified, and serves only for monitoring.
   */
  default void onSent(long count) {}

  /**
   * Called when the RPC's responses about the Outbox are inconsistent. The follower repeats the
   * read.
   */
  default void onSuspect(String reason) {}

  /**
   * Called when the finalized head is behind {@code readTo}, the block up to which this node has
   * already read the Outbox.
   */
  default void onBehind(BlockRef readTo) {}

  /** Returns the most blocks whose events one request should cover. The result must not change. */
  default int blocksPerQuery() {
    return BlockRules.DEFAULT.blocksPerQuery();
  }

  // The remaining methods are called on the event worker.

  /**
   * Called after events were read, with the first finalized block whose events are still unread.
   */
  default void onEventsRead(long nextBlock) {}

  /**
   * Called with the number of blocks whose events are unread, or 0 if a single query covers them.
   */
  default void onEventBacklog(long blocks) {}

  /** Called when events could not be read. The read is repeated. */
  default void onEventsUnavailable(String reason) {}

  /**
   * Returns whether the listener expects Inbox events that can occur without a delivery, such as a
   * retry or the release of a delayed payout. The follower then reads the events of every new
   * block.
   */
  default boolean isAwaitingEvents() {
    return false;
  }

  /**
   * Returns whether an event without a delivery, such as a retry, is possible but not expected
   * soon. The follower then skips no finalized block, but lets blocks accumulate and reads them
   * with one query, called a sweep.
   */
  default boolean isSweepWanted() {
    return false;
  }

  /**
   * Returns whether the finalized blocks that have accumulated unread must be queried at once,
   * however few they are. Called on the follower's thread and on the event worker.
   */
  default boolean isSweepDue() {
    return false;
  }

  /** Called once the finalized events of the first {@code count} entries have all been reported. */
  default void onSettled(long count) {}

  /**
   * Called with the Inbox's events in new blocks, which may not be final yet, so that the node can
   * show the status of messages and learn which replica is submitting deliveries. During a backlog,
   * the newest events are reported both at once and again in their order.
   */
  default void onInboxEvents(List<InboxEvent> events) {}

  /**
   * Called with all events of an inclusive range of finalized blocks. Blocks that are pruned, or
   * too far back, are left out of the ranges. A range without events may be reported again, with
   * events that the RPC had left out. {@link #onInboxEvents} also reports the events, but can miss
   * some because of a reorg or an RPC that lags.
   */
  default void onFinalEvents(long firstBlock, long lastBlock, List<InboxEvent> events) {}
}
