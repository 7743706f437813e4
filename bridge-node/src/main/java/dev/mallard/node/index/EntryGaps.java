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
 * Has the entries that one stream's index lacks added by the first source that has them, newest
 * first. Only {@link #status} may be called outside the backfill's thread.
 */
final class EntryGaps {
  /** The time that new entries have to reach the index on the usual path, before they are a gap. */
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

  /** The source that is asked, and the entries that the earlier sources lack. */
  private int source;

  private Ranges refused = Ranges.NONE;

  /** The entries that no source had, and those of them that are not due for another attempt. */
  private volatile Ranges pruned = Ranges.NONE;

  private Ranges postponed = Ranges.NONE;

  /** The stream's count at least {@link #GRACE_MILLIS} ago, or at the start; -1 before that. */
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

  /** Has a source take one step if one is due, and returns whether it did. */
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
