package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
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
 * The certification state of one bundle, including the attestations received so far. Each
 * attestation takes constant time: stake is tallied on arrival, and signers are chosen only once
 * the threshold is reached.
 */
final class PendingCertificate {
  private final Map<ReplicaId, SignedAttestation> attestations = new HashMap<>();
  private final Set<ReplicaId> late = new HashSet<>();

  /**
   * For each signer, an attestation that another peer relayed. Relayed attestations are compared to
   * detect equivocation, but never count towards a certificate ([CERT-5]).
   */
  private final Map<ReplicaId, SignedAttestation> relayed = new HashMap<>();

  private AttestationRoute route = new AttestationRoute(List.of());
  private @Nullable Built built;
  private @Nullable EncodedEntries body;
  private @Nullable Certificate certificate;
  private @Nullable SignedAttestation own;

  /**
   * Gathers attestations of this bundle from the validators of a later epoch, in case too few
   * validators of the bundle's own epoch sign it ([EPOCH-8]). Null until the first such attestation
   * arrives.
   */
  private @Nullable RenewedCertificate renewed;

  private @Nullable SignedAttestation ownRenewed;
  private Optional<Epoch> renewedIn = Optional.empty();

  /** The locally built bundle, and the validators of its epoch whose attestations match it. */
  private record Built(
      BundleHeader header, Attestation attestation, EpochSigners signers, StakeTally agreeing) {
    void onAttested(ReplicaId replica) {
      signers.indexOf(replica).ifPresent(agreeing::add);
    }
  }

  /**
   * Records that this replica has built the bundle, and counts the matching attestations that
   * arrived earlier.
   *
   * @param signers the validators of the bundle's epoch
   */
  void onBuilt(
      BundleHeader header,
      EncodedEntries builtBody,
      EpochSigners signers,
      AttestationRoute newRoute) {
    route = newRoute;
    built = new Built(header, Attestations.of(header), signers, signers.newTally());
    body = builtBody;
    for (Map.Entry<ReplicaId, SignedAttestation> entry : Map.copyOf(attestations).entrySet()) {
      onAttested(entry.getKey(), entry.getValue());
    }
  }

  boolean isBuilt() {
    return built != null;
  }

  /**
   * Returns the record of where this replica's attestation has been sent. It lists no collectors
   * until the bundle is built.
   */
  AttestationRoute route() {
    return route;
  }

  Optional<SignedAttestation> relayed(ReplicaId replica) {
    return Optional.ofNullable(relayed.get(replica));
  }

  void onRelayed(ReplicaId replica, SignedAttestation signed) {
    relayed.putIfAbsent(replica, signed);
  }

  /** Returns the bundle's epoch, or empty if this replica has not built the bundle. */
  Optional<Epoch> epoch() {
    return attestation().map(Attestation::epoch);
  }

  Optional<Attestation> attestation() {
    return Optional.ofNullable(built).map(Built::attestation);
  }

  Optional<SignedAttestation> own() {
    return Optional.ofNullable(own);
  }

  /**
   * Returns this replica's signed attestations for the bundle: the original and the latest
   * re-signed one, where they exist.
   */
  Stream<SignedAttestation> allOwn() {
    return Stream.of(own, ownRenewed).filter(Objects::nonNull).map(Objects::requireNonNull);
  }

  /** Stores an attestation that this replica has signed, and returns whether it is new. */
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

  /**
   * Returns whether {@code candidate} equals this replica's own attestation of the bundle, except
   * that it names a later epoch.
   */
  boolean isRenewal(Attestation candidate) {
    return attestation()
        .filter(local -> candidate.epoch().compareTo(local.epoch()) > 0)
        .filter(own -> candidate.equals(own.withEpoch(candidate.epoch())))
        .isPresent();
  }

