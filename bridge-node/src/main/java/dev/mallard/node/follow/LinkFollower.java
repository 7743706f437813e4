package dev.mallard.node.follow;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the local contracts for one remote chain: the Outbox's entries to that chain, up to the
 * finalized head, and the Inbox's state for the stream from that chain. Outbox entries are never
 * skipped, except up to a verified checkpoint.
 */
public final class LinkFollower {
  private static final Logger LOG = LoggerFactory.getLogger(LinkFollower.class);

  /** The maximum number of blocks in one Outbox read. The next read continues from there. */
  private static final int READ_BLOCKS_MAX = 32;

  /** The number of blocks whose Inbox state is cached. Older state is fetched again. */
  private static final int CACHED_BLOCKS_MAX = 256;

  /**
   * If the finalized block is at least this many blocks behind the latest block, a failure to read
   * its state is taken to mean that the RPC has pruned that state. Polling then continues without
   * back-off.
   */
  private static final int PRUNED_LAG_BLOCKS_MIN = 32;

  /**
   * The maximum number of past blocks whose Inbox events the follower reads. Earlier blocks are
   * left to the message index's backfill.
   */
  public static final int EVENT_CATCHUP_BLOCKS_MAX = 50_000;

  private final ChainConnector chain;
  private final StreamId outgoing;
  private final LinkListener listener;
  private final OutboxRecovery recovery;
  private final Consumer<Runnable> eventWorker;
  private final OpenReads open;

  /** The Inbox's state at recently polled blocks, cached for when those blocks become final. */
  private final Map<BlockRef, InboxState> inboxByBlock = BoundedMap.fifo(CACHED_BLOCKS_MAX);

  private @Nullable OutboxCursor cursor;
  private @Nullable ChainHeads lastReadHeads;
  private @Nullable InboxState lastLatest;
  private @Nullable Epoch epoch;
  private final InboxEventReader events;
  private boolean finalityBroken;

  /**
   * Whether the Inbox had accepted entries without an outcome, in the finalized state that was last
   * reported.
   */
  private boolean werePending;

  /**
   * Whether the Outbox cursor is still the initial cursor that {@code ChainConnector.start}
   * returned, and no read has advanced it.
   */
  private boolean isCursorInitial;

  /** Whether the next poll must read the Outbox even if the cursor is at the finalized head. */
  private boolean isRereadDue;

  private boolean isOutboxConsistent;

  /** The Outbox's entry count at the latest block, if the connector reports it. */
  private OptionalLong sent = OptionalLong.empty();

  /**
   * Whether the Inbox has the same entries at the latest and the finalized block, and all of them
   * have an outcome.
   */
  private boolean isInboxSettled;

  /** Creates a follower that reads the Inbox's events within its polls, as a simulation needs. */
  public LinkFollower(
      ChainConnector chain,
      StreamId outgoing,
      Optional<OutboxCursor> cursor,
      long eventsFrom,
      LinkListener listener,
      OutboxRecovery recovery) {
    this(chain, outgoing, cursor, eventsFrom, listener, recovery, Runnable::run);
  }

  /**
   * Creates a follower that has read nothing yet.
   *
   * @param cursor the persisted position up to which the Outbox was read; empty to start at its
   *     deployment
   * @param eventsFrom the first block whose Inbox events are wanted; 0 to start at the newest block
   * @param recovery the fallback for when the chain's nodes have pruned the Outbox's history
   * @param eventWorker reads the Inbox's events, one task at a time
   */
  public LinkFollower(
      ChainConnector chain,
      StreamId outgoing,
      Optional<OutboxCursor> cursor,
      long eventsFrom,
      LinkListener listener,
      OutboxRecovery recovery,
      Consumer<Runnable> eventWorker) {
    this(
        chain,
        outgoing,
        cursor,
        eventsFrom,
        listener,
        recovery,
        eventWorker,
        new OpenReads(outgoing));
  }

