package dev.mallard.follow;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.limit.BoundedMap;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what the local chain has of the streams with one other chain: the Outbox up to the
 * finalized head, and the Inbox. Entries are skipped only up to a verified checkpoint.
 */
public final class LinkFollower {
  private static final Logger LOG = LoggerFactory.getLogger(LinkFollower.class);
  private static final int READ_BLOCKS_MAX = 32;

  private static final int SEEN_BLOCKS_MAX = 256;

  /** With finality this far behind, unreadable state counts as pruned and causes no back-off. */
  private static final int PRUNED_LAG_BLOCKS_MIN = 32;

  /** A node that was away for longer shows older messages without what became of them. */
  public static final int EVENT_CATCHUP_BLOCKS_MAX = 50_000;

  private final ChainConnector chain;
  private final StreamId outgoing;
  private final LinkListener listener;
  private final OutboxRecovery recovery;

  /** The Inbox at the newest blocks that were looked at. */
  private final Map<BlockRef, InboxState> seen = BoundedMap.fifo(SEEN_BLOCKS_MAX);

  private @Nullable OutboxCursor cursor;
  private @Nullable ChainHeads told;
  private @Nullable InboxState lastLatest;
  private @Nullable Epoch epoch;
  private final InboxEventCursor newest;
  private final InboxEventCursor settled;
  private boolean finalityBroken;

  /** Whether the cursor is the connector's starting point, on which nothing was built yet. */
  private boolean isCursorInitial;

  /** Whether the Outbox is to be read although the cursor is at the finalized head. */
  private boolean isRereadDue;

  /**
   * One that has read nothing yet.
   *
   * @param cursor where the Outbox was durably read to; empty to start at its deployment
   * @param eventsFrom the first block whose Inbox events are wanted; 0 for the newest only
   * @param recovery for a chain whose nodes may have pruned the Outbox's history
   */
  public LinkFollower(
      ChainConnector chain,
      StreamId outgoing,
      Optional<OutboxCursor> cursor,
      long eventsFrom,
      LinkListener listener,
      OutboxRecovery recovery) {
    this.recovery = recovery;
    this.chain = chain;
    this.outgoing = outgoing;
    this.cursor = cursor.orElse(null);
    this.newest = new InboxEventCursor(chain, outgoing.reverse(), eventsFrom);
    this.settled = new InboxEventCursor(chain, outgoing.reverse(), eventsFrom);
    this.listener = listener;
  }

  /**
   * Makes the next {@link #read} repeat what it has read at these heads. Otherwise one wrong
   * response would stand for as long as the chain is idle.
   */
  void refresh() {
    told = null;
    isRereadDue = true;
  }

  /**
   * Reads on to these heads. Neither direction waits for the other: an Inbox that is away is
   * reported after the Outbox was read.
   */
  void read(ChainHeads now) throws ChainUnavailableException {
    if (chain.continuity() instanceof Continuity.Replaced(BlockRef expected, BlockRef found)) {
      breakFinality(expected, found); // also while the send window is full, and nothing is read
    }
    @Nullable ChainUnavailableException inboxAway = null;
    if (told == null || !told.latest().ref().equals(now.latest().ref()) || isFinalizedNew(now)) {
      try {
        if (readInbox(now)) {
          told = now;
        }
      } catch (ChainUnavailableException e) {
        inboxAway = e;
      }
    }
    readOutbox(now.finalized());
    if (inboxAway != null) {
      throw inboxAway;
    }
  }

