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
 * Finds replicas that contradict themselves ([CERT-3]). With collectors few replicas see a
 * statement, so conflicting ones are relayed, one hop each ([CERT-5]).
 */
final class Conflicts {
  private final CountStatements counts = new CountStatements();
  private final Map<Long, PendingCertificate> bundles;
  private final Collectors collectors;
  private final Supplier<Stream<ReplicaId>> peers;

  /**
   * @param bundles the certifier's, by number; only read here
   */
  Conflicts(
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

  /** Compares a statement with what the replica said of that bundle before. */
  void compare(
      ReplicaId replica,
      PendingCertificate bundle,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    bundle.said(replica).ifPresent(before -> convict(replica, before, signed, out));
    bundle.relayed(replica).ifPresent(before -> convict(replica, before, signed, out));
  }

  /** The same count under another bundle number is a lie too, and no bundle sees both. */
  void compareByCount(ReplicaId replica, SignedAttestation signed, Consumer<CertifyEffect> out) {
    ofSameCount(signed.attestation())
        .flatMap(bundle -> bundle.said(replica))
        .or(() -> counts.saidBefore(replica, signed.attestation()))
        .ifPresent(before -> convict(replica, before, signed, out));
    counts.remember(replica, signed);
  }

  private Optional<PendingCertificate> ofSameCount(Attestation theirs) {
    return counts.otherSequence(theirs).map(bundles::get);
  }

  /**
   * A replica's statement differs from the bundle built here. It goes to the first collectors of
   * its number and of its count, who get that replica's true statement if it makes one.
   */
  void relay(
      ReplicaId replica,
      PendingCertificate bundle,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    Stream.concat(Stream.of(bundle), ofSameCount(signed.attestation()).stream())
        .flatMap(each -> each.route().collectors.stream().limit(Collectors.FIRST))
        .distinct()
        .filter(peer -> !peer.equals(replica) && collectors.isCollecting(peer))
        .forEach(
            peer -> out.accept(new CertifyEffect.SendConflict(peer, replica, List.of(signed))));
  }

  /** A peer relayed two statements. They go no further. */
  void onPair(
      ReplicaId replica,
      SignedAttestation one,
      SignedAttestation other,
      Consumer<CertifyEffect> out) {
    keep(new EquivocationEvidence(replica, one, other), out);
  }

  private void convict(
      ReplicaId replica,
      SignedAttestation before,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    if (keep(new EquivocationEvidence(replica, before, signed), out) && collectors.isInUse()) {
      List<SignedAttestation> pair = List.of(before, signed);
      peers
          .get()
          .filter(peer -> !peer.equals(replica) && collectors.isCollecting(peer))
          .forEach(peer -> out.accept(new CertifyEffect.SendConflict(peer, replica, pair)));
    }
  }

  private boolean keep(EquivocationEvidence evidence, Consumer<CertifyEffect> out) {
    boolean isNew =
        EquivocationEvidence.contradict(
                evidence.one().attestation(), evidence.other().attestation())
            && counts.isNewlyConvicted(evidence);
    if (isNew) {
      out.accept(new CertifyEffect.EquivocationFound(evidence));
    }
    return isNew;
  }
}
