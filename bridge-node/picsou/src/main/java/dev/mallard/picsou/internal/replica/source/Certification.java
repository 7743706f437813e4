package dev.mallard.picsou.internal.replica.source;

import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.CertificateCheck;
import dev.mallard.picsou.internal.certify.Certifier;
import dev.mallard.picsou.internal.certify.CertifyEffect;
import dev.mallard.picsou.internal.certify.CertifyInput;
import dev.mallard.picsou.internal.certify.EquivocationEvidence;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.limit.LogThrottle;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.replica.stream.StreamJournal;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the {@link Certifier} of one stream: signs attestations, verifies and gossips signatures,
 * and stores evidence of equivocation. Runs on the stream's event loop; peer messages may arrive on
 * any thread.
 */
public final class Certification {
  private static final Logger LOG = LoggerFactory.getLogger(Certification.class);

  private final StreamId stream;
  private final Certifier certifier;
  private final BridgeSigner key;
  private final AttestationDigest digests;
  private final SignerCheck signers;
  private final CertificateCheck certificates;
  private final PeerTransport peers;
  private final StreamJournal evidence;
  private final Workers workers;
  private final Workers signing;

  private final LogThrottle<ReplicaId> disagreements = new LogThrottle<>();

  private final StreamLoop loop;
  private final CertifiedSink certified;
  private volatile long quacked;

  /** Receives certified bundles in sequence order. */
  interface CertifiedSink {
    /**
     * Handles the next certified bundle.
     *
     * @param isNew whether the certificate still has to be persisted
     */
    void onCertified(CertifiedBundle bundle, boolean isNew);
  }

  /**
   * Creates the component that certifies the outgoing stream's bundles. It starts after bundle
   * {@code durablyQuacked}, the quack frontier stored on disk.
   */
  Certification(
      ReplicaValues values,
      ReplicaPorts ports,
      StateMachines machines,
      StreamLoop loop,
      long durablyQuacked,
      SignerCheck signers,
      CertifiedSink certified) {
    this.stream = values.outgoing();
    this.key = ports.key();
    this.peers = ports.peers();
    this.workers = ports.workers();
    this.signing = ports.signing();
    this.digests = machines.outgoingDigest(values);
    this.certifier = machines.certifier(values, durablyQuacked, machines.routing(values, peers));
    this.certificates = new CertificateCheck(machines.localVerifier(values, ports.scheme()));
    this.evidence = new StreamJournal(ports.journal(), loop);
    this.signers = signers;
    this.loop = loop;
    this.certified = certified;
  }

  // --- Called from any thread ---

  public boolean onAttestation(ReplicaId replica, SignedAttestation signed, Runnable done) {
    CertifyInput input = new CertifyInput.AttestationArrived(replica, signed);
    return verifyAsync(
        replica,
        () -> isSignedBy(replica, signed) ? Optional.of(input) : Optional.empty(),
        PeerFault.BAD_SIGNATURE,
        done);
  }

  public boolean onCertificate(ReplicaId replica, Certificate certificate, Runnable done) {
    return certificates.hasTrustedSigners(certificate.attestation())
        && verifyAsync(
            replica,
            () ->
                certificates
                    .valid(certificate)
                    .map(valid -> new CertifyInput.CertificateArrived(replica, valid)),
            PeerFault.BAD_CERTIFICATE,
            done);
  }

  /**
   * Verifies evidence of equivocation that a peer relays. If a signature in it is invalid, the
   * relaying peer is reported for misbehaviour ([CERT-5]).
   */
  public boolean onConflict(
      ReplicaId replica, PeerMessage.ConflictMessage conflict, Runnable done) {
    ReplicaId signer = new ReplicaId(replica.rsm(), conflict.signer());
    CertifyInput input = new CertifyInput.ConflictArrived(signer, conflict.statements());
    return verifyAsync(
        replica,
        () ->
            conflict.statements().stream().allMatch(signed -> isSignedBy(signer, signed))
                ? Optional.of(input)
                : Optional.empty(),
        PeerFault.BAD_SIGNATURE,
        done);
  }

  private boolean isSignedBy(ReplicaId signer, SignedAttestation signed) {
    return signers.isSignedBy(signer.key(), digests.of(signed.attestation()), signed.signature());
  }

