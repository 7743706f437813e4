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
 * Decides when this node tries each pending entry of a stream ([AVM-4]). Times are values of the
 * stream's clock, which counts rounds. Not thread-safe.
 *
 * <p>The node that submitted an entry tries it in the next round, and the other nodes at most 9
 * rounds later. A failing entry is tried again after 1, 2, 4 and up to {@link #BACKOFF_ROUNDS_MAX}
 * rounds, and once more before it is given up.
 */
final class Schedule {
  /** Nodes hold at most 4,096 unsettled bundles of 64 entries. */
  static final int ENTRIES_MAX = 4_096 * Page.ENTRIES;

  /** The most first tries, and the most other tries, of one round. */
  static final int FIRST_TRIES_MAX = 128;

  static final int RETRIES_MAX = 32;

  /** The rounds within which a sent group is normally in a block. */
  static final int LANDING_ROUNDS = 3;

  static final int BACKOFF_ROUNDS_MAX = 32;

  /** Nodes after this place in the order try at the same time. A duplicate costs nothing. */
  private static final int TURNS_MAX = 6;

  private final NavigableMap<Long, Pending> entries = new TreeMap<>();

  private final long nodeMask;

  /** Creates a schedule that takes entries that have waited equally long in index order. */
  Schedule() {
    this(0);
  }

  /**
   * Creates a schedule with a node's own order, so that slow entries do not delay the same others
   * on every node.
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

    /** Returns the end of the entry's window. */
    long due() {
      return due;
    }

    boolean isFirstTry() {
      return tries == 0;
    }

    /** Returns how often an execution after the window was sent in vain. */
    int lateSends() {
      return lateSends;
    }

    /**
     * Returns how often its planning threw after the window, while another call could be planned.
     */
    int lateErrors() {
      return lateErrors;
    }

    /** Backs off, but not past the last round of the window, or this node's turn to give up. */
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

  /** Returns how many rounds a node that did not submit an entry waits for those before it. */
  static long delay(int turnsAhead) {
    return (long) LANDING_ROUNDS + Math.clamp(turnsAhead, 0, TURNS_MAX);
  }

  int size() {
    return entries.size();
  }

  /** Forgets the entries of all other pages. */
  void retainPages(Set<Long> numbers) {
    entries.keySet().removeIf(index -> !numbers.contains(Page.numberOf(index)));
  }

  /** Adds a page's new entries, each with its delay, and forgets its settled ones. */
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
   * Returns this node's order of tries. Entries that were never tried alone come first, because
   * they may have failed only through a neighbour. Within each kind, the longest wait comes first.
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
