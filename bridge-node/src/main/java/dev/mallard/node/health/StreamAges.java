package dev.mallard.node.health;

import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up in the message index when the oldest pending messages and the last delivery of a pair of
 * streams occurred. The node's timers cannot know times from before its start. The ages are only
 * for display: a health check that used them would fail while a restarted node catches up. The
 * follower's thread updates this object, and any thread may read it.
 */
final class StreamAges {
  private static final Logger LOG = LoggerFactory.getLogger(StreamAges.class);
  private static final long READ_INTERVAL_MILLIS = 5_000;
  private static final long SEARCH_INTERVAL_MILLIS = 60_000;

  /** How many of the newest messages are searched for a stored receipt. */
  private static final int RECEIPT_SEARCH_MAX = 1_024;

  /**
   * In its search for the oldest message that awaits a receipt, one poll passes at most this many
   * entries that never get one.
   */
  private static final int SKIPPED_MAX = 32;

  private final StreamId outgoing;
  private final Times times;
  private final Unanswered unanswered;
  private final NodeClock clock;
  private final long startedMillis;
  private final InactivityTimer deliveries = new InactivityTimer();
  private final Map<MessageStage, Dated> dated = new ConcurrentHashMap<>();
  private long readAtMillis;
  private long searchAtMillis = Long.MIN_VALUE;
  private long searchedTo;

  /**
   * The sending time of outgoing messages up to this index is never looked up, because none of them
   * is known to await a receipt.
   */
  private volatile long undatedTo;

  /** The number of entries that the Inbox has accepted, or -1 until it was read. */
  private volatile long accepted = -1;

  /** The stored times of the messages' stages. */
  interface Times {
    /** Returns Unix milliseconds, or empty unless the message has reached the stage. Blocks. */
    OptionalLong of(StreamId stream, long index, MessageStage stage) throws StoreException;
  }

  /** Finds the entries that get no receipt, such as free messages and receipts themselves. */
  interface Unanswered {
    /** Returns whether the entry never gets a receipt; false if the entry is unknown. Blocks. */
    boolean test(StreamId stream, long index) throws StoreException;
  }

  private record Dated(long index, long wallMillis) {}

  StreamAges(StreamId outgoing, Times times, Unanswered unanswered, NodeClock clock) {
    this.outgoing = outgoing;
    this.times = times;
    this.unanswered = unanswered;
    this.clock = clock;
    this.startedMillis = clock.wallMillis();
    this.readAtMillis = clock.nowMillis();
  }

  /**
   * Records the number of entries that the Inbox has accepted. Only a change of this number counts
   * as a delivery, so the first call never does.
   */
  void onInbox(long count) {
    deliveries.observe(count, clock.nowMillis());
    accepted = count;
  }

  boolean isPollDue() {
    return clock.nowMillis() >= readAtMillis;
  }

  /**
   * Looks up the oldest pending messages and the last delivery.
   *
   * @param sent the number of outgoing entries
   * @param reported how many of them have their receipt
   * @param hasIncoming whether the node holds a bundle that the Inbox has not accepted
   */
  void poll(long sent, long reported, boolean hasIncoming) {
    readAtMillis = clock.nowMillis() + READ_INTERVAL_MILLIS;
    try {
      if (sent > reported) {
        readOldestSent(sent, reported);
      }
      if (hasIncoming && accepted >= 0) {
        read(outgoing.reverse(), accepted + 1, MessageStage.HELD);
      }
      if (accepted > 0 && deliveries.quietMillis(clock.nowMillis()).isEmpty()) {
        read(outgoing.reverse(), accepted, MessageStage.EXECUTED);
      }
    } catch (StoreException unreadable) {
      // The store's own health check reports a lasting failure.
      LOG.debug("stream {}: the ages of its messages cannot be read", outgoing, unreadable);
    }
  }

