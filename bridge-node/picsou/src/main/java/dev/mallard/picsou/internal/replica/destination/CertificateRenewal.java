package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.RenewedCertificate;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Obtains new certificates from the validator set that the Inbox trusts, for bundles whose original
 * signers it no longer trusts ([EPOCH-8]). Confined to the stream's event loop.
 */
final class CertificateRenewal {
  /** The time after which a request is repeated to the replicas that have not responded. */
  private static final long TIMEOUT_MILLIS = 1_000;

  /**
   * The maximum number of bundles for which new attestations are requested at one time ([G-4]). The
   * limit is needed because a Byzantine peer can trigger a request to all source replicas with each
   * bundle that it sends. The lowest-numbered bundles are kept, because they are needed first.
   */
  private static final int PENDING_MAX = 32;

  /**
   * The maximum number of renewed certificates that wait to be used; those of the lowest-numbered
   * bundles are kept.
   */
  private static final int CERTIFICATES_MAX = 1_024;

  private final StreamId stream;
  private final StakeTables sources;
  private final AttestationDigest digests;
  private final SignerCheck signers;
  private final PeerTransport peers;
  private final Workers workers;
  private final StreamLoop loop;

  private final NavigableMap<Long, Request> pending = new TreeMap<>();

  private final NavigableMap<Long, Certificate> certificates = new TreeMap<>();

  private static final class Request {
    private final RenewedCertificate renewed;
    private long retryAtMillis;

    Request(RenewedCertificate renewed, long nowMillis) {
      this.renewed = renewed;
      this.retryAtMillis = nowMillis;
    }
  }

  CertificateRenewal(
      StreamId stream,
      StakeTables sources,
      AttestationDigest digests,
      SignerCheck signers,
      PeerTransport peers,
      Workers workers,
      StreamLoop loop) {
    this.stream = stream;
    this.sources = sources;
    this.digests = digests;
    this.signers = signers;
    this.peers = peers;
    this.workers = workers;
    this.loop = loop;
  }

  /**
   * Returns a bundle's certificate by the trusted validator set. Until there is one, returns empty
   * and requests the missing attestations, at most once per {@link #TIMEOUT_MILLIS}.
   *
   * @param trusted the epoch of the validator set that the Inbox trusts
   */
  Optional<Certificate> certificate(Epoch trusted, long sequence) {
    Certificate known = certificates.get(sequence);
    if (known != null && known.attestation().epoch().equals(trusted)) {
      return Optional.of(known);
    }
    // Nothing is requested if that epoch's validator set is expired or not yet known to this node.
    // The caller tries again later.
    sources
        .of(trusted)
        .filter(table -> sources.isBelieved(trusted))
        .ifPresent(table -> requestAttestations(table, sequence));
    return Optional.empty();
  }

  private void requestAttestations(StakeTable trusted, long sequence) {
    long now = loop.nowMillis();
    Request request = pending.get(sequence);
    if (request == null || !request.renewed.epoch().equals(trusted.epoch())) {
      request = new Request(new RenewedCertificate(stream, trusted, sequence), now);
      pending.put(sequence, request);
      if (pending.size() > PENDING_MAX && pending.pollLastEntry().getKey() == sequence) {
        return;
      }
    }
    if (now >= request.retryAtMillis) {
      request.retryAtMillis = now + TIMEOUT_MILLIS;
      PeerMessage message = new PeerMessage.RenewMessage(stream, trusted.epoch(), sequence);
      request.renewed.missing().forEach(replica -> peers.send(replica, message));
    }
  }

  /** Drops the requests and certificates of the bundles up to {@code sequence}. */
  void dropUpTo(long sequence) {
    pending.headMap(sequence, true).clear();
    certificates.headMap(sequence, true).clear();
  }

  /** Handles a source replica's re-signed attestation. A worker verifies its signature. */
  void onAttestation(ReplicaId replica, SignedAttestation signed) {
    Request request = pending.get(signed.attestation().sequence());
    if (request != null && request.renewed.isWanted(replica, signed.attestation())) {
      workers.offer(() -> {
        boolean isValid =
            signers.isSignedBy(replica.key(), digests.of(signed.attestation()), signed.signature());
        if (isValid) {
          loop.post(() -> onSigned(replica, signed));
        } else {
          peers.onFault(replica, PeerFault.BAD_SIGNATURE);
        }
      });
    }
  }

  private void onSigned(ReplicaId replica, SignedAttestation signed) {
    Request request = pending.get(signed.attestation().sequence());
    if (request != null && request.renewed.isWanted(replica, signed.attestation())) {
      request.renewed.onSigned(replica, signed);
      request.renewed.certificate().ifPresent(this::onRenewed);
    }
  }

  private void onRenewed(Certificate certificate) {
    long sequence = certificate.attestation().sequence();
    pending.remove(sequence);
    certificates.put(sequence, certificate);
    if (certificates.size() > CERTIFICATES_MAX) {
      certificates.pollLastEntry();
    }
  }
}
