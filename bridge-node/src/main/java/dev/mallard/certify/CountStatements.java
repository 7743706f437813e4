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
 * Finds a replica that attests one count under two bundle numbers ([CERT-3]): such statements do
 * not meet at a bundle. Of each replica the last few are remembered that do not fit a bundle built
 * here; those that fit are with the bundle.
 */
final class CountStatements {
  /** Of one replica; a liar can make no more of them be kept. */
  static final int REMEMBERED_MAX = 16;

  private final NavigableMap<Long, Long> builtSequences = new TreeMap<>();
  private final Map<ReplicaId, Map<Long, SignedAttestation>> odd = new HashMap<>();
  private final Set<ReplicaId> convicted = new HashSet<>();
  private final Set<ReplicaId> punishable = new HashSet<>();

  /** A bundle was built here. */
  void onBuilt(Attestation own) {
    builtSequences.put(own.count(), own.sequence());
  }

  /** A bundle is forgotten. */
  void onDropped(Attestation own) {
    builtSequences.remove(own.count());
  }

  /** The number of the bundle that was built here up to this count, if it is another one. */
  Optional<Long> otherSequence(Attestation theirs) {
    return Optional.ofNullable(builtSequences.get(theirs.count()))
        .filter(built -> built != theirs.sequence());
  }

  /** What the replica said of the count before under another number, where no bundle knows it. */
  Optional<SignedAttestation> saidBefore(ReplicaId replica, Attestation theirs) {
    @Nullable Map<Long, SignedAttestation> recent = odd.get(replica);
    return recent == null
        ? Optional.empty()
        : Optional.ofNullable(recent.get(theirs.count()))
            .filter(before -> before.attestation().sequence() != theirs.sequence());
  }

  /** Remembers a statement that does not fit a bundle built here, or not yet. */
  void remember(ReplicaId replica, SignedAttestation signed) {
    Attestation said = signed.attestation();
    Long built = builtSequences.get(said.count());
    if (built == null || built != said.sequence()) {
      odd.computeIfAbsent(replica, any -> BoundedMap.fifo(REMEMBERED_MAX))
          .putIfAbsent(said.count(), signed);
    }
  }

  /**
   * One piece of evidence a replica is enough: a liar may not fill the disk with it. But one that
   * costs nothing, or is too old to be proved, must not protect from another one that does.
   */
  boolean isNewlyConvicted(EquivocationEvidence evidence) {
    boolean isRecent =
        builtSequences.isEmpty()
            || evidence.one().attestation().count() >= builtSequences.firstKey();
    boolean isFirst = convicted.add(evidence.replica());
    boolean isPunishable = evidence.isAboutEntries() && isRecent;
    return isPunishable ? punishable.add(evidence.replica()) : isFirst;
  }
}
