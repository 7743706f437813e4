package dev.mallard.node.index;

import dev.mallard.node.status.IndexStatus.Gap;
import dev.mallard.node.status.IndexStatus.Reason;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.coverage.Coverage;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills in the entries of one stream that the message index lacks, newest first. For each gap, it
 * asks the {@link EntrySource}s in order until one has the entries. Only {@link #status} may be
 * called outside the backfill's thread.
 */
final class EntryGaps {
  /**
   * How long new entries may take to reach the index through normal relaying, before they count as
   * missing.
   */
  static final long GRACE_MILLIS = 2_000;

  /** Decides whether a gap may be filled yet. */
  @FunctionalInterface
  interface Gate {
    boolean isOpen(Ranges.Range gap) throws IOException;
  }

  private final MessageIndex index;
  private final StreamId stream;
  private final List<EntrySource> sources;
  private final RetryPause prunedRetry = RetryPause.afterPruned();

  /**
   * The position in {@link #sources} of the source to ask next. It applies to the entries in {@link
   * #refused}, which the earlier sources lack.
   */
  private int source;

  private Ranges refused = Ranges.NONE;

  /**
   * The entries that no source had. Those that are also in {@link #postponed} are not due for
   * another attempt yet.
   */
  private volatile Ranges pruned = Ranges.NONE;

  private Ranges postponed = Ranges.NONE;

  /**
   * The highest entry that should be in the index by this time: the stream's entry count at least
   * {@link #GRACE_MILLIS} ago, or at the first step. It is -1 before that step.
   */
  private volatile long due = -1;

  private long nextDue;
  private long nextDueMillis;

  EntryGaps(MessageIndex index, StreamId stream, List<EntrySource> sources) {
    this.index = index;
    this.stream = stream;
    this.sources = List.copyOf(sources);
  }

  /**
   * Returns the gaps among {@code count} entries.
   *
   * @param isBehind whether the follower has yet to read some of them
   */
  List<Gap> status(long count, boolean isBehind) {
    Coverage coverage = index.coverage(stream);
    long keptFrom = coverage.keptFrom(count);
    long last = isBehind || due < 0 ? count : Math.min(due, count);
    Ranges lost = pruned;
    List<Gap> gaps = new ArrayList<>();
    for (Ranges.Range gap : coverage.entries().missing(1, Math.min(count, keptFrom - 1)).list()) {
      gaps.add(new Gap(gap.first(), gap.last(), Reason.NOT_KEPT));
    }
    for (Ranges.Range gap : coverage.entries().missing(keptFrom, last).list()) {
      gaps.add(
          new Gap(
              gap.first(),
              gap.last(),
              lost.contains(gap.last()) ? Reason.PRUNED : Reason.NOT_READ));
    }
    return gaps;
  }

  /**
   * Has an {@link EntrySource} take one step towards filling the newest gap that is due, and
   * returns whether it did.
   */
  boolean step(long count, Hash32 acc, Gate gate, long nowMillis) throws IOException {
    if (due < 0 || nowMillis >= nextDueMillis) {
      due = due < 0 ? count : nextDue;
      nextDue = count;
      nextDueMillis = nowMillis + GRACE_MILLIS;
    }
    Coverage coverage = index.coverage(stream);
    long keptFrom = coverage.keptFrom(count);
    Ranges missing = coverage.entries().missing(keptFrom, Math.min(due, count));
    pruned = missing.isEmpty() ? Ranges.NONE : pruned.without(0, keptFrom - 1);
    postponed = postponed.without(0, keptFrom - 1);
    for (Ranges.Range gap : missing.list().reversed()) {
      if (!postponed.contains(gap.last())) {
        if (!gate.isOpen(gap)) {
          return false;
        }
        fill(new EntrySource.Missing(stream, gap.first(), gap.last(), count, acc), nowMillis);
        return true;
      }
    }
    if (missing.isEmpty()) {
      prunedRetry.reset();
    }
    if (prunedRetry.isDue(nowMillis)) {
      postponed = Ranges.NONE;
    }
    return false;
  }

  private void fill(EntrySource.Missing gap, long nowMillis) throws IOException {
    if (!refused.contains(gap.last())) {
      source = 0;
    }
    if (sources.get(source).fill(gap, nowMillis) == EntrySource.Result.WORKING) {
      if (index.coverage(stream).entries().contains(gap.last())) {
        pruned = pruned.without(gap.first(), gap.last());
      }
    } else if (++source < sources.size()) {
      refused = Ranges.of(gap.first(), gap.last());
    } else {
      if (postponed.isEmpty()) {
        prunedRetry.pause(nowMillis);
      }
      refused = Ranges.NONE;
      pruned = pruned.with(gap.first(), gap.last());
      postponed = postponed.with(gap.first(), gap.last());
    }
  }
}
