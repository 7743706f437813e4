package dev.mallard.node.index;

import dev.mallard.chain.InboxEvent;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Writes the Inbox's events for one remote chain to the message index, and records which finalized
 * blocks have been read. The public methods receive what the follower reads, on its event worker,
 * and never block.
 */
public final class EventLog {
  /**
   * If more finalized blocks than this are unread, they are reported as a gap. Fewer may be normal,
   * because the follower lets blocks without a delivery accumulate for one query.
   */
  private static final int SWEPT_BLOCKS_MAX = 256;

  private final MessageIndex index;
  private final StreamId incoming;
  private final ChainCounts counts;
  private final EventWatch watch;
  private final EventProjection projection;
  private final EarlyReceipts earlyReceipts = new EarlyReceipts();

  /** The newest finalized block that the follower has reported. */
  private volatile long reportedTo = -1;

  /**
   * The newest finalized block whose events were dropped because the index's write queue refused
   * them.
   */
  private volatile long droppedTo;

  /**
   * The newest unfinalized block whose events the index's write queue has refused. They are read
   * again once the block is finalized.
   */
  private volatile long deferredTo = -1;

  /** The block at which the follower last caught up; {@link Long#MAX_VALUE} while it is behind. */
  private volatile long caughtUpAt = Long.MAX_VALUE;

  /**
   * The number of leading incoming entries that have an outcome in the blocks whose events the
   * follower has read or skipped.
   */
  private volatile long settledCount;

  EventLog(LinkIndex.Setup link, ChainCounts counts, EventWatch watch) {
    this.index = link.index();
    this.incoming = link.incoming();
    this.counts = counts;
    this.watch = watch;
    this.projection = new EventProjection(incoming, link.traits().deferredExecution().isPresent());
  }

  /** Records events of the newest blocks, unless they are recorded as finalized already. */
  public void onLatest(List<InboxEvent> events, long wallMillis) {
    for (List<InboxEvent> block : byBlock(events).tailMap(reportedTo, false).values()) {
      block.forEach(watch::onEvent);
      // Events that the index's queue has refused are read again once they are finalized. Until
      // then, leave receipts out. The refused event may say that a refund has failed, and without
      // that event the receipt would show the transfer as refunded.
      List<InboxEvent> shown =
          block.stream()
              .filter(it -> deferredTo <= reportedTo || !(it instanceof InboxEvent.ReceiptReceived))
              .toList();
      if (!index.offer(
          facts -> shown.forEach(it -> projection.applyUnfinalized(facts, it, wallMillis)))) {
        deferredTo = Math.max(deferredTo, EventProjection.block(block.getFirst()));
      }
    }
  }

  /** Records all events of an inclusive range of finalized blocks. */
  public void onFinalized(long first, long last, List<InboxEvent> events, long wallMillis) {
    // There are no events while the Inbox is still empty. If it was empty just before this range,
    // all earlier blocks count as read.
    long from = first <= counts.emptyUntil() + 1 ? 0 : first;
    // Queue each block separately, because the events of the whole range may exceed the capacity of
    // the index's write queue.
    for (Map.Entry<Long, List<InboxEvent>> block : byBlock(events).entrySet()) {
      offer(from, block.getKey(), block.getValue(), wallMillis);
      from = block.getKey() + 1;
    }
    if (from <= last) {
      offer(from, last, List.of(), wallMillis);
    }
    reportedTo = last;
    watch.onSwept();
  }

  /**
   * Records that the follower has caught up with the chain's events, including the outcomes of the
   * first {@code count} incoming entries.
   */
  public void onSettled(long count, long wallMillis) {
    settledCount = count;
    caughtUpAt = Math.min(caughtUpAt, reportedTo);
    releaseReceipts(live(wallMillis));
  }

  /** Records that the follower is behind in reading the Inbox's events, or cannot read them. */
  public void onLate() {
    caughtUpAt = Long.MAX_VALUE;
  }

