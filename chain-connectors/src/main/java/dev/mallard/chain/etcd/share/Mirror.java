package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's disaster recovery actions on a primary and its copy. Each action can be repeated
 * if it was interrupted.
 */
public final class Mirror {
  private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);

  /**
   * The default number of seconds for which a primary that still responds must send no changes
   * before {@link #promote} proceeds.
   */
  public static final int QUIET_SECONDS = 20;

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
      copy.checkNothingLost(receiving);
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
    copy.etcd().commit(new Transaction().delete(KeyRange.of(RevisionBump.key(copy))));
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
   * Promotes a copy to primary, even if the old primary is lost. Unless forced, it first waits
   * until the copy's nodes have applied the bundles that they hold. After the promotion, no change
   * from the old primary is applied.
   *
   * @param isForced whether to promote even if changes still arrive or the copy is not at a
   *     consistent revision
   * @return the recovery point, up to which the promoted cluster has the old primary's changes
   */
  public static RecoveryPoint promote(Sharing copy, boolean isForced) throws IOException {
    return promote(copy, isForced, Duration.ofSeconds(QUIET_SECONDS));
  }

  /**
   * Promotes a copy like {@link #promote(Sharing, boolean)}, with a custom quiet period.
   *
   * @param quiet the time for which a primary that still responds must send no changes
   */
  public static RecoveryPoint promote(Sharing copy, boolean isForced, Duration quiet)
      throws IOException {
    return promote(copy, isForced, quiet, LOG::warn);
  }

  /** Promotes a copy, and passes on a warning of anything that could not be checked. */
  public static RecoveryPoint promote(
      Sharing copy, boolean isForced, Duration quiet, Consumer<String> warnings)
      throws IOException {
    new WriteFence(copy).checkUser();
    CopySpaceReclaimer space = new CopySpaceReclaimer(copy.ledger());
    QuietCheck check = new QuietCheck(copy, QuietCheck.TIMEOUT, warnings);
    boolean isCopy = copy.rules().isCopy();
    if (isCopy || Leases.hasNotes(copy)) {
      space.makeRoomToFinish(FileGrowth.NONE);
    }
    Optional<Sharing.State> idle =
        isCopy && !isForced ? Optional.of(check.await(quiet)) : Optional.empty();
    ChangeWriter.retrying(
        copy,
        space,
        (state, writer) -> {
          if (idle.isPresent()) {
            check.requireNoChanges(idle.get(), state);
          }
          return makePrimary(copy, state, writer, isForced);
        });
    if (isCopy) {
      // A new instance compacts at once, which frees the pages of a discarded resynchronisation.
      new CopySpaceReclaimer(copy.ledger()).makeRoomToFinish(FileGrowth.NONE);
    }
    copy.releaseCopy();
    return copy.state().applied().point();
  }

  /**
   * Makes a copy the primary by reversing the direction of replication for its prefixes, and stores
   * the {@link RevisionBump} that the operator should then apply. Returns false if the cluster is
   * not a copy.
   */
  private static boolean makePrimary(
      Sharing copy, Sharing.State state, ChangeWriter writer, boolean isForced) throws IOException {
    if (!state.rules().isCopy()) {
      return false;
    }
    if (!isForced && !state.isConsistent()) {
      throw new IOException(
          "the copy is in the middle of a snapshot or of a large transaction, so its keys match no"
              + " revision of the primary: wait if the primary is running, or pass --force");
    }
    Bytes bump = RevisionBump.of(copy, state).toBytes();
    writer.declare(
        Rules.of(Rules.Kind.MIRROR, state.rules().shares().stream().map(Share::reversed).toList()),
        writes -> writes.put(RevisionBump.key(copy), bump));
    return true;
  }

  /**
   * The writes and deletions of mirrored keys that a copy lacks.
   *
   * @param revisions the number of the primary's revisions that contain these changes
   * @param isExact false if the numbers are lower bounds, because counting timed out or etcd has
   *     compacted the changes
   */
  public record Lag(long changes, long revisions, boolean isExact) {}

  /** Counts the primary's changes after the copy's recovery point. */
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
