package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.stake.ReplicaId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects replicas that equivocate ([CERT-3]). When attestations go only to collectors, two
 * contradictory ones may never reach the same replica, so suspicious attestations are relayed to
 * other replicas. The recipient of a relayed message does not forward that message ([CERT-5]).
 */
final class ConflictDetector {
  private final StatementsByCount counts = new StatementsByCount();
  private final LongFunction<Optional<PendingCertificate>> bundles;
  private final LongFunction<Optional<PendingCertificate>> bundlesInWindow;
  private final Predicate<ReplicaId> isOtherValidator;
  private final Collectors collectors;
  private final Supplier<Stream<ReplicaId>> peers;

  /**
   * Creates a detector over the certifier's state.
   *
   * @param bundles looks up a bundle by sequence number, without changing the certifier's state
   * @param bundlesInWindow like {@code bundles}, but creates the state of an unknown bundle that is
   *     within the certifier's window
   * @param isOtherValidator whether a replica is a known validator of the source other than this
   *     one
   */
  ConflictDetector(
      LongFunction<Optional<PendingCertificate>> bundles,
      LongFunction<Optional<PendingCertificate>> bundlesInWindow,
      Predicate<ReplicaId> isOtherValidator,
      Collectors collectors,
      Supplier<Stream<ReplicaId>> peers) {
    this.bundles = bundles;
    this.bundlesInWindow = bundlesInWindow;
    this.isOtherValidator = isOtherValidator;
    this.collectors = collectors;
    this.peers = peers;
  }

  void onBuilt(Attestation own) {
    counts.onBuilt(own);
  }

  void onDropped(Attestation own) {
    counts.onDropped(own);
  }

  /**
   * Compares an attestation with those that the same replica signed earlier for the same bundle,
   * whether received from it or relayed by a peer, and reports any equivocation.
   */
  void compare(
      ReplicaId replica,
      PendingCertificate bundle,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    bundle
        .attestationFrom(replica)
        .ifPresent(before -> reportAndRelay(replica, before, signed, out));
    bundle.relayed(replica).ifPresent(before -> reportAndRelay(replica, before, signed, out));
  }

  /**
   * Reports an equivocation if the replica has attested the same entry count under a different
   * sequence number. {@link #compare} misses this case, because it looks only at the attestations
   * for one sequence number.
   */
  void compareByCount(ReplicaId replica, SignedAttestation signed, Consumer<CertifyEffect> out) {
    bundleWithSameCount(signed.attestation())
        .flatMap(bundle -> bundle.attestationFrom(replica))
        .or(() -> counts.earlierStatement(replica, signed.attestation()))
        .ifPresent(before -> reportAndRelay(replica, before, signed, out));
    counts.remember(replica, signed);
  }

  private Optional<PendingCertificate> bundleWithSameCount(Attestation theirs) {
    return counts.otherSequence(theirs).flatMap(bundles::apply);
  }

  /**
   * Forwards an attestation by {@code replica} that does not match the bundle that this node built.
   * The recipients are the first collectors of {@code bundle}, and of any other local bundle with
   * the attested entry count. If the signer also sends one of those collectors a correct
   * attestation, that collector has both and detects the equivocation.
   */
  void relay(
      ReplicaId replica,
      PendingCertificate bundle,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    Stream.concat(Stream.of(bundle), bundleWithSameCount(signed.attestation()).stream())
        .flatMap(each -> each.route().collectors.stream().limit(Collectors.FIRST_STAGE_SIZE))
        .distinct()
        .filter(peer -> !peer.equals(replica) && collectors.isConnectedPeer(peer))
        .forEach(
            peer -> out.accept(new CertifyEffect.SendConflict(peer, replica, List.of(signed))));
  }

  /**
   * Handles one or two attestations by {@code signer} that a peer relayed ([CERT-5]). A single one
   * is compared with the signer's earlier attestations, and is kept for later comparisons if its
   * bundle is in memory or within the window. A pair is reported if it is new evidence of
   * equivocation.
   */
  void onConflict(
      ReplicaId signer, List<SignedAttestation> statements, Consumer<CertifyEffect> out) {
    SignedAttestation signed = statements.getFirst();
    long sequence = signed.attestation().sequence();
    if (!isOtherValidator.test(signer)) {
      return;
    }
    if (statements.size() > 1) {
      onPair(signer, signed, statements.getLast(), out);
      return;
    }
    compareByCount(signer, signed, out);
    bundlesInWindow
        .apply(sequence)
        .ifPresent(bundle -> {
          compare(signer, bundle, signed, out);
          bundle.onRelayed(signer, signed);
        });
  }

  /**
   * Handles two attestations by {@code replica} that a peer relayed as evidence of equivocation.
   * Reports them if they contradict each other and the evidence is new, but does not forward them.
   */
  private void onPair(
      ReplicaId replica,
      SignedAttestation one,
      SignedAttestation other,
      Consumer<CertifyEffect> out) {
    reportIfNew(new EquivocationEvidence(replica, one, other), out);
  }

  private void reportAndRelay(
      ReplicaId replica,
      SignedAttestation before,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    if (reportIfNew(new EquivocationEvidence(replica, before, signed), out)
        && collectors.isInUse()) {
      List<SignedAttestation> pair = List.of(before, signed);
      peers
          .get()
          .filter(peer -> !peer.equals(replica) && collectors.isConnectedPeer(peer))
          .forEach(peer -> out.accept(new CertifyEffect.SendConflict(peer, replica, pair)));
    }
  }

  private boolean reportIfNew(EquivocationEvidence evidence, Consumer<CertifyEffect> out) {
    boolean isNew =
        EquivocationEvidence.contradict(
                evidence.one().attestation(), evidence.other().attestation())
            && counts.recordEvidence(evidence);
    if (isNew) {
      out.accept(new CertifyEffect.EquivocationFound(evidence));
    }
    return isNew;
  }

  /**
   * Detects a replica that attests one entry count under two sequence numbers ([CERT-3]), which a
   * comparison of the attestations for one sequence number would miss. For each replica, this class
   * keeps the most recent attestations that match no locally built bundle. Attestations that do
   * match are kept in that bundle's {@link PendingCertificate}.
   */
  static final class StatementsByCount {
    /**
     * The maximum number of attestations kept per signer for equivocation detection. It bounds the
     * memory that a Byzantine replica can consume. Older attestations are not compared, so one
     * entry count that is signed under two distant bundle numbers can go undetected ([CERT-3]).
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
     * Called when the certifier drops a locally built bundle from memory. Forgets its entry count
     * and sequence number.
     */
    void onDropped(Attestation own) {
      builtSequences.remove(own.count());
    }

    /**
     * Returns the sequence number of the locally built bundle that has the attestation's entry
     * count, if it differs from the attestation's sequence number.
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
     * Stores a replica's attestation for later equivocation checks, unless a locally built bundle
     * has the same entry count and sequence number.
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
}
