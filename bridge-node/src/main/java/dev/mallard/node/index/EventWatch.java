package dev.mallard.node.index;

import dev.mallard.chain.InboxEvent;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides how soon the follower reads blocks without a delivery, which can hold a retry or the
 * release of a payout. It affects only how quickly such an event shows. Thread-safe.
 *
 * <p>The follower reads every block at once while a payout is delayed. It also does so for {@link
 * #WATCH_MILLIS} after a message has failed, and after a client has read a message that awaits a
 * retry or a request for its refund. At other times it collects such blocks and reads them in one
 * query, called a sweep. A chain without range queries, such as Algorand, needs no sweep, because
 * each block is read from the connector's cache.
 */
public final class EventWatch {
  /** The longest time for which a finalized block without a delivery stays unread. */
  static final long SWEEP_MILLIS = 120_000;

  /**
   * How long the follower reads every new block at once, after a sign that a retry or the release
   * of a payout may follow.
   */
  static final long WATCH_MILLIS = 600_000;

  private final MessageIndex index;
  private final StreamId incoming;
  private final LongSupplier clock;
  private final long sweepMillis;
  private volatile boolean isSweepWanted;
  private volatile long sweptMillis;
  private volatile long watchedUntil = Long.MIN_VALUE;

  /**
   * The value of {@link #watchedUntil} for which the index was last searched for delayed payouts,
   * so that the search runs only once when that time has passed.
   */
  private volatile long checkedUntil = Long.MAX_VALUE;

  EventWatch(LinkIndex.Setup link, boolean hasContracts) {
    this.index = link.index();
    this.incoming = link.incoming();
    this.clock = link.clock();
    // A chain without range queries needs one request for each block, unless the connector still
    // has the block cached. So its blocks are read at once, instead of being left to accumulate.
    this.sweepMillis = link.traits().blockRules().blocksPerQuery() > 1 ? SWEEP_MILLIS : 0;
    this.isSweepWanted = hasContracts;
    this.sweptMillis = clock.getAsLong();
  }

  /** Implements {@code LinkListener.isAwaitingEvents}. May read the index. */
  public boolean isAwaitingEvents() {
    long until = watchedUntil;
    if (clock.getAsLong() >= until && until != checkedUntil) {
      checkedUntil = until;
      if (hasOpenFact(/* isStart= */ until == Long.MIN_VALUE)) {
        watch();
      }
    }
    return clock.getAsLong() < watchedUntil;
  }

  /** Implements {@code LinkListener.isSweepWanted}. */
  public boolean isSweepWanted() {
    return isSweepWanted;
  }

  /** Implements {@code LinkListener.isSweepDue}. */
  public boolean isSweepDue() {
    long now = clock.getAsLong();
    return now < watchedUntil || now - sweptMillis >= sweepMillis;
  }

  /**
   * Reacts to a client's read of a message. If the client may be about to retry the message or its
   * response, or to request a refund, the follower reads every new block for a while.
   */
  public void onRead(MessageRecord message) {
    if (message.stream().equals(incoming)
        ? message.isRetryable()
        : message.status().untakenAnswer().isPresent() || message.awaitsClaim()) {
      watch();
    }
  }

  void onSwept() {
    sweptMillis = clock.getAsLong();
  }

  void onEvent(InboxEvent event) {
    if (event instanceof InboxEvent.EntryFailed
        || (event instanceof InboxEvent.TransferDelayed delayed && !delayed.delay().wasPaidAtOnce())
        || (event instanceof InboxEvent.AnswerReceived answer && !answer.handled())) {
      watch();
    } else if (event instanceof InboxEvent.Retried) {
      // Make the follower read all finalized blocks. The index drops an unfinalized retry once its
      // height is finalized, so the retry would vanish if the follower skipped its block.
      isSweepWanted = true;
    }
  }

  private void watch() {
    isSweepWanted = true;
    watchedUntil = clock.getAsLong() + WATCH_MILLIS;
  }

  /**
   * Returns whether the index has a delayed payout or refund. A response that its sending contract
   * failed to handle counts too, but only in the first check after a start, because it may never be
   * retried.
   */
  private boolean hasOpenFact(boolean isStart) {
    try {
      for (StreamId stream : List.of(incoming, incoming.reverse())) {
        if (!index.delayed(stream, /* isFinal= */ true).isEmpty()
            || !index.delayed(stream, /* isFinal= */ false).isEmpty()) {
          return true;
        }
      }
      return isStart && !index.unhandledResponses(incoming.reverse()).isEmpty();
    } catch (StoreException unreadable) { // The REST API reports this when it reads the index.
      return false;
    }
  }
}
