package dev.mallard.follow;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far the Inbox's events were read. They are for display, so pruned ones are skipped. */
final class InboxEventCursor {
  private static final Logger LOG = LoggerFactory.getLogger(InboxEventCursor.class);
  private static final int BLOCKS_MAX = 100;

  /** Consecutive failures that count as transient. */
  private static final int FAILURES_MAX = 2;

  /** Blocks this close to the head are never skipped. */
  private static final int RECENT_BLOCKS = 16;

  private final ChainConnector chain;
  private final StreamId incoming;
  private long seenTo;
  private long count = -1;
  private int failures;

  InboxEventCursor(ChainConnector chain, StreamId incoming, long from) {
    this.chain = chain;
    this.incoming = incoming;
    this.seenTo = from - 1;
  }

  boolean isAt(InboxEventCursor other) {
    return seenTo == other.seenTo;
  }

  void moveTo(InboxEventCursor other) {
    seenTo = other.seenTo;
    count = other.count;
  }

  /**
   * Reads on. Nearly all events come with accepted entries, so blocks in which the count stood
   * still need no query.
   *
   * @param head number of the newest block
   */
  void read(InboxState inbox, long head, boolean isAnyAwaited, Consumer<List<InboxEvent>> sink)
      throws ChainUnavailableException {
    long to = inbox.at().number();
    boolean isMoved = isAnyAwaited || count != inbox.count();
    long from = seenTo < 0 ? to : Math.max(seenTo + 1, to - LinkFollower.EVENT_CATCHUP_BLOCKS_MAX);
    while (isMoved && from <= to) {
      long end = Math.min(to, from + BLOCKS_MAX - 1);
      try {
        sink.accept(chain.inboxEvents(incoming, from, end));
        failures = 0;
      } catch (ChainUnavailableException e) {
        long recent = head - RECENT_BLOCKS;
        if (++failures <= FAILURES_MAX || from >= recent || isServed(from) || !isServed(recent)) {
          throw e;
        }
        end = lastPruned(from, recent);
        LOG.info(
            "stream {}: the Inbox's events in blocks {}..{} are pruned; their messages are shown without an outcome",
            incoming,
            from,
            end);
      }
      seenTo = end;
      from = end + 1;
    }
    seenTo = Math.max(seenTo, to);
    count = inbox.count();
  }

  /** Bisects, and adds a margin because the horizon moves on meanwhile. */
  private long lastPruned(long pruned, long served) {
    long low = pruned;
    long high = served;
    while (high - low > 1) {
      long middle = low + (high - low) / 2;
      if (isServed(middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return Math.min(served - 1, low + RECENT_BLOCKS);
  }

  private boolean isServed(long block) {
    try {
      var _ = chain.inboxEvents(incoming, block, block);
      return true;
    } catch (ChainUnavailableException e) {
      return false;
    }
  }
}
