package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The status of key replication between the local etcd cluster and one remote chain, as the local
 * cluster sees it.
 *
 * @param point how far the remote chain's changes have been applied here; it may date from before
 *     the replication rules last changed
 * @param sentRevision the local revision up to which changes have been handed to the bridge
 * @param findings the first problems recorded for single keys, such as conflicts, in key order
 * @param revision the revision at which the findings were read
 * @param trouble a problem that needs an operator's attention, if there is one
 */
public record SharingStatus(
    RsmId other,
    Rules rules,
    RecoveryPoint point,
    long sentRevision,
    long findingsCount,
    SortedMap<Key, String> findings,
    long revision,
    Optional<Trouble> trouble) {
  /**
   * Replication is reported as lagging if the remote writes of more than this period may be missing
   * locally. The period spans several heartbeat intervals, so an idle stream is not reported.
   */
  private static final Duration RECOVERY_POINT_AGE_MAX = Duration.ofSeconds(90);

  /** A problem's description, and its remedy. */
  public record Trouble(String what, String remedy) {}

  /**
   * Reads the status from the cluster. It lists at most {@code findingsMax} of the problems
   * recorded for single keys, such as write conflicts.
   */
  public static SharingStatus of(Sharing sharing, int findingsMax) throws IOException {
    Sharing.State state = sharing.state();
    Key prefix = Findings.prefix(sharing);
    EtcdClient.Reading read =
        sharing.etcd().range(KeyRange.below(prefix), findingsMax, EtcdClient.NOW);
    SortedMap<Key, String> findings = new TreeMap<>();
    read.found().forEach((key, finding) -> findings.put(key.after(prefix), finding.text()));
    Optional<Trouble> trouble =
        clusterTrouble(sharing, state)
            .or(() -> replicationTrouble(sharing, state))
            .or(() ->
                Optional.of(read.count())
                    .filter(count -> count > 0)
                    .map(count ->
                        new Trouble(
                            "keys that were refused, or changed on both sides: " + count,
                            "`mallard ledger status` lists them; correct them, then run it with"
                                + " --dismiss")));
    return new SharingStatus(
        sharing.other(),
        state.rules(),
        state.applied().point(),
        Bookmark.read(sharing.desk().link(sharing.other()).bookmark()).revision(),
        read.count(),
        findings,
        read.revision(),
        trouble);
  }

  private static Optional<Trouble> clusterTrouble(Sharing sharing, Sharing.State state)
      throws IOException {
    if (state.rules().isPrimary() && new WriteFence(sharing).isRetired()) {
      return Optional.of(WriteFence.RETIRED);
    }
    if (!state.rules().isCopy() && sharing.isPromotionUnfinished()) {
      Capacity capacity = sharing.capacity();
      if (capacity.hasNoSpaceAlarm()) {
        // Report etcd's alarm first, because it would also make a repeat of the unfinished command
        // fail.
        return capacity.trouble(state.rules().isSending());
      }
      return Optional.of(
          new Trouble(
              "a change of this cluster's role is unfinished: keys lack their leases, or clients"
                  + " their write access",
              "unless it is still running, repeat the last `mallard mirror promote`, `mirror start` or"
                  + " `ledger unshare`"));
    }
    Optional<Trouble> space =
        state.rules().shares().isEmpty()
            ? Optional.empty()
            : sharing.capacity().trouble(state.rules().isSending());
    return space.isPresent() || state.rules().isCopy()
        ? space
        : RevisionBump.pending(sharing)
            .filter(RevisionBump::isKubernetes)
            .map(RevisionBump::trouble);
  }

  private static Optional<Trouble> replicationTrouble(Sharing sharing, Sharing.State state) {
    Rules rules = state.rules();
    String other = "chain " + sharing.other();
    if (rules.shares().isEmpty() || rules.kind() == Rules.Kind.CONTRACT) {
      return Optional.empty();
    }
    if (rules.isPrimary() && state.remoteRules().isPrimary()) {
      return Optional.of(
          new Trouble(
              "there is no copy: "
                  + other
                  + " is also a primary, because one of the two clusters was promoted",
              "point clients only at the promoted cluster; `mallard mirror start` makes the other"
                  + " cluster its copy, and `mallard ledger unshare` ends the mirror"));
    }
    if (state.remoteRules().shares().isEmpty()) {
      return Optional.of(
          new Trouble(
              "no keys replicate: no sharing rules have been received from " + other,
              "wait a few seconds after a start; otherwise declare the rules on that chain, and"
                  + " check that its nodes are running"));
    }
    if (!rules.isCompatibleWith(state.remoteRules())) {
      return Optional.of(
          new Trouble(
              "no keys replicate: to match the rules that "
                  + other
                  + " has declared, the local rules would have to be "
                  + state.remoteRules().mirrored(),
              "declare matching rules on both sides, or wait a few seconds if you just did"));
    }
    if (state.applied().staging().isOpen()) {
      return Optional.of(
          new Trouble(
              "a snapshot or a large transaction of "
                  + other
                  + " is being staged; the copy can be promoted meanwhile",
              "wait; if this persists, check that chain's nodes"));
    }
    if (rules.isReceiving()
        && (!state.isConsistent() || state.applied().point().asOfMillis() == 0)) {
      return Optional.of(
          new Trouble(
              "a snapshot or a large transaction of " + other + " is still being applied",
              "wait; if this persists, check that chain's nodes"));
    }
    Instant asOf = Instant.ofEpochMilli(state.applied().point().asOfMillis());
    if (rules.isReceiving()
        && asOf.plus(RECOVERY_POINT_AGE_MAX).isBefore(sharing.desk().clock().instant())) {

      return Optional.of(
          new Trouble(
              "changes made on " + other + " since " + asOf + " may be missing here",
              "check that chain's etcd members and nodes, and the system clocks"));
    }
    return Optional.empty();
  }

  /**
   * Deletes the per-key problem records that this status lists, except those that have changed
   * since it was read. Also deletes the reminder that a standby cluster which has become the
   * primary needs a {@link RevisionBump}.
   */
  public void dismiss(Sharing sharing) throws IOException {
    Transaction writes = new Transaction().delete(KeyRange.of(RevisionBump.key(sharing)));
    for (KeyValue finding :
        sharing
            .etcd()
            .range(KeyRange.below(Findings.prefix(sharing)), Math.max(1, findings.size()), revision)
            .found()
            .values()) {
      writes.nest(
          new Transaction()
              .ifUnchanged(finding.key(), finding.revision())
              .delete(KeyRange.of(finding.key())));
    }
    sharing.etcd().commit(writes);
  }
}
