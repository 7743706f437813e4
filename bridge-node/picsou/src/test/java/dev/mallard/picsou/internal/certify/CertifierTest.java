package dev.mallard.picsou.internal.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the certifier of replica 0 in a set of four equal validators, where three signatures form a
 * certificate.
 */
class CertifierTest {
  private static final int WINDOW = 10;

  private final Validators validators = Validators.ofSource(Blocks.STREAM, 25, 25, 25, 25);
  private final List<BuiltBundle> bundles = Blocks.bundles(20);
  private final Certifier certifier =
      new Certifier(validators.tables(), peer(0), WINDOW, 0, Routing.ALL_TO_ALL);
  private long now;

  @Test
  @Tag("CERT-1")
  void signsOnlyTheBuiltBundleAndOnlyOnceItIsDurable() {
    assertEquals(List.of(), attested(1, 1));
    assertEquals(List.of(), attested(2, 1));
    assertEquals(List.of(), attested(3, 1));
    assertEquals(new CertifyEffect.Sign(statement(1)), built(1).getFirst());
  }

  @Test
  @Tag("CERT-1")
  void theSignedAttestationGoesToEveryLocalPeer() {
    built(1);
    SignedAttestation own = validators.attest(0, bundle(1));
    assertEquals(
        List.of(
            new CertifyEffect.SendAttestation(peer(1), own),
            new CertifyEffect.SendAttestation(peer(2), own),
            new CertifyEffect.SendAttestation(peer(3), own)),
        step(new CertifyInput.Signed(own)));
  }

  @Test
  @Tag("CERT-1")
  void afterARestartTheSameStatementsAreSigned() {
    List<CertifyEffect> before = built(1);
    List<CertifyEffect> after = new ArrayList<>();
    new Certifier(validators.tables(), peer(0), WINDOW, 0, Routing.ALL_TO_ALL)
        .step(
            0,
            new CertifyInput.BundleDurable(bundle(1).header(), bundle(1).body(), Optional.empty()),
            after::add);
    assertEquals(before, after);
  }

  /**
   * One poll of the chain can yield more bundles than the certifier buffers peers' attestations
   * for. That limit must not apply to the replica's own attestations.
   */
  @Test
  @Tag("CERT-1")
  void theOwnAttestationIsKeptHoweverFarAheadTheBundleWasBuilt() {
    int built = WINDOW + 2;
    for (int k = 1; k <= built; k++) {
      built(k);
      step(new CertifyInput.Signed(validators.attest(0, bundle(k))));
    }
    for (int k = 1; k <= built; k++) {
      attested(1, k);
      assertEquals(List.of((long) k), certified(attested(2, k)));
    }
  }

  @Test
  @Tag("CERT-2")
  void aCertificateNeedsAllButUStake() {
    built(1);
    step(new CertifyInput.Signed(validators.attest(0, bundle(1))));
    assertEquals(List.of(), certified(attested(1, 1)));
    assertEquals(List.of(1L), certified(attested(2, 1)));
  }

  @Test
  @Tag("CERT-2")
  void attestationsThatCameBeforeTheBundleCount() {
    attested(1, 1);
    attested(2, 1);
    attested(3, 1);
    assertEquals(List.of(1L), certified(built(1)));
  }

  @Test
  @Tag("CERT-2")
  void bundlesAreEmittedInOrderWithoutGaps() {
    built(1);
    built(2);
    assertEquals(List.of(), certify(2));
    assertEquals(List.of(1L, 2L), certify(1));
    assertEquals(2, certifier.certified());
  }

  @Test
  @Tag("CERT-2")
  void noReplicaIsCountedTwice() {
    built(1);
    attested(1, 1);
    attested(1, 1);
    assertEquals(List.of(), certified(attested(1, 1)));
    assertEquals(List.of(peer(0), peer(2), peer(3)), certifier.missingForOldest());
  }

  @Test
  @Tag("CERT-2")
  void theHeaviestSignersAreChosenAndNoMoreThanNeeded() {
    Validators uneven = Validators.ofSource(Blocks.STREAM, 10, 20, 30, 40);
    Certifier unevenCertifier =
        new Certifier(uneven.tables(), uneven.replica(0), WINDOW, 0, Routing.ALL_TO_ALL);
    List<CertifyEffect> effects = new ArrayList<>();
    for (int replica : new int[] {0, 1, 2, 3}) {
      unevenCertifier.step(
          0,
          new CertifyInput.AttestationArrived(
              uneven.replica(replica), uneven.attest(replica, bundle(1))),
          effects::add);
    }
    unevenCertifier.step(0, durable(1), effects::add);
    Certificate certificate = certifiedEffects(effects).getFirst().bundle().proof();
    assertEquals("{2, 3}", certificate.signers().toString());
    assertEquals(
        List.of(uneven.attest(2, bundle(1)).signature(), uneven.attest(3, bundle(1)).signature()),
        certificate.signatures());
  }