  private LinkFollower(
      ChainConnector chain,
      StreamId outgoing,
      Optional<OutboxCursor> cursor,
      long eventsFrom,
      LinkListener listener,
      OutboxRecovery recovery,
      Consumer<Runnable> eventWorker,
      OpenReads open) {
    this.eventWorker = eventWorker;
    this.open = open;
    this.recovery = recovery;
    this.chain = chain;
    this.outgoing = outgoing;
    this.cursor = cursor.orElse(null);
    this.events =
        new InboxEventReader(chain, outgoing.reverse(), eventsFrom, listener, eventWorker);
    this.listener = listener;
  }

  /**
   * Closes this follower, and returns a replacement with empty caches. The replacement continues
   * reading the Outbox and the Inbox's events where this follower stopped. A halt after a reorg
   * stays in force.
   */
  LinkFollower rebuilt() {
    close();
    LinkFollower next =
        new LinkFollower(
            chain,
            outgoing,
            Optional.ofNullable(cursor),
            events.unreportedBlock(),
            listener,
            recovery,
            eventWorker,
            open);
    next.isCursorInitial = isCursorInitial;
    next.finalityBroken = finalityBroken;
    next.isRereadDue = true;
    return next;
  }

  StreamId outgoing() {
    return outgoing;
  }

  boolean isHalted() {
    return finalityBroken;
  }

  /** Adds the reads that are due and have not succeeded, as {@link ChainFollower#waits} does. */
  void addWaits(Map<String, Long> waits) {
    open.addWaits(
        waits,
        Optional.ofNullable(cursor),
        () -> listener.isReadWanted() && !recovery.awaitsCheckpoint());
  }

  /**
   * Makes the next {@link #read} query the contracts again even if the heads are unchanged. Without
   * this, one wrong RPC response would persist for as long as the chain is idle.
   */
  void refresh() {
    lastReadHeads = null;
    isRereadDue = true;
  }

  /**
   * Returns whether only a new block can bring work: everything that was sent is read, and no
   * delivery awaits finality.
   */
  boolean isIdle() {
    ChainHeads heads = lastReadHeads;
    OutboxCursor read = cursor;
    return heads != null
        && read != null
        && read.block().number() <= heads.finalized().ref().number()
        && sent.equals(OptionalLong.of(read.count()))
        && isInboxSettled
        && isOutboxConsistent
        && !isRereadDue
        && !finalityBroken;
  }

  /**
   * Has the event worker query the next range of blocks for the Inbox's events, if any are unread.
   * Never blocks on that worker.
   */
  void readEvents() {
    events.proceed();
  }

  /**
   * Reads the Inbox and the Outbox up to the given heads. Neither direction holds up the other: a
   * failure to read the Inbox is thrown only after the Outbox has been read.
   */
  void read(ChainHeads now) throws ChainUnavailableException {
    if (chain.continuity() instanceof Continuity.Replaced(BlockRef expected, BlockRef found)) {
      // Halt here as well. An Outbox read would detect the reorg too, but the Outbox is not read
      // while too many bundles are unacknowledged.
      haltForReorg(expected, found);
    }
    @Nullable ChainUnavailableException inboxFailure = null;
    if (lastReadHeads == null
        || !lastReadHeads.latest().ref().equals(now.latest().ref())
        || isFinalizedNew(now)) {
      try {
        open.onInboxDue();
        if (readInbox(now)) {
          lastReadHeads = now;
        }
        open.onInboxRead();
      } catch (ChainUnavailableException e) {
        inboxFailure = e;
      }
    }
    open.onSent(sent, cursor == null ? 0 : cursor.count(), now);
    readEvents();
    readOutbox(now.finalized());
    if (inboxFailure != null) {
      throw inboxFailure;
    }
  }

  void close() {
    events.close();
  }

  private boolean isFinalizedNew(ChainHeads now) {
    return lastReadHeads == null || !lastReadHeads.finalized().ref().equals(now.finalized().ref());
  }

