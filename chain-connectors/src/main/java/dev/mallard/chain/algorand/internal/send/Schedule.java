package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.stake.internal.Backoff;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Decides when this node tries to execute each entry that the Inbox has accepted ([AVM-4]). Times
 * are values of the stream's clock, which counts the rounds outside pauses. Not thread-safe.
 *
 * <p>The node that submitted an entry tries it in the next round, and the other nodes at most 9
 * rounds later. A failing entry is tried again after 1, 2, 4 and up to {@link #BACKOFF_ROUNDS_MAX}
 * rounds, and once more before its window for execution ends and it is given up.
 */
final class Schedule {
  /**
   * The most pending entries that the schedule tracks. Nodes hold at most 4,096 unsettled bundles
   * of 64 entries.
   */
  static final int ENTRIES_MAX = 4_096 * Page.ENTRIES;

  /**
   * The most entries that are tried for the first time in one round. {@link #RETRIES_MAX} limits
   * the repeated tries.
   */
  static final int FIRST_TRIES_MAX = 128;

  static final int RETRIES_MAX = 32;

  /** The rounds within which a sent group is normally in a block. */
  static final int LANDING_ROUNDS = 3;

  static final int BACKOFF_ROUNDS_MAX = 32;

  /**
   * The number of nodes that get a turn of their own to try an entry. All later nodes try at the
   * same time, which is harmless because a duplicate execution costs no fee.
   */
  private static final int TURNS_MAX = 6;

  private final NavigableMap<Long, Pending> entries = new TreeMap<>();

  private final long nodeMask;

  /** Creates a schedule that takes entries that have waited equally long in index order. */
  Schedule() {
    this(0);
  }

  /**
   * Creates a schedule whose order of entries differs from node to node, so that an entry that is
   * slow to simulate does not delay the same entries on every node.
   *
   * @param nodeMask the bits of an index that are inverted to order entries that have waited
   *     equally long
   */
  Schedule(long nodeMask) {
    this.nodeMask = nodeMask;
  }

  /** A pending entry. */
  static final class Pending {
    private final long index;
    private final long due;
    private final long delay;
    private long notBefore;
    private int tries;
    private boolean wasTriedAlone;
    private int lateSends;
    private int lateErrors;

    private Pending(long index, long due, long delay, long clock) {
      this.index = index;
      this.due = due;
      this.delay = delay;
      this.notBefore = clock + Math.clamp((due - clock) / 2, 0, delay);
    }

    long index() {
      return index;
    }

    /**
     * Returns the clock value at which the entry's time for execution ends, after which it may be
     * given up.
     */
    long due() {
      return due;
    }

    boolean isFirstTry() {
      return tries == 0;
    }

    /**
     * Returns how often this node has sent an execution of the still pending entry after {@link
     * #due}.
     */
    int lateSends() {
      return lateSends;
    }

    /**
     * Returns how often planning this entry's execution has thrown after {@link #due}, although
     * algod and the signer worked for another call.
     */
    int lateErrors() {
      return lateErrors;
    }

    /**
     * Records a try, and schedules the next with exponential backoff. The backoff skips neither the
     * last chance to execute before {@link #due}, nor this node's turn to give the entry up.
     */
    void onTry(long clock) {
      long next = clock + Backoff.delay(1, tries++, BACKOFF_ROUNDS_MAX);
      long lastChance = due - LANDING_ROUNDS;
      long giveUp = due + 1 + delay;
      notBefore = Math.min(next, clock < lastChance ? lastChance : clock < giveUp ? giveUp : next);
    }

    /** Records a try in a group of its own, whose failure no other entry can have caused. */
    void onTryAlone() {
      wasTriedAlone = true;
    }

    void onLateError(long clock) {
      postpone(clock);
      lateErrors++;
    }

    void onSent(long clock) {
      notBefore = clock + LANDING_ROUNDS;
      lateSends += clock > due ? 1 : 0;
    }

    /** Waits until the given time, and then for this node's turn. */
    void awaitTurnAfter(long clock) {
      notBefore = clock + delay;
    }

    void postpone(long clock) {
      notBefore = clock + LANDING_ROUNDS;
    }
  }

  /**
   * Returns how many rounds a node waits before it tries an entry that another node submitted,
   * given the number of nodes whose turn comes first.
   */
  static long delay(int turnsAhead) {
    return (long) LANDING_ROUNDS + Math.clamp(turnsAhead, 0, TURNS_MAX);
  }

  int size() {
    return entries.size();
  }

  /** Forgets the entries that are in none of the {@link Page}s with the given numbers. */
  void retainPages(Set<Long> numbers) {
    entries.keySet().removeIf(index -> !numbers.contains(Page.numberOf(index)));
  }

  /**
   * Adds the pending entries of a {@link Page} that are not scheduled yet, and forgets those that
   * have been settled. {@code delays} gives the rounds to wait before an index's first try.
   */
  void update(Page page, long clock, LongFunction<Long> delays) {
    entries
        .subMap(page.firstIndex(), true, page.lastIndex(), true)
        .keySet()
        .removeIf(index -> page.due(index) == 0);
    for (long index : page.pending()) {
      if (entries.size() < ENTRIES_MAX) {
        entries.computeIfAbsent(
            index, _ -> new Pending(index, page.due(index), delays.apply(index), clock));
      }
    }
  }

  /** Returns the entries to try now, those that have waited longest first. */
  List<Pending> firstTries(long clock) {
    return ready(clock, true, FIRST_TRIES_MAX);
  }

  /**
   * Returns the entries to try again now. They have a limit of their own, so they delay no new
   * entry.
   */
  List<Pending> retries(long clock) {
    return ready(clock, false, RETRIES_MAX);
  }

  /**
   * Returns the order in which this node tries entries. Entries that were never tried in a group of
   * their own come first, because another entry of their group may have caused their failure.
   * Otherwise the longest wait comes first.
   */
  Comparator<Pending> order() {
    return Comparator.<Pending, Boolean>comparing(entry -> entry.wasTriedAlone)
        .thenComparingLong(entry -> entry.notBefore)
        .thenComparingLong(entry -> entry.index ^ nodeMask);
  }

  private List<Pending> ready(long clock, boolean isFirstTry, int limit) {
    return entries.values().stream()
        .filter(entry -> entry.notBefore <= clock && entry.isFirstTry() == isFirstTry)
        .sorted(order())
        .limit(limit)
        .toList();
  }
}
