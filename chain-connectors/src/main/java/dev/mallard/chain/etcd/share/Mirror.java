package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Disaster recovery: what an operator does with a primary and its copy. Each can be done again if
 * it was cut off.
 */
public final class Mirror {
  /** How long {@link #promote} watches a primary that still responds, unless it is told. */
  public static final int QUIET_SECONDS = 20;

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
    Optional<SharingStatus.Trouble> rollback = StreamHistory.rollback(primary.desk(), copy.desk());
    if (rollback.isPresent()) {
      throw new IOException(rollback.get().what() + "; " + rollback.get().remedy());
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
    copy.etcd().commit(new Transaction().delete(KeyRange.of(RevisionBump.key(copy))));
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
    return promote(copy, isForced, Duration.ofSeconds(QUIET_SECONDS));
  }

  /**
   * The same.
   *
   * @param quiet for how long a primary that still responds must send no change
   */
  public static RecoveryPoint promote(Sharing copy, boolean isForced, Duration quiet)
      throws IOException {
    new Fence(copy).checkUser();
    CopySpace space = new CopySpace(copy.etcd());
    if (copy.rules().isCopy()) {
      if (copy.capacity().hasNoSpace()) {
        space.reclaim(0);
      }
      if (!isForced) {
        new QuietCheck(copy).await(quiet);
      }
    }
    ChangeWriter.retrying(copy, space, (state, writer) -> turn(copy, state, writer, isForced));
    copy.setFree();
    return copy.state().applied().point();
  }

  /** Returns whether it was a copy. */
  private static boolean turn(
      Sharing copy, Sharing.State state, ChangeWriter writer, boolean isForced) throws IOException {
    if (!state.rules().isCopy()) {
      return false;
    }
    if (!isForced && !state.isWhole()) {
      throw new IOException(
          "the copy is in the middle of a snapshot or of a large transaction, so the primary's keys never were like this: wait if the primary lives, or give --force");
    }
    Bytes bump = RevisionBump.of(copy, state).toBytes();
    writer.declare(
        Rules.of(Rules.Kind.MIRROR, state.rules().shares().stream().map(Share::turned).toList()),
        writes -> writes.put(RevisionBump.key(copy), bump));
    return true;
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
