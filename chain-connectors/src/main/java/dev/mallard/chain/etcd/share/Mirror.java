package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Disaster recovery: what an operator does with a primary and its copy. Each can be done again if
 * it was cut off.
 */
public final class Mirror {
  /** While something is due on a copy, its nodes write blocks more often than this. */
  private static final Duration QUIET = Duration.ofMillis(1_200);

  private static final Duration QUIET_WITHIN = Duration.ofSeconds(20);
  private static final Duration LOOK = Duration.ofMillis(50);
  private static final Duration COUNTING_MAX = Duration.ofSeconds(10);

  private Mirror() {}

  /**
   * Connects two clusters, and makes the second a copy of the first.
   *
   * @param shares as the primary declares them
   * @param mayOverwrite whether keys may be lost that the copy has below its prefixes
   * @param mayBeUnfenced whether a copy will do that can't refuse writes
   * @return the roles that may not write to the copy any more; empty if it can't refuse anybody
   * @throws IllegalArgumentException as {@link Rules#of}
   */
  public static Optional<List<String>> start(
      Sharing primary,
      Sharing copy,
      List<Share> shares,
      boolean mayOverwrite,
      boolean mayBeUnfenced)
      throws IOException {
    Rules sending = Rules.of(Rules.Kind.MIRROR, shares);
    Rules receiving = Rules.of(Rules.Kind.MIRROR, sending.mirrored());
    if (primary.rules().isCopy()) {
      throw new IOException(
          "chain "
              + copy.other()
              + " is the copy of chain "
              + primary.other()
              + ": swap --primary and --copy, or promote it first");
    }
    primary.check(sending);
    copy.check(receiving);
    if (!mayOverwrite) {
      copy.checkNothingLost(receiving);
    }
    Fence fence = new Fence(copy);
    boolean isFenced = fence.isPossible();
    if (!isFenced && !mayBeUnfenced) {
      throw new IOException(
          "chain "
              + primary.other()
              + " can't refuse writes, because etcd's authentication is off: enable it, or give --unfenced, and writes to the copy are only reported");
    }
    connect(primary, copy);
    connect(copy, primary);
    Optional<List<String>> roles =
        isFenced ? Optional.of(fence.raise(receiving.shares())) : Optional.empty();
    copy.declare(receiving);
    primary.declare(sending);
    return roles;
  }

  private static void connect(Sharing here, Sharing there) throws IOException {
    if (!here.desk().links().containsKey(here.other())) {
      here.desk().connect(there.desk().table(), /* hasContracts= */ false);
    }
  }

  /**
   * Makes a copy the primary, without asking the former one. It waits until the copy's nodes have
   * applied what they hold. From then on nothing of the former primary is applied.
   *
   * @param isForced also if changes still come, or the copy is not whole
   * @return what it has of the former primary
   */
  public static RecoveryPoint promote(Sharing copy, boolean isForced) throws IOException {
    new Fence(copy).checkUser();
    if (!isForced && copy.rules().isCopy()) {
      awaitQuiet(copy);
    }
    Sharing.State state = copy.state();
    if (state.rules().isCopy()) {
      if (!isForced && !state.isWhole()) {
        throw new IOException(
            "the copy is in the middle of a snapshot or of a large transaction, so the primary's keys never were like this: wait if the primary lives, or give --force");
      }
      Rules primary =
          Rules.of(Rules.Kind.MIRROR, state.rules().shares().stream().map(Share::turned).toList());
      Transaction turn =
          new Transaction()
              .ifUnchanged(copy.rulesKey(), state.rulesAt())
              .put(copy.rulesKey(), primary.write().toBytes());
      boolean isStale = state.applied().point().term() != state.rules().term();
      if (isStale) { // it speaks of other prefixes
        turn.put(
            copy.appliedKey(),
            state.applied().within(0, new RecoveryPoint(0, 0, /* isWhole= */ false, 0)).toBytes());
      }
      if (copy.etcd()
          .commit(
              isForced && !isStale ? turn : turn.ifUnchanged(copy.appliedKey(), state.appliedAt()))
          .isEmpty()) {
        throw new IOException("the copy has changed just now: try again");
      }
    }
    copy.setFree();
    return copy.state().applied().point();
  }

  /** Where a third chain writes blocks too, only what is applied tells. */
  private static void awaitQuiet(Sharing copy) throws IOException {
    boolean isOnly = copy.desk().links().size() == 1;
    boolean hasNodes = false;
    long begin = System.nanoTime();
    long since = begin;
    long last = 0;
    while (System.nanoTime() - begin < QUIET_WITHIN.toNanos()) {
      EtcdClient.Reading read = copy.etcd().read(copy.appliedKey(), Clerk.office(copy.ledger()));
      hasNodes = read.get(Clerk.office(copy.ledger())).isPresent();
      long now = read.revisionOf(copy.appliedKey()) + (isOnly ? copy.ledger().newest() : 0);
      if (now != last || !hasNodes) {
        last = now;
        since = System.nanoTime();
      } else if (System.nanoTime() - since >= QUIET.toNanos()) {
        return;
      }
      LockSupport.parkNanos(LOOK.toNanos());
    }
    throw new IOException(
        (hasNodes
                ? "changes of chain " + copy.other() + " still arrive: stop its writers"
                : "no node of the copy runs, and they may hold changes: start them")
            + " and try again, or give --force and lose what is on its way");
  }

  /**
   * Writes and deletions of mirrored keys that a copy lacks.
   *
   * @param revisions in which they were made
   * @param isExact false if there are more: too many to count, or etcd has compacted them
   */
  public record Lag(long changes, long revisions, boolean isExact) {}

  /** Counts what a primary has beyond a recovery point. */
  public static Lag lag(Sharing primary, RecoveryPoint copy) throws IOException {
    Sharing.State state = primary.state();
    long deadline = System.nanoTime() + COUNTING_MAX.toNanos();
    long changes = 0;
    long revisions = 0;
    long last = 0;
    try (ChangeFeed feed =
        new ChangeFeed(
            primary, state.rules(), Bookmark.first(0, 0).at(Math.max(1, copy.revision()), 0))) {
      while (feed.at().revision() < state.revision() && System.nanoTime() - deadline < 0) {
        for (Change change : feed.read(state.revision())) {
          changes++;
          revisions += change.revision() == last ? 0 : 1;
          last = change.revision();
        }
      }
      return new Lag(changes, revisions, feed.at().revision() == state.revision());
    } catch (EtcdException e) {
      if (!e.isCompacted()) {
        throw e;
      }
      return new Lag(changes, revisions, /* isExact= */ false);
    }
  }
}