  private boolean isFinalizedNew(ChainHeads now) {
    return told == null || !told.finalized().ref().equals(now.finalized().ref());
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

  /** Whether the cursor moved to a checkpoint. */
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
      from = chain.start(outgoing);
      cursor = from;
      isCursorInitial = true;
      recovery.onRead();
    }
    if (from.block().number() > finalized.ref().number()) {
      if (isCursorInitial) {
        cursor = null; // the endpoint that named it may have been wrong
      } else {
        listener.onBehind(from.block());
      }
    }
    while (isReadPossible(from, finalized.ref())) {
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
          breakFinality(broken.expected(), broken.found());
          return;
        }
      }
    }
  }

  private boolean isReadPossible(OutboxCursor from, BlockRef finalized) {
    long ahead = finalized.number() - from.block().number();
    boolean isDue = ahead > 0 || (ahead == 0 && (isRereadDue || finalityBroken));
    // A halted stream sends nothing, so a full send window must not keep the halt from ending.
    return isDue
        && (finalityBroken
            ? chain.continuity() instanceof Continuity.Confirmed
            : listener.isReadWanted());
  }

  private void onConsistent() {
    isRereadDue = false;
    recovery.onRead();
    listener.onOutboxConsistent();
    if (finalityBroken) {
      finalityBroken = false;
      LOG.info(
          "stream {}: the chain has this node's blocks again, so its halt for a reorg ends",
          outgoing);
      listener.onFinalityRestored();
    }
  }

  private void breakFinality(BlockRef expected, BlockRef found) {
    if (isCursorInitial) {
      cursor = null;
    }
    if (finalityBroken) {
      return;
    }
    finalityBroken = true;
    LOG.error(
        "stream {}: finalized block {} was replaced by {}. The stream halts: nothing is signed or skipped. If the"
            + " RPC was wrong, correct it; restart if the stream does not resume then. Never empty the data"
            + " folder: it keeps this replica from signing twice",
        outgoing,
        expected,
        found);
    listener.onFinalityBroken(expected, found);
  }

  /**
   * A finalized block was the newest one a little earlier, nearly always; then its answer is known.
   */
  private InboxState finalizedInbox(BlockRef finalized) throws ChainUnavailableException {
    InboxState known = seen.get(finalized);
    return known == null ? chain.inbox(outgoing.reverse(), finalized) : known;
  }

  /**
   * Whether the finalized state was read too. Deliveries need only the newest state, which never
   * stands in for the finalized one ([CATCH-3]).
   */
  private boolean readInbox(ChainHeads now) throws ChainUnavailableException {
    InboxState latest = chain.inbox(outgoing.reverse(), now.latest().ref());
    chain.sentCount(outgoing, latest.at()).ifPresent(listener::onSent);
    InboxState finalized;
    try {
      finalized =
          latest.at().equals(now.finalized().ref())
              ? latest
              : finalizedInbox(now.finalized().ref());
      seen.put(latest.at(), latest);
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
      seen.put(latest.at(), latest);
      newest.read(latest, head, listener.isAwaitingEvents(), listener::onInboxEvents);
      return false;
    }
    finalized = confirm(latest, finalized);
    latest = latest.at().equals(finalized.at()) ? finalized : latest;
    if (!latest.equals(lastLatest) || isFinalizedNew(now)) {
      listener.onInbox(latest, finalized);
    }
    lastLatest = latest;
    readEvents(latest, finalized); // last: deliveries do not wait for it
    return true;
  }

  /**
   * Deliveries go on while the finalized state is in doubt, and no bundle is forgotten ([GC-3]).
   */
  private InboxState confirm(InboxState latest, InboxState finalized)
      throws ChainUnavailableException {
    try {
      InboxState confirmed = chain.confirmInbox(outgoing.reverse(), finalized);
      seen.put(confirmed.at(), confirmed);
      return confirmed;
    } catch (ChainUnavailableException e) {
      seen.remove(finalized.at());
      lastLatest = null;
      listener.onUnconfirmedInbox(latest);
      throw e;
    }
  }

  /**
   * A node that was away hears here who validates the other chain now: what the own chain has
   * executed it need not fetch ([GC-3]), and former validators may say anything.
   */
  private void readEpoch(InboxState finalized) throws ChainUnavailableException {
    if (!finalized.epoch().equals(epoch) && !chain.continuity().isInDoubt()) {
      listener.onInboxEpoch(chain.believed(outgoing.destination(), finalized));
      epoch = finalized.epoch();
    }
  }

  /** For people only. One reading serves for both where nothing newer was read yet. */
  private void readEvents(InboxState latest, InboxState finalized)
      throws ChainUnavailableException {
    boolean isAnyAwaited = listener.isAwaitingEvents();
    long head = latest.at().number();
    if (settled.isAt(newest)) {
      settled.read(
          finalized,
          head,
          isAnyAwaited,
          events -> {
            listener.onInboxEvents(events);
            listener.onFinalEvents(events);
          });
      newest.moveTo(settled);
    } else {
      settled.read(finalized, head, isAnyAwaited, listener::onFinalEvents);
    }
    newest.read(latest, head, isAnyAwaited, listener::onInboxEvents);
  }
}
