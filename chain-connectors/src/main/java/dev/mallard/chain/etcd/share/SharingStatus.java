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
 * The status of key sharing with one other chain, as this cluster sees it.
 *
 * @param point the recovery point of the received changes, which may belong to earlier rules
 * @param sentRevision the local revision up to which changes have been handed to the bridge
 * @param findings the first findings, in key order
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
   * The age at which a recovery point is reported as stale. It spans several heartbeat intervals.
   */
  private static final Duration RECOVERY_POINT_AGE_MAX = Duration.ofSeconds(90);

  /** A problem's description, and its remedy. */
  public record Trouble(String what, String remedy) {}

  /** Reads the status from the cluster, with at most {@code findingsMax} findings. */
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
                            "`mallard ledger status` names them; set them right, then give it --dismiss")));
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
    Optional<Trouble> space =
        state.rules().shares().isEmpty() ? Optional.empty() : sharing.capacity().trouble();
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
              "there is no copy: " + other + " is a primary too, since one of the two was promoted",
              "let clients use only the promoted one; `mallard mirror start` makes the other its copy, `mallard ledger unshare` gives it up"));
    }
    if (state.remoteRules().shares().isEmpty()) {
      return Optional.of(
          new Trouble(
              "nothing crosses: no rules have come from " + other,
              "wait some seconds after a start; else declare them there, and see that its nodes run"));
    }
    if (!rules.isCompatibleWith(state.remoteRules())) {
      return Optional.of(
          new Trouble(
              "nothing crosses: by what "
                  + other
                  + " has declared so far, the rules here would be "
                  + state.remoteRules().mirrored(),
              "declare the same on both sides, or wait some seconds if that was just done"));
    }
    if (state.applied().staging().isOpen()) {
      return Optional.of(
          new Trouble(
              "a snapshot or a large transaction of "
                  + other
                  + " is being staged; the copy can be promoted meanwhile",
              "wait; if it stays so, look at the nodes there"));
    }
    if (rules.isReceiving()
        && (!state.isConsistent() || state.applied().point().asOfMillis() == 0)) {
      return Optional.of(
          new Trouble(
              "a snapshot or a large transaction of " + other + " is still being caught up with",
              "wait; if it stays so, look at the nodes there"));
    }
    Instant asOf = Instant.ofEpochMilli(state.applied().point().asOfMillis());
    if (rules.isReceiving()
        && asOf.plus(RECOVERY_POINT_AGE_MAX).isBefore(sharing.desk().clock().instant())) {

      return Optional.of(
          new Trouble(
              "what " + other + " has written since " + asOf + " may be missing here",
              "look at its members and nodes, and at the clocks"));
    }
    return Optional.empty();
  }

  /**
   * Deletes the findings that this status lists, unless they have been updated since. Also
   * dismisses a pending {@link RevisionBump}.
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
