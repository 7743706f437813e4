package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.limit.BoundedMap;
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
 * Detects a replica that attests one entry count under two sequence numbers ([CERT-3]), which a
 * comparison of the attestations for one sequence number would miss. For each replica, this class
 * keeps the most recent attestations that match no locally built bundle. Attestations that do match
 * are kept in that bundle's {@link PendingCertificate}.
 */
final class StatementsByCount {
  /**
   * The maximum number of attestations kept per signer for equivocation detection. It bounds the
   * memory that a Byzantine replica can consume. Older attestations are not compared, so one entry
   * count that is signed under two distant bundle numbers can go undetected ([CERT-3]).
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

  /**
   * Called when the certifier drops a locally built bundle from memory. Forgets its entry count and
   * sequence number.
   */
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
   * Returns an attestation by the replica, stored by {@link #remember}, that has the same entry
   * count as {@code theirs} but a different sequence number, if there is one.
   */
  Optional<SignedAttestation> earlierStatement(ReplicaId replica, Attestation theirs) {
    @Nullable Map<Long, SignedAttestation> recent = unmatched.get(replica);
    return recent == null
        ? Optional.empty()
        : Optional.ofNullable(recent.get(theirs.count()))
            .filter(before -> before.attestation().sequence() != theirs.sequence());
  }

  /**
   * Stores a replica's attestation for later equivocation checks, unless a locally built bundle has
   * the same entry count and sequence number.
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
   * Records evidence against a replica, and returns whether it should be reported. So that a
   * Byzantine replica cannot fill the disk, at most two pieces of evidence are reported per
   * replica: the first of any kind, and the first that is slashable and recent. The second is
   * needed so that evidence that is harmless or too old to prove on chain cannot hide later
   * evidence that allows slashing. Evidence is recent unless its entry count is below that of the
   * oldest locally built bundle in memory.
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