  @Test
  @Tag("CERT-2")
  void differingAttestationIsReportedAndNotCounted() {
    built(1);
    attested(1, 1);
    attested(2, 1);
    Attestation other = forged(1);
    assertEquals(
        List.of(new CertifyEffect.Disagreement(peer(3), statement(1), other)),
        step(new CertifyInput.AttestationArrived(peer(3), validators.attest(3, other))));
    assertEquals(0, certifier.certified());
  }

  /**
   * A former validator's matching attestation must not be reported as a disagreement merely because
   * it carries no stake.
   */
  @Test
  @Tag("EPOCH-4")
  void matchingAttestationOfFormerValidatorIsNoDisagreement() {
    ReplicaId former = new ReplicaId(peer(0).rsm(), BridgeAddress.fromHex("0x" + "f".repeat(40)));
    SignedAttestation same = validators.attest(3, bundle(1));
    step(new CertifyInput.AttestationArrived(former, same));
    assertEquals(List.of(new CertifyEffect.Sign(statement(1))), built(1));
  }

  @Test
  @Tag("CERT-2")
  void differingAttestationReceivedBeforeBuildIsReported() {
    Attestation other = forged(1);
    step(new CertifyInput.AttestationArrived(peer(3), validators.attest(3, other)));
    assertTrue(built(1).contains(new CertifyEffect.Disagreement(peer(3), statement(1), other)));
  }

  @Test
  @Tag("CERT-3")
  void equivocationIsReportedOnce() {
    SignedAttestation first = validators.attest(2, bundle(1));
    SignedAttestation second = validators.attest(2, forged(1));
    step(new CertifyInput.AttestationArrived(peer(2), first));
    List<CertifyEffect> found = step(new CertifyInput.AttestationArrived(peer(2), second));
    assertEquals(
        List.of(
            new CertifyEffect.EquivocationFound(new EquivocationEvidence(peer(2), first, second))),
        found);
    assertEquals(List.of(), step(new CertifyInput.AttestationArrived(peer(2), second)));
  }

  /**
   * A replica attests one entry count under sequence numbers 1 and 2. The test checks detection
   * both before and after the certifier has built bundle 1.
   */
  @Test
  @Tag("CERT-3")
  void oneCountUnderTwoSequenceNumbersIsEquivocation() {
    SignedAttestation honest = validators.attest(2, bundle(1));
    SignedAttestation renumbered = validators.attest(2, renumbered(statement(1), 2));
    step(new CertifyInput.AttestationArrived(peer(2), honest));
    assertEquals(
        List.of(
            new CertifyEffect.EquivocationFound(
                new EquivocationEvidence(peer(2), honest, renumbered))),
        step(new CertifyInput.AttestationArrived(peer(2), renumbered)));
    assertEquals(List.of(), step(new CertifyInput.AttestationArrived(peer(2), renumbered)));

    built(1);
    certify(1);
    SignedAttestation early = validators.attest(3, renumbered(statement(1), 2));
    SignedAttestation late = validators.attest(3, bundle(1));
    List<CertifyEffect> found = new ArrayList<>();
    found.addAll(step(new CertifyInput.AttestationArrived(peer(3), early)));
    found.addAll(step(new CertifyInput.AttestationArrived(peer(3), late)));
    assertEquals(
        1, found.stream().filter(e -> e instanceof CertifyEffect.EquivocationFound).count());
  }

  /**
   * Renumbering a bundle is not slashable, so if only a replica's first equivocation were reported,
   * it could renumber a bundle first to hide a later, slashable one.
   */
  @Test
  @Tag("CERT-3")
  @Tag("EPOCH-7")
  void harmlessEquivocationDoesNotHideSlashableOne() {
    SignedAttestation honest = validators.attest(2, bundle(1));
    SignedAttestation slashable = validators.attest(2, forged(1));
    step(new CertifyInput.AttestationArrived(peer(2), honest));
    step(
        new CertifyInput.AttestationArrived(
            peer(2), validators.attest(2, renumbered(statement(1), 2))));
    assertEquals(
        List.of(
            new CertifyEffect.EquivocationFound(
                new EquivocationEvidence(peer(2), honest, slashable))),
        step(new CertifyInput.AttestationArrived(peer(2), slashable)));
    assertEquals(List.of(), step(new CertifyInput.AttestationArrived(peer(2), slashable)));
  }

  private static Attestation renumbered(Attestation attestation, long sequence) {
    return new Attestation(
        attestation.stream(),
        attestation.epoch(),
        sequence,
        attestation.count(),
        attestation.acc(),
        attestation.header());
  }