  /** Writes the events of a gap, and returns whether they are stored. Blocks. */
  boolean fill(long first, long last, List<InboxEvent> events) {
    boolean isStored = record(first, last, events, backfill());
    releaseReceipts(backfill());
    return isStored;
  }

  /**
   * Returns whether {@link #fill} must wait, because {@link EarlyReceipts} is full until the Inbox
   * has executed more of its accepted entries.
   */
  boolean isBlocked() {
    return earlyReceipts.isFull();
  }

  /** Returns the unread blocks that the follower has passed, and leaves to the backfill. */
  Ranges passedGaps(long from) {
    Ranges read = read();
    // A correction of the index can mark all blocks as unread, and an idle chain may produce no
    // further block. The gap then ends at the last block that the follower has reported.
    return read.missing(from, Math.max(read.isEmpty() ? reportedTo : read.highest(), droppedTo));
  }

  /**
   * Returns all finalized blocks whose events are missing: the {@link #passedGaps}, and the newer
   * blocks if the follower is behind.
   */
  Ranges gaps(long from, long finalized) {
    Ranges read = read();
    long due =
        finalized - read.highest() > SWEPT_BLOCKS_MAX ? finalized : Math.min(caughtUpAt, finalized);
    return read.missing(from, Math.max(due, Math.max(read.highest(), droppedTo)));
  }

  private Ranges read() {
    List<Long> held = earlyReceipts.blocks();
    Ranges read = index.coverage(incoming).blocks();
    for (long block : held) {
      read = read.with(block, block);
    }
    return read;
  }

  private void offer(long first, long last, List<InboxEvent> events, long wallMillis) {
    if (!record(first, last, events, live(wallMillis))) {
      droppedTo = last;
    }
  }

  private boolean record(long first, long last, List<InboxEvent> events, Sink sink) {
    events.forEach(watch::onEvent);
    if (!projection.executesInAnyOrder()) {
      return sink.store(Ranges.of(first, last), events);
    }
    List<InboxEvent> runs =
        events.stream().flatMap(it -> EarlyReceipts.split(it).stream()).toList();
    Map<Long, List<InboxEvent>> early =
        byBlock(runs.stream().filter(EarlyReceipts::mustWait).toList());
    Ranges complete = Ranges.of(first, last);
    for (long block : early.keySet()) {
      complete = complete.without(block, block);
    }
    if (!sink.store(complete, runs.stream().filter(it -> !EarlyReceipts.mustWait(it)).toList())) {
      return false;
    }
    long accepted = counts.inbox().map(inbox -> inbox.state().count()).orElseThrow();
    early.forEach((block, held) -> earlyReceipts.hold(block, held, accepted));
    return true;
  }

  private void releaseReceipts(Sink sink) {
    earlyReceipts
        .takeSettled(settledCount)
        .forEach((block, runs) -> {
          boolean _ = sink.store(Ranges.of(block, block), runs); // If refused, it is a gap.
        });
  }

  /** Stores blocks and their events together, and returns whether the index took them. */
  @FunctionalInterface
  private interface Sink {
    boolean store(Ranges blocks, List<InboxEvent> events);
  }

  private Sink live(long wallMillis) {
    return (blocks, events) -> index.offer(facts(blocks, events, wallMillis));
  }

  private Sink backfill() {
    return (blocks, events) -> index.write(facts(blocks, events, EventProjection.UNSEEN));
  }

  private Consumer<IndexWriter> facts(Ranges blocks, List<InboxEvent> events, long wallMillis) {
    return facts -> {
      events.forEach(event -> projection.applyFinalized(facts, event, wallMillis));
      blocks.list().forEach(range -> facts.onBlocksRead(incoming, range.first(), range.last()));
    };
  }

  private static NavigableMap<Long, List<InboxEvent>> byBlock(List<InboxEvent> events) {
    return events.stream()
        .collect(Collectors.groupingBy(EventProjection::block, TreeMap::new, Collectors.toList()));
  }
}
