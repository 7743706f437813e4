package dev.mallard.node.follow;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxState;
import dev.mallard.stake.StreamId;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the Inbox's events of one stream on a worker, so that relaying never waits for them. Each
 * poll of the chain allows one page (a query for a range of blocks) of finalized events and one of
 * newer events, which bounds their share of the RPC's capacity. At most one task of each reader
 * waits for the worker.
 *
 * <p>While there is a backlog, each poll first reads the newest blocks, because they show which
 * replica is submitting deliveries ([DLV-2]). Their events are reported again when the backlog
 * reaches them, so the listener still receives all events in order.
 */
final class InboxEventReader {
  private static final Logger LOG = LoggerFactory.getLogger(InboxEventReader.class);

  /** After repeated failures, the reader leaves out up to this many polls between attempts. */
  private static final int SKIPPED_POLLS_MAX = 4;

  private final LinkListener listener;
  private final Consumer<Runnable> worker;
  private final AtomicBoolean isQueued = new AtomicBoolean();
  private final AtomicInteger pollsToSkip = new AtomicInteger();
  private volatile @Nullable Target target;
  private volatile @Nullable Target reached;
  private boolean isClosed;

  /**
   * Whether some finalized blocks still need a query. Blocks without a delivery are left to
   * accumulate, and are then read with one query, called a sweep.
   */
  private volatile boolean hasUnswept;

  /** The first finalized block whose events the listener has not received. */
  private long unreportedBlock;

  // Confined to the worker.
  private final InboxEventCursor latestEvents;
  private final InboxEventCursor finalizedEvents;
  private int failures;

  /** Reads the newest blocks while {@link #latestEvents} has a backlog. */
  private @Nullable InboxEventCursor newestEvents;

  /** Whether a stack trace has been logged since the last successful read. */
  private boolean isTraceLogged;

  /**
   * Whether the Inbox had accepted entries without an outcome, at the block up to which events have
   * been read.
   */
  private boolean werePending;

  /**
   * The Inbox's states up to which events are to be read.
   *
   * @param finalized empty while the finalized state is unreadable
   * @param settledCount the number of finalized entries that have an outcome
   */
  record Target(InboxState latest, Optional<InboxState> finalized, long settledCount) {}

  /**
   * Creates a reader that has read nothing yet.
   *
   * @param worker runs its tasks one at a time
   */
  InboxEventReader(
      ChainConnector chain,
      StreamId incoming,
      long from,
      LinkListener listener,
      Consumer<Runnable> worker) {
    this.listener = listener;
    this.worker = worker;
    this.unreportedBlock = from;
    this.latestEvents = new InboxEventCursor(chain, incoming, from, listener.blocksPerQuery());
    this.finalizedEvents = new InboxEventCursor(chain, incoming, from, listener.blocksPerQuery());
  }

  /** Sets the states up to which the next calls of {@link #proceed} read. */
  void setTarget(Target next) {
    target = next;
  }

  /**
   * Has the worker read the events of the next range of blocks, unless all events up to {@link
   * #setTarget the target} are read. Call it once in each poll.
   */
  void proceed() {
    Target wanted = target;
    if (wanted != null
        && (!wanted.equals(reached) || (hasUnswept && listener.isSweepDue()))
        && pollsToSkip.getAndUpdate(polls -> Math.max(0, polls - 1)) == 0
        && isQueued.compareAndSet(false, true)) {
      worker.accept(this::run);
    }
  }

  /** Ensures that the listener is no longer called, even by a query that is still in flight. */
  synchronized void close() {
    isClosed = true;
  }

  synchronized long unreportedBlock() {
    return unreportedBlock;
  }

  private synchronized void report(Runnable callback) {
    if (!isClosed) {
      callback.run();
    }
  }

  private void run() {
    isQueued.set(false);
    Target wanted = Objects.requireNonNull(target);
    failures++;
    try {
      if (read(wanted)) {
        reached = wanted;
      }
      failures = 0;
      isTraceLogged = false;
      report(() -> {
        unreportedBlock = finalizedEvents.nextBlock();
        listener.onEventsRead(unreportedBlock);
      });
    } catch (ChainUnavailableException e) {
      report(() -> listener.onEventsUnavailable(String.valueOf(e.getMessage())));
    } catch (RuntimeException e) { // For example, malformed RPC data.
      if (!isTraceLogged) {
        LOG.warn("could not process the Inbox's events, will retry", e);
      }
      isTraceLogged = true;
      report(() -> listener.onEventsUnavailable(e.toString()));
    } finally {
      pollsToSkip.set(Math.clamp(failures - InboxEventCursor.FAILURES_MAX, 0, SKIPPED_POLLS_MAX));
    }
  }