  /**
   * A correct peer may attest bundles before this replica has built them. Its attestations then
   * match no local bundle, but are not evidence of equivocation.
   */
  @Test
  @Tag("CERT-3")
  void replicaThatIsAheadIsNotReportedForEquivocation() {
    List<CertifyEffect> effects = new ArrayList<>();
    for (int k = 1; k <= WINDOW; k++) {
      effects.addAll(attested(1, k));
    }
    for (int k = 1; k <= WINDOW; k++) {
      effects.addAll(built(k));
      effects.addAll(attested(1, k));
    }
    assertTrue(effects.stream().noneMatch(e -> e instanceof CertifyEffect.EquivocationFound));
  }

  @Test
  @Tag("CERT-3")
  void evidenceIsFoundAfterCertificationToo() {
    built(1);
    certify(1);
    SignedAttestation second = validators.attest(2, forged(1));
    assertEquals(
        List.of(
            new CertifyEffect.EquivocationFound(
                new EquivocationEvidence(peer(2), validators.attest(2, bundle(1)), second))),
        step(new CertifyInput.AttestationArrived(peer(2), second)));
  }

  @Test
  @Tag("CERT-2")
  void onlyAPeerThatRepeatsItselfIsSentTheCertificate() {
    built(1);
    attested(1, 1);
    attested(2, 1);
    certified(step(new CertifyInput.Signed(validators.attest(0, bundle(1)))));
    assertEquals(List.of(), attested(3, 1));
    List<CertifyEffect> reply = attested(3, 1);
    assertEquals(1, reply.size());
    assertEquals(peer(3), ((CertifyEffect.SendCertificate) reply.getFirst()).replica());
    assertEquals(1, attested(1, 1).size());
  }

  @Test
  @Tag("CERT-2")
  void aPeersCertificateWaitsForTheOwnBundle() {
    assertEquals(
        List.of(),
        step(
            new CertifyInput.CertificateArrived(
                peer(1), validators.certificate(bundle(1), 1, 2, 3))));
    assertEquals(List.of(1L), certified(built(1)));
  }

  @Test
  @Tag("CERT-2")
  void certificateForDifferentBundleIsReportedAndNotAdopted() {
    BuiltBundle other = Blocks.bundleOf(2);
    step(new CertifyInput.CertificateArrived(peer(1), validators.certificate(other, 1, 2, 3)));
    List<CertifyEffect> effects = built(1);
    assertEquals(List.of(), certified(effects));
    assertEquals(3, effects.stream().filter(CertifyEffect.Disagreement.class::isInstance).count());
    assertTrue(effects.contains(new CertifyEffect.Sign(statement(1))));
    assertEquals(List.of(1L), certify(1));
  }

  @Test
  @Tag("CERT-1")
  void connectingPeerReceivesAttestationsOfUncertifiedBundles() {
    built(1);
    built(2);
    step(new CertifyInput.Signed(validators.attest(0, bundle(1))));
    step(new CertifyInput.Signed(validators.attest(0, bundle(2))));
    attested(1, 1);
    attested(2, 1);
    assertEquals(
        List.of(new CertifyEffect.SendAttestation(peer(3), validators.attest(0, bundle(2)))),
        step(new CertifyInput.PeerConnected(peer(3))));
  }

  @Test
  @Tag("CERT-1")
  void uncertifiedAttestationsAreResentWithBackoff() {
    built(1);
    step(new CertifyInput.Signed(validators.attest(0, bundle(1))));
    List<Long> resendTimes = new ArrayList<>();
    for (now = 1; now <= 60_000; now++) {
      if (!step(new CertifyInput.Tick()).isEmpty()) {
        resendTimes.add(now);
      }
    }
    assertTrue(resendTimes.size() >= 8 && resendTimes.size() <= 14, resendTimes.toString());
    long gap = resendTimes.getLast() - resendTimes.get(resendTimes.size() - 2);
    assertTrue(gap >= 8_000, "last gap " + gap);
  }

  @Test
  @Tag("GC-1")
  void quackedBundlesNeedNoCertificate() {
    built(1);
    built(2);
    step(new CertifyInput.Quacked(2));
    assertEquals(2, certifier.certified());
    assertEquals(0, certifier.uncertified());
    step(new CertifyInput.Quacked(4));
    assertEquals(List.of(), built(3));
    assertEquals(List.of(), built(4));
    built(5);
    assertEquals(List.of(5L), certify(5));
  }

  @Test
  @Tag("G-4")
  void attestationsFarAheadAreNotKept() {
    for (int replica = 1; replica <= 3; replica++) {
      attested(replica, WINDOW + 1);
    }
    for (int i = 1; i <= WINDOW; i++) {
      built(i);
      certify(i);
    }
    assertEquals(List.of(), certified(built(WINDOW + 1)));
  }

