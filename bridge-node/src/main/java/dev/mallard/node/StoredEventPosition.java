package dev.mallard.node;

import dev.mallard.chain.OutboxCursor;
import dev.mallard.follow.EventPosition;
import dev.mallard.node.health.NodeClock;
import dev.mallard.stake.RsmId;
import dev.mallard.store.journal.FinalizedState;
import dev.mallard.store.kv.StoreException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an {@link EventPosition} in the store. Thread-safe. */
final class StoredEventPosition implements EventPosition {
  /** The time between writes. After a crash, the events of twice that time are read again. */
  static final long SAVE_MILLIS = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(StoredEventPosition.class);

  private final FinalizedState store;
  private final RsmId remote;
  private final NodeClock clock;

  /** The block of the Inbox's last rewind. Earlier events may concern forged entries. */
  private final long rewoundAt;

  private long saved;
  private long savedMillis;
  private long next;

  /**
   * The position at the last write, which the next write stores. The index queues its updates, so a
   * crash could lose the events just before a newer position.
   */
  private long indexed;

  StoredEventPosition(FinalizedState store, RsmId remote, NodeClock clock) throws StoreException {
    this.store = store;
    this.remote = remote;
    this.clock = clock;
    this.rewoundAt = store.replaced(remote).eventsFrom();
    this.saved = store.unreadEventsFrom(remote);
  }

  /**
   * Stores the result at once, because the Outbox's cursor may advance before any event is read.
   */
  @Override
  public synchronized long resume(Optional<OutboxCursor> cursor) {
    long atCursor = EventPosition.super.resume(cursor);
    long from = saved == 0 || atCursor == 0 ? Math.max(saved, atCursor) : Math.min(saved, atCursor);
    next = from == 0 ? 0 : Math.max(from, rewoundAt);
    save();
    return next;
  }

  @Override
  public synchronized void onRead(long nextBlock) {
    next = nextBlock;
    if (clock.nowMillis() - savedMillis >= SAVE_MILLIS) {
      save(indexed);
    }
  }

  /** Writes the newest position. Call it only at a start or a graceful shutdown. */
  synchronized void save() {
    save(next);
  }

  private void save(long position) {
    savedMillis = clock.nowMillis();
    indexed = next;
    try {
      if (position != saved) {
        store.saveUnreadEventsFrom(remote, position);
        saved = position;
      }
    } catch (StoreException e) { // The store's health check reports this.
      LOG.debug("could not store the position of the Inbox's events: {}", e.getMessage());
    }
  }
}