  /**
   * Verifies a peer's message on a worker, and passes it to the loop if it is valid. Peers repeat
   * these messages, so they may be dropped under backpressure.
   *
   * @return whether a worker accepted the task; if so, {@code done} runs whatever the outcome
   */
  private boolean verifyAsync(
      ReplicaId peer, Supplier<Optional<CertifyInput>> verified, PeerFault fault, Runnable done) {
    return workers.offer(
        () -> {
          boolean isAccepted = peers.acceptsMessagesFrom(peer);
          Optional<CertifyInput> input = isAccepted ? verified.get() : Optional.empty();
          if (isAccepted && input.isEmpty()) {
            peers.onFault(peer, fault);
          }
          if (input.isEmpty() || !loop.offer(() -> step(input.get()), done)) {
            done.run();
          }
        },
        done);
  }

  // --- Called on the event loop ---

  void onBuilt(List<BuiltBundle> bundles) {
    for (BuiltBundle bundle : bundles) {
      step(new CertifyInput.BundleDurable(bundle.header(), bundle.body(), Optional.empty()));
    }
  }

  void onRecovered(RecoveredSource.Outbound bundle) {
    step(new CertifyInput.BundleDurable(bundle.header(), bundle.body(), bundle.certificate()));
  }

  void onPeerConnected(ReplicaId replica) {
    step(new CertifyInput.PeerConnected(replica));
  }

  void onAdmitted(long sequence) {
    step(new CertifyInput.Admitted(sequence));
  }

  void onQuacked(long sequence) {
    quacked = sequence;
    step(new CertifyInput.Quacked(sequence));
  }

  void onTick() {
    step(new CertifyInput.Tick());
  }

  /** Returns whether every built bundle is certified. */
  boolean isIdle() {
    return certifier.uncertified() == 0;
  }

  /**
   * Returns the replicas that the oldest uncertified bundle is waiting for: the collectors asked so
   * far or, once attestations go to all peers, the validators that have not attested it. Empty if
   * all bundles are certified.
   */
  List<ReplicaId> missing() {
    return certifier.missingForOldest();
  }

  /** Returns the number of bundles for which the certifier holds state. */
  int trackedBundles() {
    return certifier.trackedBundles();
  }

  private void step(CertifyInput input) {
    certifier.step(loop.nowMillis(), input, this::execute);
  }

  private void execute(CertifyEffect effect) {
    switch (effect) {
      case CertifyEffect.Sign sign -> sign(sign.attestation());
      case CertifyEffect.SendAttestation send ->
          peers.send(send.replica(), new PeerMessage.AttestationMessage(send.signed()));
      case CertifyEffect.SendCertificate send ->
          peers.send(send.replica(), new PeerMessage.CertificateMessage(send.certificate()));
      case CertifyEffect.SendConflict send ->
          peers.send(
              send.replica(),
              new PeerMessage.ConflictMessage(send.signer().key(), send.statements()));
      case CertifyEffect.BundleCertified result -> {
        certificates.remember(result.bundle().proof());
        certified.onCertified(result.bundle(), result.isNew());
      }
      case CertifyEffect.EquivocationFound found -> recordEvidence(found.evidence());
      case CertifyEffect.Disagreement disagreement -> {
        long times = disagreements.recordEvent(disagreement.replica(), loop.nowMillis());
        if (times > 0) {
          LOG.warn(
              "stream {}: peer {} attested a version of bundle {} that differs from this node's;"
                  + " its attestation is ignored. If more peers do so, compare the chain nodes;"
                  + " count={}",
              stream,
              peers.name(disagreement.replica()),
              disagreement.own().sequence(),
              times);
        }
      }
    }
  }

  /**
   * Signs an attestation, and retries until the signer is reachable; the signer backs off between
   * failed calls. Gives up once the bundle is quacked, so signing tasks remain only for unquacked
   * bundles, whose number is limited.
   */
  private void sign(Attestation attestation) {
    signing.post(
        () -> {
          if (attestation.sequence() <= quacked) {
            return;
          }
          try {
            SignedAttestation signed =
                new SignedAttestation(attestation, key.sign(digests.text(attestation)));
            loop.post(() -> step(new CertifyInput.Signed(signed)));
          } catch (SignerUnavailableException unavailable) {
            sign(attestation);
          }
        },
        () -> loop.halt(new IllegalStateException("internal error while signing, see the log")));
  }

  private void recordEvidence(EquivocationEvidence found) {
    ReplicaId signer = found.replica();
    peers.onFault(signer, PeerFault.EQUIVOCATION);
    LOG.error(
        "stream {}: peer {} equivocated: it signed two conflicting attestations for bundle {}; the"
            + " evidence is stored",
        stream,
        peers.name(signer),
        found.one().attestation().sequence());
    evidence.commit(
        List.of(new StoreWrite.Evidence(stream, found.replica(), found.one(), found.other())),
        () -> {});
  }
}