  private void readOutbox(BlockHead finalized) throws ChainUnavailableException {
    if (!recovery.isReadDue()) {
      return;
    }
    try {
      readEntries(finalized);
    } catch (ChainUnavailableException e) {
      if (!recover(finalized, String.valueOf(e.getMessage())) && !recovery.isStalled()) {
        throw e;
      }
    }
  }

  /**
   * Reports a failed Outbox read to the {@link OutboxRecovery}, and returns whether the cursor has
   * moved to a checkpoint.
   */
  private boolean recover(BlockHead finalized, String reason) {
    Optional<OutboxCursor> adopted =
        recovery.onFailure(cursor == null ? 0 : cursor.count(), finalized, reason);
    adopted.ifPresent(next -> {
      cursor = next;
      listener.onOutbox(new OutboxRead.Progress(List.of(), next));
    });
    return adopted.isPresent();
  }

  private void readEntries(BlockHead finalized) throws ChainUnavailableException {
    OutboxCursor from = cursor;
    if (from == null) {
      open.onOutboxDue();
      from = chain.start(outgoing);
      open.onOutboxRead();
      cursor = from;
      isCursorInitial = true;
      recovery.onRead();
    }
    if (from.block().number() > finalized.ref().number()) {
      if (isCursorInitial) {
        cursor = null; // Fetch the initial cursor again: the RPC's response may have been wrong.
      } else {
        listener.onBehind(from.block());
      }
    }
    while (isReadPossible(from, finalized.ref())) {
      open.onOutboxDue();
      isOutboxConsistent = false;
      switch (chain.readOutbox(outgoing, from, finalized, READ_BLOCKS_MAX)) {
        case OutboxRead.Progress progress -> {
          boolean isOnlyCompared = finalityBroken && !listener.isReadWanted();
          onConsistent();
          if (isOnlyCompared || progress.next().equals(from)) {
            return;
          }
          listener.onOutbox(progress);
          from = progress.next();
          cursor = from;
          isCursorInitial = false;
        }

        case OutboxRead.Suspect suspect -> {
          listener.onSuspect(suspect.reason());
          recover(finalized, suspect.reason());
          return;
        }
        case OutboxRead.FinalityBroken broken -> {
          haltForReorg(broken.expected(), broken.found());
          return;
        }
      }
    }
  }

  private boolean isReadPossible(OutboxCursor from, BlockRef finalized) {
    long ahead = finalized.number() - from.block().number();
    boolean isDue = ahead > 0 || (ahead == 0 && (isRereadDue || finalityBroken));
    // A halt after a suspected reorg ends only with a successful read. That read must not wait for
    // capacity in the send window, because a halted stream sends nothing and so never frees any.
    return isDue
        && (finalityBroken
            ? chain.continuity() instanceof Continuity.Confirmed
            : listener.isReadWanted());
  }

  private void onConsistent() {
    isRereadDue = false;
    isOutboxConsistent = true;
    open.onOutboxRead();
    recovery.onRead();
    listener.onOutboxConsistent();
    if (finalityBroken) {
      finalityBroken = false;
      LOG.info(
          "stream {}: the chain again contains the blocks that this node has read; resuming after"
              + " the suspected reorg",
          outgoing);
      listener.onFinalityRestored();
    }
  }

  private void haltForReorg(BlockRef expected, BlockRef found) {
    if (isCursorInitial) {
      cursor = null;
    }
    if (finalityBroken) {
      return;
    }
    finalityBroken = true;
    LOG.error(
        "stream {}: finalized block {} was replaced by {}. The stream halts: nothing is signed or"
            + " skipped. If the RPC was wrong, correct it; restart if the stream does not resume"
            + " then. Never empty the data folder: it protects this replica from double-signing",
        outgoing,
        expected,
        found);
    listener.onFinalityBroken(expected, found);
  }

  /**
   * Returns the Inbox's state at a finalized block. The state comes from the cache if the block was
   * the latest block at a recent poll.
   */
  private InboxState finalizedInbox(BlockRef finalized) throws ChainUnavailableException {
    InboxState known = inboxByBlock.get(finalized);
    return known == null ? chain.inbox(outgoing.reverse(), finalized) : known;
  }

