package dev.mallard.node.follow;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the Inbox's events of one stream, and remembers the last block that was read. The events
 * serve only for display and as a hint of which replica is submitting deliveries, so blocks that
 * the RPC has pruned are skipped.
 */
final class InboxEventCursor {
  private static final Logger LOG = LoggerFactory.getLogger(InboxEventCursor.class);

  /** The number of blocks in a query for Inbox events, unless the last queries found few. */
  private static final int PAGE_BLOCKS_MIN = 100;

  /** A query that returns fewer events than this is followed by a wider one. */
  private static final int FEW_EVENTS = 64;

  /**
   * The number of consecutive failures that are treated as transient, before the cursor checks for
   * pruning.
   */
  static final int FAILURES_MAX = 2;

  /**
   * The number of newest blocks that are never skipped as pruned. It is also the safety margin that
   * is skipped beyond the last pruned block.
   */
  private static final int RECENT_BLOCKS = 16;

  /**
   * The number of unread blocks at which they are queried together, even though the Inbox has
   * accepted no entry in them. Such a query, called a sweep, finds retries and released payouts.
   */
  private static final int SWEEP_BLOCKS = 64;

  /** Receives all events of an inclusive range of blocks. */
  @FunctionalInterface
  interface Sink {
    void accept(long first, long last, List<InboxEvent> events);
  }

  private final ChainConnector chain;
  private final StreamId incoming;
  private final int pageBlocksMax;
  private int pageBlocks = PAGE_BLOCKS_MIN;
  private long lastReadBlock;
  private long count = -1;
  private int failures;
  private boolean confirmsEmptyPages;

  /**
   * The first block of the range that was queried last, if that query returned no events and should
   * be repeated.
   */
  private OptionalLong emptyFrom = OptionalLong.empty();

  InboxEventCursor(ChainConnector chain, StreamId incoming, long from, int blocksPerQuery) {
    this.pageBlocksMax = Math.max(PAGE_BLOCKS_MIN, blocksPerQuery);
    this.chain = chain;
    this.incoming = incoming;
    this.lastReadBlock = from - 1;
  }

  long nextBlock() {
    return lastReadBlock + 1;
  }

  /**
   * Returns the number of blocks that must still be queried to reach the block of the given Inbox
   * state, or 0 if a single query covers them.
   */
  long backlog(InboxState inbox, boolean isAnyAwaited) {
    long unread = lastReadBlock < 0 ? 0 : inbox.at().number() - lastReadBlock;
    boolean mayHaveEvents = isAnyAwaited || count != inbox.count();
    return mayHaveEvents && unread > PAGE_BLOCKS_MIN
        ? Math.min(unread, LinkFollower.EVENT_CATCHUP_BLOCKS_MAX)
        : 0;
  }

  /** Returns another cursor of the same stream, which starts a few blocks before {@code head}. */
  InboxEventCursor near(long head) {
    return new InboxEventCursor(chain, incoming, head - RECENT_BLOCKS, PAGE_BLOCKS_MIN);
  }

  boolean isAt(InboxEventCursor other) {
    return lastReadBlock == other.lastReadBlock;
  }

  /**
   * Returns whether the unread blocks should be queried: the Inbox has accepted entries since the
   * last read, or {@link #SWEEP_BLOCKS} blocks have accumulated.
   */
  boolean isSweepDue(InboxState inbox) {
    return count != inbox.count() || inbox.at().number() - lastReadBlock >= SWEEP_BLOCKS;
  }

  /**
   * Makes each query also cover the previous block range, if that range returned no events. An RPC
   * may omit the event of a retry or a released payout, and no contract state reveals the omission.
   * Widening the next query costs less than sending a second one.
   */
  void confirmEmptyPages() {
    confirmsEmptyPages = true;
  }

  /**
   * Returns whether the last block range needs a query of its own to confirm that it has no events.
   * A chain without empty blocks may produce no further block, whose query would cover that range
   * again.
   */
  boolean needsSecondQuery() {
    return emptyFrom.isPresent() && !chain.hasEmptyBlocks();
  }

  void moveTo(InboxEventCursor other) {
    lastReadBlock = other.lastReadBlock;
    count = other.count;
  }

  /**
   * Reads the events of the next range of blocks, passes them to the sink, and returns whether the
   * block of the given Inbox state is reached. Most events occur only when the Inbox accepts
   * entries, so the query is skipped while the Inbox's entry count is unchanged.
   *
   * @param head the number of the latest block
   * @param isAnyAwaited whether to query even so, because an event without a delivery is expected,
   *     such as a retry or the release of a payout
   */
  boolean read(InboxState inbox, long head, boolean isAnyAwaited, Sink sink)
      throws ChainUnavailableException {
    long to = inbox.at().number();
    boolean mayHaveEvents = isAnyAwaited || count != inbox.count();
    long from =
        lastReadBlock < 0
            ? to
            : Math.max(lastReadBlock + 1, to - LinkFollower.EVENT_CATCHUP_BLOCKS_MAX);
    if (mayHaveEvents && from <= to) {
      long end = Math.min(to, from + pageBlocks - 1);
      try {
        List<InboxEvent> events = readPage(from, end, sink);
        failures = 0;
        pageBlocks =
            end < to && events.size() < FEW_EVENTS
                ? Math.min(pageBlocksMax, 2 * pageBlocks)
                : PAGE_BLOCKS_MIN;
      } catch (ChainUnavailableException e) {
        pageBlocks = PAGE_BLOCKS_MIN;
        long recent = head - RECENT_BLOCKS;
        if (++failures <= FAILURES_MAX || from >= recent || isServed(from) || !isServed(recent)) {
          throw e;
        }
        end = lastPruned(from, recent);
        LOG.info(
            "stream {}: the Inbox's events in blocks {}..{} are pruned, which leaves a gap in"
                + " the message index",
            incoming,
            from,
            end);
      }
      lastReadBlock = end;
      if (end < to) {
        return false;
      }
    } else if (from <= to) {
      sink.accept(lastReadBlock + 1, to, List.of());
      emptyFrom = OptionalLong.empty();
    } else if (needsSecondQuery()) {
      readLastPageAgain(sink);
    }
    lastReadBlock = Math.max(lastReadBlock, to);
    count = inbox.count();
    return true;
  }

  private List<InboxEvent> readPage(long from, long end, Sink sink)
      throws ChainUnavailableException {
    long first = from == lastReadBlock + 1 ? emptyFrom.orElse(from) : from;
    // Forget the previous, empty range before querying it again. The RPC may have pruned it, so if
    // this query fails, the retry must leave that range out.
    emptyFrom = OptionalLong.empty();
    List<InboxEvent> events = chain.inboxEvents(incoming, first, end);
    sink.accept(events.isEmpty() ? from : first, end, events);
    if (confirmsEmptyPages && events.isEmpty()) {
      emptyFrom = OptionalLong.of(from);
    }
    return events;
  }

  private void readLastPageAgain(Sink sink) throws ChainUnavailableException {
    long first = emptyFrom.orElseThrow();
    emptyFrom = OptionalLong.empty();
    sink.accept(first, lastReadBlock, chain.inboxEvents(incoming, first, lastReadBlock));
  }

  /**
   * Returns the last block whose events are skipped because the RPC has pruned them. It bisects
   * between a block that is {@code pruned} and one that is still {@code served}, and then skips a
   * few more blocks, because the RPC keeps pruning meanwhile.
   */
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