  @Test
  @Tag("CATCH-1")
  void certificatesFromDiskAreNotWrittenAgain() {
    Certificate certificate = validators.certificate(bundle(1), 1, 2, 3);
    List<CertifyEffect> effects =
        step(
            new CertifyInput.BundleDurable(
                bundle(1).header(), bundle(1).body(), Optional.of(certificate)));
    assertEquals(1, effects.size());
    CertifyEffect.BundleCertified restored = (CertifyEffect.BundleCertified) effects.getFirst();
    assertEquals(false, restored.isNew());
    assertEquals(certificate, restored.bundle().proof());
  }

  /** Simulates that too many validators of the bundle's epoch have lost their keys. */
  @Test
  @Tag("EPOCH-8")
  void currentValidatorsCertifyBundleLeftByFormerSet() {
    Epoch current = Epoch.FIRST.next();
    EpochTables tables = new EpochTables(validators.table());
    tables.add(new EpochStart(validators.inEpoch(current), 2));
    Certifier late = new Certifier(tables, peer(0), WINDOW, 0, Routing.ALL_TO_ALL);
    List<CertifyEffect> effects = new ArrayList<>();
    late.step(0, durable(1), effects::add);

    Attestation repeated = statement(1).withEpoch(current);
    for (long t = 0; !effects.contains(new CertifyEffect.Sign(repeated)); t += 1_000) {
      assertTrue(t < 60_000, "re-signing must start within a minute");
      late.step(t, new CertifyInput.Tick(), effects::add);
    }
    late.step(60_000, new CertifyInput.Signed(validators.attest(0, repeated)), effects::add);
    for (int i = 1; i <= 2; i++) {
      assertEquals(0, late.certified());
      SignedAttestation signed = validators.attest(i, repeated);
      late.step(60_000, new CertifyInput.AttestationArrived(peer(i), signed), effects::add);
    }
    assertEquals(1, late.certified());
    assertEquals(repeated, certifiedEffects(effects).getFirst().bundle().proof().attestation());
  }

  @Test
  @Tag("FLOW-2")
  void noAttestationIsHeldBackBeyondItsEpoch() {
    EpochTables tables = new EpochTables(validators.table());
    Certifier full = new Certifier(tables, peer(0), WINDOW, 0, Routing.ALL_TO_ALL);
    List<CertifyEffect> effects = new ArrayList<>();
    full.step(0, new CertifyInput.Admitted(0), effects::add);
    full.step(0, durable(1), effects::add);
    assertEquals(List.of(), effects);
    tables.add(new EpochStart(validators.inEpoch(Epoch.FIRST.next()), 2));
    full.step(100, new CertifyInput.Tick(), effects::add);
    assertEquals(List.of(new CertifyEffect.Sign(statement(1))), effects);
  }

  // --- helpers ---

  private ReplicaId peer(int index) {
    return validators.replica(index);
  }

  private BuiltBundle bundle(int sequence) {
    return bundles.get(sequence - 1);
  }

  private Attestation statement(int sequence) {
    return Attestations.of(bundle(sequence).header());
  }

  private Attestation forged(int sequence) {
    Attestation a = statement(sequence);
    return new Attestation(a.stream(), a.epoch(), a.sequence(), a.count(), Hash32.ZERO, a.header());
  }

  private CertifyInput durable(int sequence) {
    return new CertifyInput.BundleDurable(
        bundle(sequence).header(), bundle(sequence).body(), Optional.empty());
  }

  private List<CertifyEffect> built(int sequence) {
    return step(durable(sequence));
  }

  private List<CertifyEffect> attested(int replica, int sequence) {
    return step(
        new CertifyInput.AttestationArrived(
            peer(replica), validators.attest(replica, bundle(sequence))));
  }

  /**
   * Passes the certifier the bundle's attestations by replicas 1, 2 and 3, and returns the sequence
   * numbers of the bundles that become certified.
   */
  private List<Long> certify(int sequence) {
    List<Long> sequences = new ArrayList<>();
    for (int replica = 1; replica <= 3; replica++) {
      sequences.addAll(certified(attested(replica, sequence)));
    }
    return sequences;
  }

  private List<CertifyEffect> step(CertifyInput input) {
    List<CertifyEffect> effects = new ArrayList<>();
    certifier.step(now, input, effects::add);
    return effects;
  }

  private static List<CertifyEffect.BundleCertified> certifiedEffects(List<CertifyEffect> effects) {
    return effects.stream()
        .filter(CertifyEffect.BundleCertified.class::isInstance)
        .map(CertifyEffect.BundleCertified.class::cast)
        .toList();
  }

  private static List<Long> certified(List<CertifyEffect> effects) {
    return certifiedEffects(effects).stream().map(effect -> effect.bundle().sequence()).toList();
  }
}