  /**
   * Reads the Inbox at the latest and the finalized block, and returns whether the finalized state
   * could be read. If it could not and the latest block is newer, the latest state is reported on
   * its own, so that deliveries continue. The failure is then thrown, unless the finalized block is
   * at least {@link #PRUNED_LAG_BLOCKS_MIN} blocks behind. The latest state is never reported as
   * finalized, because a reorg could still undo it ([CATCH-3]).
   */
  private boolean readInbox(ChainHeads now) throws ChainUnavailableException {
    isInboxSettled = false;
    InboxState latest = chain.inbox(outgoing.reverse(), now.latest().ref());
    sent = chain.sentCount(outgoing, latest.at());
    sent.ifPresent(listener::onSent);
    InboxState finalized;
    try {
      finalized =
          latest.at().equals(now.finalized().ref())
              ? latest
              : finalizedInbox(now.finalized().ref());
      inboxByBlock.put(latest.at(), latest);
      readEpoch(finalized);
    } catch (ChainUnavailableException e) {
      long head = latest.at().number();
      lastLatest = null;
      long lag = head - now.finalized().ref().number();
      if (lag > 0) {
        listener.onLatestInbox(latest, String.valueOf(e.getMessage()));
      }
      if (lag < PRUNED_LAG_BLOCKS_MIN) {
        throw e;
      }
      inboxByBlock.put(latest.at(), latest);
      events.setTarget(new InboxEventReader.Target(latest, Optional.empty(), 0));
      return false;
    }
    finalized = confirm(latest, finalized);
    latest = latest.at().equals(finalized.at()) ? finalized : latest;
    InboxState settled = chain.settled(outgoing.reverse(), finalized);
    boolean arePending = !settled.equals(finalized);
    if (arePending) {
      listener.onPendingInbox(latest, finalized, settled);
    } else if (!latest.equals(lastLatest) || isFinalizedNew(now) || werePending) {
      listener.onInbox(latest, finalized);
    }
    lastLatest = latest;
    events.setTarget(new InboxEventReader.Target(latest, Optional.of(finalized), settled.count()));
    werePending = arePending;
    isInboxSettled =
        !arePending
            && latest.count() == finalized.count()
            && latest.sequence() == finalized.sequence()
            && latest.epoch().equals(finalized.epoch());
    return true;
  }

  /**
   * Has the connector verify the finalized Inbox state, and returns the verified state, which may
   * be a corrected one. If verification fails, the method reports only the latest state to the
   * listener and throws. Deliveries then continue, but the node discards no stored bundle ([GC-3]).
   */
  private InboxState confirm(InboxState latest, InboxState finalized)
      throws ChainUnavailableException {
    try {
      InboxState confirmed = chain.confirmInbox(outgoing.reverse(), finalized);
      inboxByBlock.put(confirmed.at(), confirmed);
      return confirmed;
    } catch (ChainUnavailableException e) {
      inboxByBlock.remove(finalized.at());
      lastLatest = null;
      listener.onUnconfirmedInbox(latest);
      throw e;
    }
  }

  /**
   * Reports the remote validator set that the Inbox trusts, whenever its epoch changes. The report
   * is postponed while the chain's heads may be on a different fork than the finalized blocks seen
   * earlier. A node that was offline has no other way to learn the current set. Such a node does
   * not fetch the bundles that announced the set, because its chain has already executed them
   * ([GC-3]), and it cannot trust what former validators tell it.
   */
  private void readEpoch(InboxState finalized) throws ChainUnavailableException {
    if (!finalized.epoch().equals(epoch) && !chain.continuity().isInDoubt()) {
      BelievedTable trusted = chain.believed(outgoing.destination(), finalized);
      listener.onInboxEpoch(trusted);
      epoch = trusted.start().table().epoch();
    }
  }
}
