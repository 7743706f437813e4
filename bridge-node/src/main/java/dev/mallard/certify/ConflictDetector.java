package dev.mallard.certify;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Detects replicas that equivocate ([CERT-3]). With collectors, few replicas see each statement, so
 * conflicting statements are relayed, each for one hop only ([CERT-5]).
 */
final class ConflictDetector {
  private final StatementsByCount counts = new StatementsByCount();
  private final Map<Long, PendingCertificate> bundles;
  private final Collectors collectors;
  private final Supplier<Stream<ReplicaId>> peers;

  /**
   * Creates a detector over the certifier's state.
   *
   * @param bundles the certifier's bundles by sequence number, which this class only reads
   */
  ConflictDetector(
      Map<Long, PendingCertificate> bundles,
      Collectors collectors,
      Supplier<Stream<ReplicaId>> peers) {
    this.bundles = bundles;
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
   * Compares a statement with the replica's earlier statements for the same bundle, both direct and
   * relayed, and reports any equivocation.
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
   * Compares a statement with the replica's statements for the same entry count under other
   * sequence numbers. Such a pair is also an equivocation, but no single bundle's state holds both.
   */
  void compareByCount(ReplicaId replica, SignedAttestation signed, Consumer<CertifyEffect> out) {
    bundleWithSameCount(signed.attestation())
        .flatMap(bundle -> bundle.attestationFrom(replica))
        .or(() -> counts.earlierStatement(replica, signed.attestation()))
        .ifPresent(before -> reportAndRelay(replica, before, signed, out));
    counts.remember(replica, signed);
  }

  private Optional<PendingCertificate> bundleWithSameCount(Attestation theirs) {
    return counts.otherSequence(theirs).map(bundles::get);
  }

  /**
   * Relays a statement that differs from the locally built bundle. It goes to the first collectors
   * for its sequence number and for its entry count, because they receive the signer's correct
   * statement if it makes one.
   */
  void relay(
      ReplicaId replica,
      PendingCertificate bundle,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    Stream.concat(Stream.of(bundle), bundleWithSameCount(signed.attestation()).stream())
        .flatMap(each -> each.route().collectors.stream().limit(Collectors.FIRST_STAGE_SIZE))
        .distinct()
        .filter(peer -> !peer.equals(replica) && collectors.isCollecting(peer))
        .forEach(
            peer -> out.accept(new CertifyEffect.SendConflict(peer, replica, List.of(signed))));
  }

  /**
   * Handles a pair of statements that a peer relayed as evidence. The pair is not relayed again.
   */
  void onPair(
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
          .filter(peer -> !peer.equals(replica) && collectors.isCollecting(peer))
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