  /**
   * Makes the event queries that one poll allows, and returns whether all events up to the target's
   * blocks are read.
   */
  private boolean read(Target to) throws ChainUnavailableException {
    // An entry that the Inbox has accepted but not executed, as on Algorand, gets its outcome
    // without a change of the Inbox's entry count. So keep querying while there is such an entry.
    boolean isAnyAwaited = listener.isAwaitingEvents() || werePending;
    InboxEventCursor.Sink sink = (_, _, events) -> report(() -> listener.onInboxEvents(events));
    if (reportBacklog(to, isAnyAwaited) > 0) {
      long head = to.latest().at().number();
      if (newestEvents == null || newestEvents.backlog(to.latest(), isAnyAwaited) > 0) {
        newestEvents = latestEvents.near(head);
      }
      newestEvents.read(to.latest(), head, isAnyAwaited, sink);
    }
    boolean isReached = readInOrder(to, isAnyAwaited, sink);
    reportBacklog(to, isAnyAwaited);
    return isReached;
  }

  private long reportBacklog(Target to, boolean isAnyAwaited) {
    long blocks = latestEvents.backlog(to.latest(), isAnyAwaited);
    report(() -> listener.onEventBacklog(blocks));
    return blocks;
  }

  /**
   * Advances the cursors of finalized and of latest events by one block range each, and returns
   * whether both have reached their target blocks.
   */
  private boolean readInOrder(Target to, boolean isAnyAwaited, InboxEventCursor.Sink sink)
      throws ChainUnavailableException {
    long head = to.latest().at().number();
    if (to.finalized().isEmpty()) {
      hasUnswept = false;
      return latestEvents.read(to.latest(), head, isAnyAwaited, sink);
    }
    InboxState finalized = to.finalized().get();
    boolean isSweeping = listener.isSweepWanted();
    if (isSweeping && listener.blocksPerQuery() > 1) {
      finalizedEvents.confirmEmptyPages();
    }
    boolean isFinalRead = true;
    if (isAnyAwaited
        || !isSweeping
        || listener.isSweepDue()
        || finalizedEvents.isSweepDue(finalized)) {
      isFinalRead = readFinalized(finalized, head, isAnyAwaited || isSweeping);
    }
    hasUnswept =
        finalizedEvents.nextBlock() <= finalized.at().number()
            || finalizedEvents.needsSecondQuery();
    if (!isFinalRead && finalizedEvents.isAt(latestEvents)) {
      return false; // The next page also serves both cursors.
    }
    if (!latestEvents.read(to.latest(), head, isAnyAwaited, sink) || !isFinalRead) {
      return false;
    }
    report(() -> listener.onSettled(to.settledCount()));
    werePending = to.settledCount() < finalized.count();
    return true;
  }

  /**
   * Reads the events of the next range of finalized blocks. If {@link #latestEvents} has not passed
   * that range yet, the same result is also reported as the latest events, which saves a query.
   */
  private boolean readFinalized(InboxState finalized, long head, boolean isAnyAwaited)
      throws ChainUnavailableException {
    long latestNext = latestEvents.nextBlock();
    boolean isShared = finalizedEvents.nextBlock() <= latestNext;
    InboxEventCursor.Sink sink =
        (first, last, events) ->
            report(() -> {
              listener.onFinalEvents(first, last, events);
              if (isShared && last >= latestNext) {
                listener.onInboxEvents(events);
              }
            });
    boolean wasAtLatest = finalizedEvents.isAt(latestEvents);
    boolean isReached = finalizedEvents.read(finalized, head, isAnyAwaited, sink);
    if (wasAtLatest || (isShared && finalizedEvents.nextBlock() > latestNext)) {
      latestEvents.moveTo(finalizedEvents);
    }
    return isReached;
  }
}
