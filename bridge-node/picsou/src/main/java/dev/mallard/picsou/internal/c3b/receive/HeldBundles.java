package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.base.Invariant;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the bundles that are durable at this replica or executed by the local chain: all bundles
 * up to the cumulative ack number p, and individual bundles beyond it. Headers are kept only beyond
 * p. For the bundles up to p, the last entry index and the accumulator suffice to check continuity.
 */
public final class HeldBundles {
  private final TreeMap<Long, BundleHeader> beyond = new TreeMap<>();
  private long executed;
  private long accepted;
  private long cumulative;
  private long lastIndex;
  private @Nullable Hash32 accumulator;

  /**
   * Restores the state from the store.
   *
   * @param executed the last bundle that the local Inbox executed in a finalized block
   * @param count the number of entries up to and including that bundle
   * @param held the headers of all later bundles on disk
   */
  public HeldBundles(long executed, long count, List<BundleHeader> held) {
    this.executed = executed;
    this.cumulative = executed;
    this.lastIndex = count;
    held.forEach(this::hold);
  }

  /** Returns the cumulative ack number p: every bundle up to p is held. */
  public long cumulative() {
    return cumulative;
  }

  /** Returns the last bundle that the local chain has executed in a finalized block. */
  public long executed() {
    return executed;
  }

  /** Returns the last bundle that the Inbox has accepted, whose entries may be pending. */
  public long accepted() {
    return Math.max(accepted, executed);
  }

  /** Records that the Inbox has accepted all bundles up to {@code sequence} ([AVM-3]). */
  public void accept(long sequence) {
    accepted = Math.max(accepted, sequence);
  }

  /** Returns the highest bundle held, which may be beyond a gap. */
  public long highest() {
    return beyond.isEmpty() ? cumulative : beyond.lastKey();
  }

  /** Returns whether a bundle is durable at this replica or executed by the local chain. */
  public boolean isHeld(long sequence) {
    return sequence <= cumulative || beyond.containsKey(sequence);
  }

  /**
   * Returns the headers of the bundles held beyond the cumulative ack number, by sequence number.
   */
  public SortedMap<Long, BundleHeader> beyond() {
    return beyond;
  }

  /**
   * Returns whether a header is consistent with the adjacent bundles that are held. Those are
   * certified, so an inconsistent header is invalid.
   */
  public boolean isContinuous(BundleHeader header) {
    return isAfterHeld(header) && isBeforeHeld(header);
  }

  private boolean isAfterHeld(BundleHeader header) {
    if (header.sequence() == cumulative + 1) {
      return header.firstIndex() == lastIndex + 1
          && (accumulator == null || accumulator.equals(header.accBefore()));
    }
    BundleHeader previous = beyond.get(header.sequence() - 1);
    return previous == null || isJoined(previous, header);
  }

  private boolean isBeforeHeld(BundleHeader header) {
    BundleHeader next = beyond.get(header.sequence() + 1);
    return next == null || isJoined(header, next);
  }

  private static boolean isJoined(BundleHeader first, BundleHeader second) {
    return second.firstIndex() == first.lastIndex() + 1
        && second.accBefore().equals(first.accAfter());
  }

  /** Records that a bundle has become durable. */
  public void hold(BundleHeader header) {
    if (!isHeld(header.sequence())) {
      beyond.put(header.sequence(), header);
      advanceCumulative();
    }
  }

  /**
   * Records that the local chain has executed all bundles up to {@code sequence}, so that this
   * replica no longer needs to receive them ([GC-3]).
   *
   * @return whether the last executed bundle advanced
   */
  public boolean execute(long sequence, long count) {
    if (sequence <= executed) {
      return false;
    }
    executed = sequence;
    if (sequence > cumulative) {
      BundleHeader header = beyond.get(sequence);
      cumulative = sequence;
      lastIndex = count;
      accumulator = header == null ? null : header.accAfter();
      beyond.headMap(sequence, true).clear();
      advanceCumulative();
    } else if (sequence == cumulative) {
      Invariant.check(
          count == lastIndex,
          () ->
              String.format(
                  java.util.Locale.ROOT,
                  "the Inbox counts %d entries up to bundle %d, certified bundles %d",
                  count,
                  sequence,
                  lastIndex));
    }
    return true;
  }

  private void advanceCumulative() {
    while (!beyond.isEmpty() && beyond.firstKey() == cumulative + 1) {
      BundleHeader header = beyond.pollFirstEntry().getValue();
      Invariant.check(
          isAfterHeld(header),
          () -> "held bundle " + header.sequence() + " does not join " + cumulative);
      cumulative = header.sequence();
      lastIndex = header.lastIndex();
      accumulator = header.accAfter();
    }
  }

  /**
   * Returns the sequence numbers of the missing bundles, in ascending order.
   *
   * @param to the last bundle to consider
   * @param max the maximum number of results
   */
  public List<Long> missing(long to, int max) {
    List<Long> missing = new ArrayList<>();
    for (long k = cumulative + 1; k <= to && missing.size() < max; k++) {
      if (!beyond.containsKey(k)) {
        missing.add(k);
      }
    }
    return missing;
  }

  /**
   * Checks that the cumulative ack number covers all executed bundles, and that a gap separates it
   * from all individually held bundles.
   */
  public void checkInvariants() {
    Invariant.check(
        executed <= cumulative, () -> "executed " + executed + " beyond held " + cumulative);
    Invariant.check(
        beyond.isEmpty() || beyond.firstKey() > cumulative + 1,
        () -> "bundle " + beyond.firstKey() + " is held apart from " + cumulative);
  }
}
