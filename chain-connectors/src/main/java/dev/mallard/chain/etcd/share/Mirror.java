package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Starts a mirror, which replicates a primary etcd cluster to a standby cluster, the copy, and
 * measures its lag. A start can be repeated if it was interrupted.
 */
public final class Mirror {
  private static final Duration LAG_COUNT_TIMEOUT = Duration.ofSeconds(10);

  private Mirror() {}

  /**
   * Connects two clusters, and makes the second a copy of the first.
   *
   * @param shares the mirrored prefixes, as the primary declares them
   * @param mayOverwrite whether existing keys under the copy's prefixes may be replaced or deleted
   * @param mayBeUnfenced whether to proceed even if clients' writes to the copy cannot be blocked,
   *     because etcd's authentication is off
   * @return the etcd roles that lost write access to the copy, or empty if writes cannot be blocked
   * @throws IllegalArgumentException if {@link Rules#of} rejects the shares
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
    primary.checkPrefixes(sending);
    copy.checkPrefixes(receiving);
    if (!mayOverwrite) {
      copy.checkNothingLost(receiving, "--overwrite " + primary.other());
    }
    WriteFence fence = new WriteFence(copy);
    boolean isFenced = fence.isPossible();
    if (!isFenced && !mayBeUnfenced) {
      throw new IOException(
          "chain "
              + primary.other()
              + " cannot reject writes because etcd's authentication is off: enable it, or pass"
              + " --unfenced to have writes to the copy only reported");
    }
    connect(primary, copy);
    connect(copy, primary);
    Optional<List<String>> roles =
        isFenced ? Optional.of(fence.raise(receiving.shares())) : Optional.empty();
    copy.etcd()
        .commit(
            new Transaction()
                .delete(KeyRange.of(RevisionBump.key(copy)))
                .delete(KeyRange.of(fence.retiredKey())));
    copy.declare(receiving);
    primary.declare(sending);
    return roles;
  }

  private static void connect(Sharing local, Sharing remote) throws IOException {
    if (!local.desk().links().containsKey(local.other())) {
      local.desk().connect(remote.desk().table(), /* hasContracts= */ false);
    }
  }

  /**
   * The writes and deletions of mirrored keys that the standby cluster lacks.
   *
   * @param revisions the number of the primary's revisions that contain these changes
   * @param isExact false if the numbers are lower bounds, because counting timed out or etcd has
   *     compacted the changes
   */
  public record Lag(long changes, long revisions, boolean isExact) {}

  /**
   * Counts the primary's changes after the point up to which the standby cluster has applied them.
   */
  public static Lag lag(Sharing primary, RecoveryPoint copy) throws IOException {
    Sharing.State state = primary.state();
    long deadline = System.nanoTime() + LAG_COUNT_TIMEOUT.toNanos();
    long changes = 0;
    long revisions = 0;
    long last = 0;
    try (ChangeFeed feed =
        new ChangeFeed(
            primary,
            state.rules(),
            Bookmark.first(0, 0).advancedTo(Math.max(1, copy.revision()), 0))) {
      while (feed.position().revision() < state.revision() && System.nanoTime() - deadline < 0) {
        for (Change change : feed.read(state.revision())) {
          changes++;
          revisions += change.revision() == last ? 0 : 1;
          last = change.revision();
        }
      }
      return new Lag(changes, revisions, feed.position().revision() == state.revision());
    } catch (EtcdException e) {
      if (!e.isCompacted()) {
        throw e;
      }
      return new Lag(changes, revisions, /* isExact= */ false);
    }
  }
}
