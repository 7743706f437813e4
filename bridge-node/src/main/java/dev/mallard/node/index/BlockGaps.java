package dev.mallard.node.index;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EntryFact;
import dev.mallard.chain.InboxEvent;
import dev.mallard.node.status.IndexStatus.Gap;
import dev.mallard.node.status.IndexStatus.Reason;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.node.store.index.coverage.RewindSearch;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the events of the finalized blocks that the message index lacks, newest first. In that
 * order, a payout's release is stored before its delay, and a retry before the failure, so clients
 * never see a resolved problem as open. Only {@link #status} may be called outside the backfill's
 * thread.
 */
final class BlockGaps {
  private static final Logger LOG = LoggerFactory.getLogger(BlockGaps.class);
  private static final String RECORD = "events";
  private static final int PAGE_BLOCKS_MIN = 100;
  private static final int PAGE_BLOCKS_MAX = 2_000;

  /** If a query returns fewer events than this, the next query covers more blocks. */
  private static final int FEW_EVENTS = 64;

  /** A block number, with an upper bound on the timestamps of that block and all earlier ones. */
  private record Mark(long block, long millis) {
    static final Mark NONE = new Mark(-1, 0);
  }

  private final MessageIndex index;
  private final StreamId incoming;
  private final Optional<ChainHistory> history;
  private final ChainCounts counts;
  private final EventLog log;
  private final PruningCheck pruning;
  private final RetryPause prunedRetry = RetryPause.afterPruned();
  private int pageBlocks = PAGE_BLOCKS_MIN;
  private RewindSearch rewind;

  /**
   * The oldest block that needs to be read. Earlier blocks concern only messages that are too old
   * for the index to keep.
   */
  private volatile long floor;

  /** The newest block that cannot be read. Chain nodes prune their oldest blocks first. */
  private volatile Mark pruned = Mark.NONE;

  /**
   * A block at or after the end of the newest gap. Its time is an upper bound on the times of the
   * unread events.
   */
  private volatile Mark reached = Mark.NONE;

  BlockGaps(
      LinkIndex.Setup link, Optional<ChainHistory> history, ChainCounts counts, EventLog log) {
    this.index = link.index();
    this.incoming = link.incoming();
    this.rewind = new RewindSearch(link.rewoundAt(), 0);
    this.history = history;
    this.counts = counts;
    this.log = log;
    this.pruning = new PruningCheck(incoming, counts);
    try {
      rewind = index.progress(incoming, RewindSearch.RECORD).map(RewindSearch::of).orElse(rewind);
      index
          .progress(incoming, RECORD)
          .ifPresent(stored -> {
            floor = stored.getLong(0);
            pruned = new Mark(stored.getLong(Long.BYTES), stored.getLong(2 * Long.BYTES));
          });
    } catch (StoreException e) { // The record only saves work, and relaying must start without it.
      LOG.debug("stream {}: could not read the backfill's progress: {}", incoming, e.getMessage());
    }
  }

  List<Gap> status(long finalized) {
    Mark lost = pruned;
    Mark known = reached;
    List<Gap> gaps = new ArrayList<>();
    for (Ranges.Range gap : log.gaps(firstBlock(), finalized).list()) {
      if (gap.last() <= lost.block()) {
        gaps.add(new Gap(gap.first(), gap.last(), Reason.PRUNED, lost.millis()));
      } else {
        long end = gap.last() <= known.block() ? known.millis() : Long.MAX_VALUE;
        gaps.add(new Gap(gap.first(), gap.last(), Reason.NOT_READ, end));
      }
    }
    return gaps;
  }

  /**
   * Reads the events of one range of missing blocks if a read is due, and returns whether it did.
   */
  boolean step(long nowMillis) throws IOException {
    Ranges gaps = log.passedGaps(firstBlock());
    if (!rewind.isOver()) {
      // Until the first delivery after the Inbox's rewind is found, treat the earlier blocks as
      // unread. Even if they were read, the rewind has deleted their data from the index.
      gaps = gaps.with(firstBlock(), rewind.reliableFrom() - 1);
    }
    Optional<ChainCounts.Inbox> inbox = counts.inbox();
    if (gaps.isEmpty()
        || inbox.isEmpty()
        || gaps.highest() > inbox.get().block()
        || log.isBlocked()) {
      return false;
    }
    long last = gaps.highest();
    if (last <= pruned.block() && !prunedRetry.isDue(nowMillis)) {
      return false;
    }
    if (last > reached.block()) {
      reached = new Mark(inbox.get().block(), inbox.get().millis());
    }
    // Events before a rewind may concern forged entries ([EPOCH-9]).
    boolean isInDoubt = last < rewind.reliableFrom();
    if (history.isEmpty() || (isInDoubt && rewind.isOver())) {
      onPruned(last, nowMillis);
      return false;
    }
    long first = Math.max(gaps.list().getLast().first(), isInDoubt ? 0 : rewind.reliableFrom());
    try {
      apply(history.get().events(incoming, Math.max(first, last - pageBlocks + 1), last), last);
    } catch (ChainUnavailableException failure) {
      pageBlocks = 1; // Only the failure of a single block shows that this block is pruned.
      pruning.requirePruned(history.get(), failure);
      onPruned(last, nowMillis);
    }
    return true;
  }

  private long firstBlock() {
    return Math.max(floor, history.map(ChainHistory::firstBlock).orElse(0L));
  }

  private void apply(ChainHistory.Page<InboxEvent> page, long last) throws IOException {
    RewindSearch next = last < rewind.reliableFrom() ? rewind.after(page) : rewind;
    long first = Math.max(page.first().ref().number(), next.reliableFrom());
    List<InboxEvent> events =
        page.items().stream().filter(event -> EventProjection.block(event) >= first).toList();
    // If these events include the Inbox's first entry, no earlier block has any, so all of them
    // count as read. After a rewind this does not hold, because entry 1 may be delivered again.
    boolean isStart = rewind.reliableFrom() == 0 && accepts(events, 1);
    pruning.onSuccess();
    Backfill.requireStored(log.fill(isStart ? 0 : first, last, events));
    if (!next.equals(rewind)) {
      Backfill.requireStored(
          index.write(facts -> facts.onProgress(incoming, RewindSearch.RECORD, next.encode())));
      rewind = next;
    }
    BlockHead oldest =
        first > page.first().ref().number() ? events.getFirst().block() : page.first();
    reached = new Mark(first, EventProjection.millis(oldest));
    pageBlocks =
        events.size() < FEW_EVENTS ? Math.min(PAGE_BLOCKS_MAX, 2 * pageBlocks) : PAGE_BLOCKS_MIN;
    if (last <= pruned.block()) {
      prunedRetry.reset();
      save(floor, Mark.NONE);
    }
    if (!isStart && precedesKeptMessages(page)) {
      save(first, pruned);
    }
  }

  /**
   * Returns whether all blocks before the given range concern only messages that are too old for
   * the index to keep.
   */
  private boolean precedesKeptMessages(ChainHistory.Page<InboxEvent> page) throws StoreException {
    ChainCounts.Inbox inbox = counts.inbox().orElseThrow();
    if (!accepts(page.items(), index.coverage(incoming).keptFrom(inbox.state().count()))) {
      return false;
    }
    StreamId outgoing = incoming.reverse();
    long sent = counts.outgoing(inbox.block());
    long oldest = index.coverage(outgoing).keptFrom(sent);
    List<EntryFact> facts = index.facts(outgoing, oldest);
    // An outgoing message's first stored fact is its sending, and it has no earlier event. So older
    // blocks are not needed if the oldest retained message was sent after this range began.
    return oldest > sent
        || (!facts.isEmpty() && facts.getFirst().seconds() > page.first().timestampSeconds());
  }

  /** Returns whether the events show the Inbox accepting the given entry or an earlier one. */
  private static boolean accepts(List<InboxEvent> events, long entry) {
    return events.stream()
        .anyMatch(event ->
            event instanceof InboxEvent.Delivered delivered
                && delivered.sequence() > 0
                && delivered.firstIndex() <= entry);
  }

  private void onPruned(long block, long nowMillis) throws IOException {
    if (block > pruned.block()) {
      prunedRetry.reset();
      save(floor, new Mark(block, reached.millis()));
    }
    prunedRetry.pause(nowMillis);
  }

  private void save(long newFloor, Mark newPruned) throws IOException {
    floor = newFloor;
    pruned = newPruned;
    ByteBuffer record = ByteBuffer.allocate(3 * Long.BYTES);
    record.putLong(newFloor).putLong(newPruned.block()).putLong(newPruned.millis());
    Backfill.requireStored(
        index.write(facts -> facts.onProgress(incoming, RECORD, Bytes.wrap(record.array()))));
  }
}
