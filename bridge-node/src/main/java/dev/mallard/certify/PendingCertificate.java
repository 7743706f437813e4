package dev.mallard.certify;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.EncodedEntries;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One bundle on its way to a certificate: who attested it so far. An attestation costs the same
 * however many there are: stake is counted as it comes, and signers are chosen once there is
 * enough.
 */
final class PendingCertificate {
  private final Map<ReplicaId, SignedAttestation> attestations = new HashMap<>();
  private final Set<ReplicaId> late = new HashSet<>();

  /** Statements that other peers relayed: compared, and never counted ([CERT-5]). */
  private final Map<ReplicaId, SignedAttestation> relayed = new HashMap<>();

  private Route route = new Route(List.of());
  private @Nullable Built built;
  private @Nullable EncodedEntries body;
  private @Nullable Certificate certificate;
  private @Nullable SignedAttestation own;

  /** What present validators say, if those of the bundle's epoch stay too few ([EPOCH-8]). */
  private @Nullable RenewedCertificate renewed;

  private @Nullable SignedAttestation ownRenewed;
  private Optional<Epoch> renewedIn = Optional.empty();

  /** What this replica built itself, and who of its epoch's validators says the same. */
  private record Built(
      BundleHeader header, Attestation attestation, EpochSigners signers, StakeTally agreeing) {
    void onAttested(ReplicaId replica) {
      signers.indexOf(replica).ifPresent(agreeing::add);
    }
  }

  /**
   * This replica has built the bundle.
   *
   * @param signers of its epoch
   */
  void onBuilt(
      BundleHeader header, EncodedEntries builtBody, EpochSigners signers, Route newRoute) {
    route = newRoute;
    built = new Built(header, Attestations.of(header), signers, signers.newTally());
    body = builtBody;
    for (Map.Entry<ReplicaId, SignedAttestation> said : Map.copyOf(attestations).entrySet()) {
      onAttested(said.getKey(), said.getValue());
    }
  }

  boolean isBuilt() {
    return built != null;
  }

  /** Without collectors until the bundle is built. */
  Route route() {
    return route;
  }

  Optional<SignedAttestation> relayed(ReplicaId replica) {
    return Optional.ofNullable(relayed.get(replica));
  }

  void onRelayed(ReplicaId replica, SignedAttestation signed) {
    relayed.putIfAbsent(replica, signed);
  }

  /** In which it was built; empty if it was not. */
  Optional<Epoch> epoch() {
    return attestation().map(Attestation::epoch);
  }

  Optional<Attestation> attestation() {
    return Optional.ofNullable(built).map(Built::attestation);
  }

  Optional<SignedAttestation> own() {
    return Optional.ofNullable(own);
  }

  /** All that this replica has signed of the bundle. */
  Stream<SignedAttestation> allOwn() {
    return Stream.of(own, ownRenewed).filter(Objects::nonNull).map(Objects::requireNonNull);
  }

  /** Whether it had not signed that yet. */
  boolean onOwn(SignedAttestation signed) {
    if (isRenewal(signed.attestation())) {
      boolean isNew = !signed.equals(ownRenewed);
      ownRenewed = signed;
      return isNew;
    }
    boolean isNew = own == null;
    own = isNew ? signed : own;
    return isNew;
  }

  /** Whether validators of a later epoch repeat what this replica built. */
  boolean isRenewal(Attestation said) {
    return attestation()
        .filter(mine -> said.epoch().compareTo(mine.epoch()) > 0)
        .filter(mine -> said.equals(mine.in(said.epoch())))
        .isPresent();
  }

  /** Whether this replica has yet to repeat it in an epoch; asked once for each. */
  boolean isRenewalDue(Epoch present) {
    boolean isDue = isBuilt() && !present.equals(renewedIn.orElse(epoch().orElse(present)));
    renewedIn = isDue ? Optional.of(present) : renewedIn;
    return isDue;
  }

  /** A present validator repeats it. */
  void onRenewed(ReplicaId replica, SignedAttestation signed, StakeTable present) {
    Attestation said = signed.attestation();
    if (present.indexOf(replica).isEmpty()) {
      return;
    }
    if (renewed == null || renewed.epoch().compareTo(present.epoch()) < 0) {
      renewed = new RenewedCertificate(said.stream(), present, said.sequence());
    }
    if (renewed.isWanted(replica, said)) {
      renewed.onSigned(replica, signed);
    }
  }

  Optional<Certificate> certificate() {
    return Optional.ofNullable(certificate);
  }

  /** A certificate for what this replica built itself. */
  Optional<Certificate> matchingCertificate() {
    return certificate().filter(made -> isMine(made.attestation()));
  }

  /** Whether it is what this replica built, in that epoch or a later one. */
  boolean isMine(Attestation said) {
    return Optional.of(said).equals(attestation()) || isRenewal(said);
  }

  void onCertificate(Certificate valid) {
    certificate = valid;
  }

  /** What the replica said of this bundle before, if it did. */
  Optional<SignedAttestation> said(ReplicaId replica) {
    return Optional.ofNullable(attestations.get(replica));
  }

  /** Whether the replica spoke of this certified bundle before; notes that it does now. */
  boolean isRepeated(ReplicaId replica) {
    return !late.add(replica) || attestations.containsKey(replica);
  }

  /** Those who said something else than what this replica built, with what they said. */
  Map<ReplicaId, Attestation> disagreeing() {
    Map<ReplicaId, Attestation> others = new TreeMap<>();
    attestations.forEach((replica, said) -> {
      if (built != null && !built.attestation().equals(said.attestation())) {
        others.put(replica, said.attestation());
      }
    });
    return others;
  }

  void onAttested(ReplicaId replica, SignedAttestation signed) {
    Built mine = built;
    if (mine != null && mine.attestation().equals(signed.attestation())) {
      mine.onAttested(replica);
      // The own object instead of its decoded equal: there may be thousands of them.
      attestations.put(replica, new SignedAttestation(mine.attestation(), signed.signature()));
    } else {
      attestations.put(replica, signed);
    }
  }

  /** The certificate, if those who said just what this replica built are enough ([CERT-2]). */
  Optional<Certificate> assemble() {
    Built mine = built;
    if (mine == null || !mine.signers().isEnough(mine.agreeing())) {
      return Optional.ofNullable(renewed).flatMap(RenewedCertificate::certificate);
    }
    return Optional.of(
        mine.signers()
            .certificate(
                mine.attestation(),
                mine.agreeing(),
                replica -> said(replica).orElseThrow().signature()));
  }

  /** Hands on the certified bundle; only what peers may still ask for stays. */
  CertifiedBundle take(Certificate made) {
    certificate = made;
    CertifiedBundle bundle =
        new CertifiedBundle(
            Objects.requireNonNull(built).header(), Objects.requireNonNull(body), made);
    body = null;
    return bundle;
  }
}
