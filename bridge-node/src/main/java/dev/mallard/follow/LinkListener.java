package dev.mallard.follow;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.BelievedTable;
import java.util.List;

/**
 * Receives the local chain's state of the two streams with one remote chain. The methods are called
 * on the thread that drives the follower, and must hand off their work without blocking.
 */
public interface LinkListener {
  /**
   * Returns whether the outgoing stream's send window has capacity for more Outbox entries
   * ([SEND-2]).
   */
  boolean isReadWanted();

  /**
   * Called when the Outbox cursor has advanced. The entries are contiguous, and verified against
   * the accumulator ([OUT-2]).
   */
  void onOutbox(OutboxRead.Progress progress);

  /**
   * Called when a finalized block appears to have been replaced by a reorg. The outgoing stream
   * must halt.
   */
  void onFinalityBroken(BlockRef expected, BlockRef found);

  /**
   * Called when the chain has confirmed the stream's cursor again, which shows that the apparent
   * reorg was an RPC fault.
   */
  default void onFinalityRestored() {}

  /** Called with the Inbox's state at the latest and at the finalized block. */
  void onInbox(InboxState latest, InboxState finalized);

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
   * Called with the Inbox's state at the latest block while its state at the finalized block cannot
   * be confirmed.
   */
  default void onUnconfirmedInbox(InboxState latest) {}

  // The remaining methods serve monitoring and display.

  /** Called after a consistent read of the Outbox, whether or not the cursor advanced. */
  default void onOutboxConsistent() {}

  /** Called with the Outbox's entry count at the latest block, which is not verified. */
  default void onSent(long count) {}

  /**
   * Called when the RPC's responses about the Outbox are inconsistent. The follower repeats the
   * read.
   */
  default void onSuspect(String reason) {}

  /**
   * Called when the finalized head is behind {@code readTo}, the block up to which an earlier run
   * has read.
   */
  default void onBehind(BlockRef readTo) {}

  /**
   * Returns whether the listener expects Inbox events that can occur without a delivery. The
   * follower then reads the events of every new block.
   */
  default boolean isAwaitingEvents() {
    return false;
  }

  /** Called with the deliveries and receipts in new blocks, for the message index. */
  default void onInboxEvents(List<InboxEvent> events) {}

  /**
   * Called with the Inbox's events a second time, once their blocks are final and no reorg can undo
   * them.
   */
  default void onFinalEvents(List<InboxEvent> events) {}
}
