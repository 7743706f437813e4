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
 * Has bundles certified again by whom the Inbox believes, where those who did it before are
 * believed no more ([EPOCH-8]). On the stream's loop.
 */
final class Renewal {
  /** Whoever has not answered is asked again after this long. */
  private static final long PATIENCE_MILLIS = 1_000;

  /**
   * Bundles that are asked for at once; the first ones, for they are needed first. A liar can cause
   * a question to all for each ([G-4]).
   */
  private static final int OPEN_MAX = 32;

  /** Certificates that wait to be used; the first ones. */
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
   * A bundle's certificate by those who are believed now; until there is one, they are asked again
   * and again.
   *
   * @param believed the epoch by whose validators the Inbox verifies
   */
  Optional<Certificate> certificate(Epoch believed, long sequence) {
    Certificate known = made.get(sequence);
    if (known != null && known.attestation().epoch().equals(believed)) {
      return Optional.of(known);
    }
    sources
        .of(believed)
        .filter(table -> sources.isBelieved(believed))
        .ifPresent(table -> ask(table, sequence)); // or it is known soon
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

  /** Nobody needs certificates up to here any more. */
  void onExecuted(long sequence) {
    open.headMap(sequence, true).clear();
    made.headMap(sequence, true).clear();
  }

  /** A replica of the source answers; its signature is verified by a worker. */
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
