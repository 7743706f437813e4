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
 * Makes a mirror's copy the primary. It refuses each loss that the operator has not accepted, and
 * can be repeated if it was interrupted.
 *
 * @param primary the old primary, if it is reachable
 * @param quiet the time for which a primary that still responds must send no changes
 * @param warnings takes what could not be checked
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

  /** A loss that a promotion can cause. */
  public enum Risk {
    /** The old primary is not fenced, so writes that it has accepted or will accept are lost. */
    UNFENCED_PRIMARY,
    /** Changes that the mirror could still apply are lost. */
    CHANGES_IN_FLIGHT,
    /** The copy's keys match no revision of the primary. */
    PARTIAL_SNAPSHOT,
    /** The copy has findings, such as values that were too large to copy. */
    DIFFERING_KEYS,
    /** Clients start before the {@link RevisionBump}, which can only follow {@link #run}. */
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
   * Fences the old primary, waits until the copy has its changes, and promotes the copy. No later
   * change from the old primary is applied.
   *
   * @return the recovery point, up to which the promoted cluster has the old primary's changes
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
      // The fence stays in place, because a write that fails may still apply.
      throw new IOException(
          failure.getMessage()
              + ". The primary may still be fenced: repeat this command, or undo that with `mallard mirror start`",
          failure);
    }
    if (isCopy) {
      // A new instance compacts at once, which frees the pages of a discarded resynchronisation.
      new CopySpaceReclaimer(copy.ledger()).makeRoomToFinish(FileGrowth.NONE);
    }
    copy.releaseCopy();
    return copy.state().applied().point();
  }

  /**
   * Stops the old primary's writes, and returns the copy's state once all of them have arrived, or
   * empty if the operator does not wait for them. A refusal gives the primary its writes back.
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

  /** Returns the old primary if it can be fenced. Throws if not, unless that risk is accepted. */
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

  /** Waits until the copy has every change in the primary's own history, if that can be read. */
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
   * Makes a copy the primary by reversing the direction of replication for its prefixes, and stores
   * the {@link RevisionBump} that the operator should then apply. Returns false if the cluster is
   * not a copy.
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
