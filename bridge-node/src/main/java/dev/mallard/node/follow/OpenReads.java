package dev.mallard.node.follow;

import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.stake.StreamId;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Tracks whether the follower of one remote chain has work left: a read that failed, or finalized
 * entries that its reads have not returned. Not thread-safe.
 */
final class OpenReads {
  private final StreamId outgoing;
  private boolean isInboxDue;
  private long inboxReads;
  private boolean isOutboxDue;

  // The Outbox had awaitedCount entries at awaitedBlock.
  private long awaitedCount;
  private long awaitedBlock;
  private boolean isAwaitedFinal;

  OpenReads(StreamId outgoing) {
    this.outgoing = outgoing;
  }

  void onInboxDue() {
    isInboxDue = true;
  }

  void onInboxRead() {
    isInboxDue = false;
    inboxReads++;
  }

  void onOutboxDue() {
    isOutboxDue = true;
  }

  void onOutboxRead() {
    isOutboxDue = false;
  }

  /** Records the Outbox's entry count at the latest block, and how many entries have been read. */
  void onSent(OptionalLong sent, long read, ChainHeads heads) {
    if (sent.isPresent() && (read >= awaitedCount || sent.getAsLong() < awaitedCount)) {
      awaitedCount = sent.getAsLong();
      awaitedBlock = heads.latest().ref().number();
    }
    isAwaitedFinal = heads.finalized().ref().number() >= awaitedBlock;
  }

  /**
   * Adds the reads that are due but incomplete to {@code waits}, for the watchdog. Unread Outbox
   * entries do not count while the stream cannot take them, as when too many bundles are
   * unacknowledged.
   */
  void addWaits(Map<String, Long> waits, Optional<OutboxCursor> cursor, BooleanSupplier isWanted) {
    if (isInboxDue) {
      waits.put("the Inbox's state of stream " + outgoing.reverse(), inboxReads);
    }
    long count = cursor.map(OutboxCursor::count).orElse(0L);
    if ((isOutboxDue || (isAwaitedFinal && count < awaitedCount)) && isWanted.getAsBoolean()) {
      // Use the sum as the measure of progress, because either part can advance alone: the entry
      // count within one block, or the block number without a new entry.
      long position = count + cursor.map(at -> at.block().number()).orElse(0L);
      waits.put("the Outbox's entries of stream " + outgoing, position);
    }
  }
}