  /**
   * Returns whether this replica has yet to re-sign the bundle in the given epoch, and if so
   * records the request, so that the result is true only once per epoch. False if the bundle is not
   * built, or belongs to that epoch.
   */
  boolean isRenewalDue(Epoch current) {
    boolean isDue = isBuilt() && !current.equals(renewedIn.orElse(epoch().orElse(current)));
    renewedIn = isDue ? Optional.of(current) : renewedIn;
    return isDue;
  }

  /**
   * Counts an attestation towards a certificate by {@code current}, a validator set of a later
   * epoch than the bundle's. Ignores signers outside that set.
   */
  void onRenewed(ReplicaId replica, SignedAttestation signed, StakeTable current) {
    Attestation attestation = signed.attestation();
    if (current.indexOf(replica).isEmpty()) {
      return;
    }
    if (renewed == null || renewed.epoch().compareTo(current.epoch()) < 0) {
      renewed = new RenewedCertificate(attestation.stream(), current, attestation.sequence());
    }
    if (renewed.isWanted(replica, attestation)) {
      renewed.onSigned(replica, signed);
    }
  }

  Optional<Certificate> certificate() {
    return Optional.ofNullable(certificate);
  }

  /** Returns the stored certificate if it matches the locally built bundle. */
  Optional<Certificate> matchingCertificate() {
    return certificate().filter(stored -> matchesLocal(stored.attestation()));
  }

  /**
   * Returns whether the attestation matches the locally built bundle, in the bundle's epoch or a
   * later one.
   */
  boolean matchesLocal(Attestation candidate) {
    return Optional.of(candidate).equals(attestation()) || isRenewal(candidate);
  }

  void onCertificate(Certificate valid) {
    certificate = valid;
  }

  /** Returns the attestation that the replica has sent for this bundle, if any. */
  Optional<SignedAttestation> attestationFrom(ReplicaId replica) {
    return Optional.ofNullable(attestations.get(replica));
  }

  /**
   * Records that an attestation from the replica arrived after this bundle was certified, and
   * returns whether the replica had already sent one for this bundle.
   */
  boolean isRepeated(ReplicaId replica) {
    return !late.add(replica) || attestations.containsKey(replica);
  }

  /** Returns the attestations that differ from the locally built one, by replica. */
  Map<ReplicaId, Attestation> disagreeing() {
    Map<ReplicaId, Attestation> others = new TreeMap<>();
    attestations.forEach((replica, signed) -> {
      if (built != null && !built.attestation().equals(signed.attestation())) {
        others.put(replica, signed.attestation());
      }
    });
    return others;
  }

  void onAttested(ReplicaId replica, SignedAttestation signed) {
    Built local = built;
    if (local != null && local.attestation().equals(signed.attestation())) {
      local.onAttested(replica);
      // Share the local Attestation instead of keeping an equal decoded copy, because there may be
      // thousands of copies.
      attestations.put(replica, new SignedAttestation(local.attestation(), signed.signature()));
    } else {
      attestations.put(replica, signed);
    }
  }

  /**
   * Assembles a certificate if enough stake has attested exactly the locally built bundle
   * ([CERT-2]). Otherwise returns the certificate that the validators of a later epoch have formed
   * for the bundle, if there is one.
   */
  Optional<Certificate> assemble() {
    Built local = built;
    if (local == null || !local.signers().isEnough(local.agreeing())) {
      return Optional.ofNullable(renewed).flatMap(RenewedCertificate::certificate);
    }
    return Optional.of(
        local
            .signers()
            .certificate(
                local.attestation(),
                local.agreeing(),
                replica -> attestationFrom(replica).orElseThrow().signature()));
  }

  /**
   * Stores the certificate and returns the certified bundle. Can be called only once, because it
   * drops this object's reference to the bundle's entries to save memory.
   */
  CertifiedBundle take(Certificate valid) {
    certificate = valid;
    CertifiedBundle bundle =
        new CertifiedBundle(
            Objects.requireNonNull(built).header(), Objects.requireNonNull(body), valid);
    body = null;
    return bundle;
  }
}
