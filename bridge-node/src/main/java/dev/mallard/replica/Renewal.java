package dev.mallard.replica;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.certify.AttestationDigest;
import dev.mallard.certify.RenewedCertificate;
import dev.mallard.certify.SignedAttestation;
import dev.mallard.certify.SignerCheck;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import dev.mallard.wire.PeerMessage;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Obtains new certificates from the validator set that the Inbox trusts, for bundles whose original
 * signers it no longer trusts ([EPOCH-8]). Confined to the stream's event loop.
 */
final class Renewal {
  /** The time after which a request is repeated to the replicas that have not responded. */
  private static final long PATIENCE_MILLIS = 1_000;

  /**
   * The maximum number of bundles with a pending request ([G-4]); a Byzantine peer can trigger a
   * request to all replicas for each. The lowest bundles are kept, because they are needed first.
   */
  private static final int OPEN_MAX = 32;

  /**
   * The maximum number of renewed certificates that wait to be used; those of the lowest bundles
   * are kept.
   */
  private static final int MADE_MAX = 1_024;

  private final StreamId stream;
  private final StakeTables sources;
  private final AttestationDigest digests;
  private final SignerCheck signers;
  private final PeerTransport peers;
  private final Workers workers;
  private final StreamLoop loop;

  private final NavigableMap<Long, Asked> open = new TreeMap<>();

  private final NavigableMap<Long, Certificate> made = new TreeMap<>();

  private static final class Asked {
    private final RenewedCertificate renewed;
    private long againAtMillis;

    Asked(RenewedCertificate renewed, long nowMillis) {
      this.renewed = renewed;
      this.againAtMillis = nowMillis;
    }
  }

  Renewal(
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
   * and requests the missing attestations, at most once per timeout.
   *
   * @param believed the epoch of the validator set that the Inbox trusts
   */
  Optional<Certificate> certificate(Epoch believed, long sequence) {
    Certificate known = made.get(sequence);
    if (known != null && known.attestation().epoch().equals(believed)) {
      return Optional.of(known);
    }
    // A set that is not known yet will be known soon.
    sources
        .of(believed)
        .filter(table -> sources.isBelieved(believed))
        .ifPresent(table -> ask(table, sequence));
    return Optional.empty();
  }

  private void ask(StakeTable believed, long sequence) {
    long now = loop.nowMillis();
    Asked one = open.get(sequence);
    if (one == null || !one.renewed.epoch().equals(believed.epoch())) {
      one = new Asked(new RenewedCertificate(stream, believed, sequence), now);
      open.put(sequence, one);
      if (open.size() > OPEN_MAX && open.pollLastEntry().getKey() == sequence) {
        return;
      }
    }
    if (now >= one.againAtMillis) {
      one.againAtMillis = now + PATIENCE_MILLIS;
      PeerMessage question = new PeerMessage.RenewMessage(stream, believed.epoch(), sequence);
      one.renewed.missing().forEach(replica -> peers.send(replica, question));
    }
  }

  /** Drops the requests and certificates of the executed bundles up to {@code sequence}. */
  void onExecuted(long sequence) {
    open.headMap(sequence, true).clear();
    made.headMap(sequence, true).clear();
  }

  /** Handles a source replica's re-signed attestation. A worker verifies its signature. */
  void onAttestation(ReplicaId replica, SignedAttestation signed) {
    Asked one = open.get(signed.attestation().sequence());
    if (one != null && one.renewed.isWanted(replica, signed.attestation())) {
      workers.offer(() -> {
        boolean isItsOwn =
            signers.isSignedBy(replica.key(), digests.of(signed.attestation()), signed.signature());
        if (isItsOwn) {
          loop.post(() -> onSigned(replica, signed));
        } else {
          peers.onFault(replica, PeerFault.BAD_SIGNATURE);
        }
      });
    }
  }

  private void onSigned(ReplicaId replica, SignedAttestation signed) {
    Asked one = open.get(signed.attestation().sequence());
    if (one != null && one.renewed.isWanted(replica, signed.attestation())) {
      one.renewed.onSigned(replica, signed);
      one.renewed.certificate().ifPresent(this::onMade);
    }
  }

  private void onMade(Certificate certificate) {
    long sequence = certificate.attestation().sequence();
    open.remove(sequence);
    made.put(sequence, certificate);
    if (made.size() > MADE_MAX) {
      made.pollLastEntry();
    }
  }
}
