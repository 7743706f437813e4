package dev.mallard.certify;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.limit.BoundedMap;
import dev.mallard.stake.ReplicaId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects a replica that attests one entry count under two sequence numbers ([CERT-3]), which
 * comparing statements per bundle would miss. For each replica it keeps the most recent statements
 * that match no locally built bundle. Matching statements are stored with their bundle.
 */
final class StatementsByCount {
  /**
   * The maximum number of statements kept per replica, which bounds the memory that a Byzantine
   * replica can use.
   */
  static final int STATEMENTS_MAX = 16;

  private final NavigableMap<Long, Long> builtSequences = new TreeMap<>();
  private final Map<ReplicaId, Map<Long, SignedAttestation>> unmatched = new HashMap<>();
  private final Set<ReplicaId> reported = new HashSet<>();
  private final Set<ReplicaId> reportedSlashable = new HashSet<>();

  /** Records the entry count and sequence number of a locally built bundle. */
  void onBuilt(Attestation own) {
    builtSequences.put(own.count(), own.sequence());
  }

  /** Removes the record of a bundle that the certifier has evicted. */
  void onDropped(Attestation own) {
    builtSequences.remove(own.count());
  }

  /**
   * Returns the sequence number of the locally built bundle that has the attestation's entry count,
   * if it differs from the attestation's sequence number.
   */
  Optional<Long> otherSequence(Attestation theirs) {
    return Optional.ofNullable(builtSequences.get(theirs.count()))
        .filter(built -> built != theirs.sequence());
  }

  /**
   * Returns the replica's earlier unmatched statement with the same entry count and a different
   * sequence number, if there is one.
   */
  Optional<SignedAttestation> earlierStatement(ReplicaId replica, Attestation theirs) {
    @Nullable Map<Long, SignedAttestation> recent = unmatched.get(replica);
    return recent == null
        ? Optional.empty()
        : Optional.ofNullable(recent.get(theirs.count()))
            .filter(before -> before.attestation().sequence() != theirs.sequence());
  }

  /**
   * Stores a statement unless it matches the entry count and sequence number of a bundle that has
   * been built locally.
   */
  void remember(ReplicaId replica, SignedAttestation signed) {
    Attestation attestation = signed.attestation();
    Long built = builtSequences.get(attestation.count());
    if (built == null || built != attestation.sequence()) {
      unmatched
          .computeIfAbsent(replica, any -> BoundedMap.fifo(STATEMENTS_MAX))
          .putIfAbsent(attestation.count(), signed);
    }
  }

  /**
   * Records evidence against a replica, and returns whether it should be reported. Repeated
   * evidence is ignored so that a Byzantine replica cannot fill the disk. However, evidence that is
   * not slashable, or is too old to prove, must not hide later evidence that is, so the first
   * slashable evidence is always reported.
   */
  boolean recordEvidence(EquivocationEvidence evidence) {
    boolean isRecent =
        builtSequences.isEmpty()
            || evidence.one().attestation().count() >= builtSequences.firstKey();
    boolean isFirst = reported.add(evidence.replica());
    boolean isSlashable = evidence.isSlashable() && isRecent;
    return isSlashable ? reportedSlashable.add(evidence.replica()) : isFirst;
  }
}
