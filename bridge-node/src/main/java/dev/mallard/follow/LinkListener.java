package dev.mallard.follow;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.BelievedTable;
import java.util.List;

/**
 * Hears what the local chain has of the streams with one other chain. Called by whoever drives the
 * follower; must hand over and return.
 */
public interface LinkListener {
  /** Whether the source side has room for more of the Outbox ([SEND-2]). */
  boolean isReadWanted();

  /** The Outbox was read on; only contiguous, proved entries arrive here ([OUT-2]). */
  void onOutbox(OutboxRead.Progress progress);

  /** A finalized block seems to have left the chain: the outgoing stream must stop. */
  void onFinalityBroken(BlockRef expected, BlockRef found);

  /** The chain has confirmed the stream's cursor again, so the reorg was only an RPC's fault. */
  default void onFinalityRestored() {}

  /** The Inbox at the newest and at the finalized block. */
  void onInbox(InboxState latest, InboxState finalized);

  /**
   * By which stake table the Inbox verifies at the finalized block ([EPOCH-6]); at first, and when
   * it has taken up another one.
   */
  void onInboxEpoch(BelievedTable believed);

  /** The Inbox at the newest block, while its state at the finalized block cannot be read. */
  default void onLatestInbox(InboxState latest, String reason) {}

  /** The Inbox at the newest block, while its state at the finalized block is not confirmed. */
  default void onUnconfirmedInbox(InboxState latest) {}

  // --- for people ---

  /** A reading of the Outbox was consistent, whether or not it moved the cursor. */
  default void onOutboxConsistent() {}

  /** The Outbox has so many entries in the newest block; unverified. */
  default void onSent(long count) {}

  /** What the RPC said does not fit together; it is read again. */
  default void onSuspect(String reason) {}

  /** The finalized head is before {@code readTo}, up to which an earlier run has read. */
  default void onBehind(BlockRef readTo) {}

  /** Whether events are awaited that need no delivery: then every new block is looked at. */
  default boolean isAwaitingEvents() {
    return false;
  }

  /** Deliveries and receipts in new blocks, for the index of messages. */
  default void onInboxEvents(List<InboxEvent> events) {}

  /** The same once more, when their blocks are final: now nothing takes them back. */
  default void onFinalEvents(List<InboxEvent> events) {}
}
