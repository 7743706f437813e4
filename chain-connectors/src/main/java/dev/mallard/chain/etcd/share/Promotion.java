package dev.mallard.chain.etcd.share;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * Performs a failover: makes a mirror's standby cluster, the copy, the primary. It refuses to go on
 * at any risk of losing data that the operator has not accepted, and can be repeated if it was
 * interrupted.
 *
 * @param primary the old primary, if it is reachable
 * @param quiet the time for which a primary that still responds must send no changes
 * @param warnings receives a message for each thing that could not be checked
 */
public record Promotion(
    Sharing copy,
    Optional<Sharing> primary,
    Set<Risk> accepted,
    Duration quiet,
    Consumer<String> warnings) {
  /** The default of {@link #quiet}, in seconds. */
  public static final int QUIET_SECONDS = 20;

  private static final Duration LAG_POLL = Duration.ofMillis(200);

  /**
   * A way in which making the standby cluster the primary can lose data. The operator must accept
   * each that applies.
   */
  public enum Risk {
    /**
     * Clients' writes to the old primary cannot be blocked, so writes that it has accepted or will
     * accept are lost.
     */
    UNFENCED_PRIMARY,
    /**
     * Changes that are on their way from the old primary, and that the standby could still apply,
     * are lost.
     */
    CHANGES_IN_FLIGHT,
    /**
     * The standby is partway through a snapshot or a large transaction, so its keys match no
     * revision of the primary.
     */
    PARTIAL_SNAPSHOT,
    /**
     * The standby has recorded keys that may differ from the primary's, such as values that were
     * too large to replicate.
     */
    DIFFERING_KEYS,
    /**
     * Clients start before the cluster's revision is raised ({@link RevisionBump}), so watches that
     * they resume can miss changes. The bump can only follow {@link #run}.
     */
    RESUMED_WATCHES;

    IOException refusal(String reason) {
      return new IOException(reason + ", or pass --accept " + this);
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Blocks clients' writes to the old primary, waits until the standby has its changes, and makes
   * the standby the primary. No later change from the old primary is applied.
   *
   * @return the point in the old primary's history up to which the new primary has its changes
   */
  public RecoveryPoint run() throws IOException {
    WriteFence fence = new WriteFence(copy);
    boolean isCopy = copy.rules().isCopy();
    if (!isCopy && fence.isRetired()) {
      throw new IOException(WriteFence.RETIRED.what() + "; " + WriteFence.RETIRED.remedy());
    }
    fence.checkUser();
    CopySpaceReclaimer space = new CopySpaceReclaimer(copy.ledger());
    if (isCopy || Leases.hasNotes(copy)) {
      space.makeRoomToFinish(FileGrowth.NONE);
    }
    QuietCheck check =
        new QuietCheck(copy, QuietCheck.TIMEOUT, primary.isPresent() ? _ -> {} : warnings);
    Optional<Sharing.State> idle = isCopy ? drain(check) : Optional.empty();
    try {
      ChangeWriter.retrying(
          copy,
          space,
          (state, writer) -> {
            if (idle.isPresent()) {
              check.requireNoChanges(idle.get(), state);
            }
            return makePrimary(state, writer);
          });
    } catch (IOException failure) {
      if (primary.isEmpty() || !isCopy) {
        throw failure;
      }
      // The old primary keeps rejecting clients' writes, because the request that makes the standby
      // the primary may have taken effect despite the error.
      throw new IOException(
          failure.getMessage()
              + ". The primary may still be fenced: repeat this command, or undo that with `mallard mirror start`",
          failure);
    }
    if (isCopy) {
      // Use a new reclaimer, because it does not wait for more history before it compacts. That
      // frees the space of any staged snapshot that the failover has discarded.
      new CopySpaceReclaimer(copy.ledger()).makeRoomToFinish(FileGrowth.NONE);
    }
    copy.releaseCopy();
    return copy.state().applied().point();
  }

  /**
   * Blocks clients' writes to the old primary, and returns the standby's state once all earlier
   * writes have arrived, or empty if the operator chose not to wait. If a check fails, the primary
   * accepts writes again.
   */
  private Optional<Sharing.State> drain(QuietCheck check) throws IOException {
    requireNoFindings();
    Optional<Sharing> fenced = fenceablePrimary();
    try {
      if (fenced.isPresent()) {
        new WriteFence(fenced.get()).retire(fenced.get().rules().shares());
      }
      Optional<Sharing.State> idle = Optional.empty();
      if (!accepted.contains(Risk.CHANGES_IN_FLIGHT)) {
        requireNoLag(QuietCheck.TIMEOUT);
        idle = Optional.of(check.await(quiet));
        requireNoLag(Duration.ZERO);
      }
      Sharing.State state = copy.state();
      if (!state.applied().staging().isComplete()) {
        requirePromotable(state);
      }
      return idle;
    } catch (IOException refused) {
      if (fenced.isPresent()) {
        unfence(fenced.get(), refused);
      }
      throw refused;
    }
  }

  private static void unfence(Sharing fenced, IOException refused) throws IOException {
    try {
      fenced.releaseCopy();
    } catch (IOException failed) {
      throw new IOException(
          refused.getMessage()
              + ". The primary may still be fenced, which `mallard mirror start` undoes: "
              + failed.getMessage(),
          failed);
    }
  }

  /**
   * Returns the old primary if clients' writes to it can be blocked. Throws if they cannot, unless
   * the operator has accepted that risk.
   */
  private Optional<Sharing> fenceablePrimary() throws IOException {
    String name = "chain " + copy.other();
    String remedy = "give --primary URL to fence it if it is reachable";
    if (primary.isPresent()) {
      Sharing given = primary.get();
      if (!given.desk().rsm().equals(copy.other()) || !given.rules().isPrimary()) {
        throw new IOException("--primary must name this copy's primary, " + name);
      }
      Optional<SharingStatus.Trouble> rollback = StreamHistory.rollback(given.desk(), copy.desk());
      if (rollback.isPresent() && !accepted.contains(Risk.CHANGES_IN_FLIGHT)) {
        throw Risk.CHANGES_IN_FLIGHT.refusal(
            rollback.get().what()
                + ", so the copy can lack changes: keep "
                + name
                + " as the primary");
      }
      WriteFence fence = new WriteFence(given);
      remedy = "enable etcd's authentication there, so that it can be fenced";
      if (fence.isPossible()) {
        Optional<String> gap = fence.gap(given.rules().shares());
        if (gap.isEmpty() || accepted.contains(Risk.UNFENCED_PRIMARY)) {
          return primary;
        }
        remedy = gap.get();
      }
    }
    if (accepted.contains(Risk.UNFENCED_PRIMARY)) {
      return Optional.empty();
    }
    throw Risk.UNFENCED_PRIMARY.refusal(
        name
            + " may go on accepting writes, and those that it has not sent would be lost: "
            + remedy);
  }

  /**
   * Waits until the standby has every change in the old primary's history. Does nothing if the old
   * primary was not given.
   */
  private void requireNoLag(Duration timeout) throws IOException {
    long begin = System.nanoTime();
    while (primary.isPresent()) {
      Mirror.Lag lag = Mirror.lag(primary.get(), copy.state().applied().point());
      if (lag.changes() == 0 && lag.isExact()) {
        return;
      }
      if (System.nanoTime() - begin >= timeout.toNanos()) {
        throw Risk.CHANGES_IN_FLIGHT.refusal(
            ("the copy lacks changes of chain " + copy.other())
                + ": stop its writers, and wait until `mallard mirror status` shows no lag");
      }
      LockSupport.parkNanos(LAG_POLL.toNanos());
    }
  }

  private void requirePromotable(Sharing.State state) throws IOException {
    if (!state.isConsistent() && !accepted.contains(Risk.PARTIAL_SNAPSHOT)) {
      throw Risk.PARTIAL_SNAPSHOT.refusal(
          "the copy is in the middle of a snapshot or of a large transaction, so its keys match no"
              + " revision of the primary: wait if the primary is running");
    }
    requireNoFindings();
  }

  private void requireNoFindings() throws IOException {
    if (accepted.contains(Risk.DIFFERING_KEYS)) {
      return;
    }
    long findings = Findings.count(copy);
    if (findings > 0) {
      throw Risk.DIFFERING_KEYS.refusal(
          "keys that may differ from the primary's, such as values that were too large to copy: "
              + (findings + ". `mallard mirror status` names them: correct and dismiss them"));
    }
  }

  /**
   * Makes the standby cluster the primary by reversing the direction of replication for its
   * prefixes, and stores the {@link RevisionBump} that the operator should then apply. Returns
   * false if the cluster is not a standby.
   */
  private boolean makePrimary(Sharing.State state, ChangeWriter writer) throws IOException {
    if (!state.rules().isCopy()) {
      return false;
    }
    requirePromotable(state);
    Bytes bump = RevisionBump.of(copy, state).toBytes();
    List<Share> reversed = state.rules().shares().stream().map(Share::reversed).toList();
    writer.declare(
        Rules.of(Rules.Kind.MIRROR, reversed), writes -> writes.put(RevisionBump.key(copy), bump));
    return true;
  }
}
