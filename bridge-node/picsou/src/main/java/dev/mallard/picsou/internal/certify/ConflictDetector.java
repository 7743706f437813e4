package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
}