  /**
   * Looks up when the oldest outgoing message that awaits a receipt was sent. A restarted node has
   * not seen the earlier receipts, so it searches the message index for the newest one. The search
   * is repeated, because the backfill may still add receipts.
   */
  private void readOldestSent(long sent, long reported) throws StoreException {
    Dated known = dated.get(MessageStage.SENT);
    if (known != null && known.wallMillis() >= startedMillis) {
      return;
    }
    long last = Math.max(reported, undatedTo);
    if (clock.nowMillis() >= searchAtMillis) {
      searchAtMillis = clock.nowMillis() + SEARCH_INTERVAL_MILLIS;
      last = newestReceipted(last, sent);
    }
    if (known != null && known.index() == last + 1) {
      return;
    }
    long end = Math.min(sent, last + SKIPPED_MAX);
    while (last < end && unanswered.test(outgoing, last + 1)) {
      last++;
    }
    undatedTo = last;
    if (last < end) {
      read(outgoing, last + 1, MessageStage.SENT);
    }
  }

  /**
   * Returns the index of the newest message that has a stored receipt, or else the lower bound of
   * the search. Every search starts at the message that was newest at the first search, so that a
   * growing backlog cannot push the receipt out of the searched range.
   */
  private long newestReceipted(long known, long sent) throws StoreException {
    searchedTo = searchedTo == 0 ? sent : searchedTo;
    long floor = Math.max(known, searchedTo - RECEIPT_SEARCH_MAX);
    long index = Math.max(floor, searchedTo);
    while (index > floor && times.of(outgoing, index, MessageStage.RECEIPT).isEmpty()) {
      index--;
    }
    return index;
  }

  /**
   * Looks up and remembers when a message reached a stage. Once a remembered time is later than
   * this node's start, all later messages' times are too, so nothing more is looked up.
   */
  private void read(StreamId stream, long index, MessageStage stage) throws StoreException {
    Dated known = dated.get(stage);
    if (known == null || (known.index() != index && known.wallMillis() < startedMillis)) {
      times.of(stream, index, stage).ifPresent(time -> dated.put(stage, new Dated(index, time)));
    }
  }

  /**
   * Returns how long a stream's oldest pending message has waited.
   *
   * @param timedMillis the wait that a timer has measured, or 0 if no message is pending
   * @param reported tells how many entries of an outgoing stream have their receipt
   */
  long waited(StreamId stream, long timedMillis, ToLongFunction<StreamId> reported) {
    OptionalLong stored =
        stream.equals(outgoing)
            ? age(MessageStage.SENT, Math.max(reported.applyAsLong(outgoing), undatedTo) + 1)
            : age(MessageStage.HELD, accepted + 1);
    return timedMillis == 0 ? 0 : Math.max(timedMillis, stored.orElse(0));
  }

  /** Returns the time since the Inbox last accepted an entry, if that is known. */
  OptionalLong quietMillis() {
    OptionalLong timed = deliveries.quietMillis(clock.nowMillis());
    return timed.isPresent() ? timed : age(MessageStage.EXECUTED, accepted);
  }

  private OptionalLong age(MessageStage stage, long index) {
    Dated known = dated.get(stage);
    return known != null && known.index() == index && known.wallMillis() < startedMillis
        ? OptionalLong.of(Math.max(0, clock.wallMillis() - known.wallMillis()))
        : OptionalLong.empty();
  }

  /** Measures how long a counter has been unchanged. Thread-safe. */
  static final class InactivityTimer {
    private static final long UNSEEN = -1;

    private long last = UNSEEN;
    private boolean isChangeSeen;
    private long changedAtMillis;

    /** Records the counter's current value. */
    synchronized void observe(long count, long nowMillis) {
      if (count != last) {
        isChangeSeen = last != UNSEEN;
        last = count;
        changedAtMillis = nowMillis;
      }
    }

    /** Returns the time since the last change, or empty if there was none since the first value. */
    synchronized OptionalLong quietMillis(long nowMillis) {
      return isChangeSeen ? OptionalLong.of(nowMillis - changedAtMillis) : OptionalLong.empty();
    }
  }
}
