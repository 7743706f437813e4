package dev.mallard.picsou.internal.replica.source;

import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.limit.LogThrottle;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Re-signs, at the destination's request, bundles that an expired validator set had certified
 * ([EPOCH-8]). This is safe because a statement of what the chain sent stays true in every later
 * epoch. Runs on workers.
 */
final class RenewalServer {
  private static final Logger LOG = LoggerFactory.getLogger(RenewalServer.class);

  /**
   * The size of the signature cache, which is cleared when full. Caching saves work because all
   * destination replicas request the same bundles.
   */
  private static final int CACHE_SIZE_MAX = 256;

  private final StreamId stream;
  private final AttestationDigest digests;
  private final ReplicaPorts ports;
  private final Map<Attestation, SignedAttestation> signed = new ConcurrentHashMap<>();
  private final LogThrottle<StreamId> readErrorLog = new LogThrottle<>();

  RenewalServer(StreamId stream, AttestationDigest digests, ReplicaPorts ports) {
    this.stream = stream;
    this.digests = digests;
    this.ports = ports;
  }

  /**
   * Signs a stored bundle's attestation for the requested epoch, and sends it to the requesting
   * peer. Does nothing if the attestation is not stored or the epoch precedes the bundle's own. The
   * epoch may be later than any that the stream has announced so far.
   */
  void serve(Effect.AttestAgain request, long nowMillis) {
    try {
      ports
          .journal()
          .readAttested(stream, request.sequence())
          .filter(attestation -> request.epoch().compareTo(attestation.epoch()) >= 0)
          .ifPresent(reported -> respond(request.peer(), reported.withEpoch(request.epoch())));
    } catch (StoreException e) {
      if (readErrorLog.recordEvent(stream, nowMillis) > 0) {
        LOG.error(
            "stream {}: cannot re-sign bundle {} because the store cannot be read. Check the disk:"
                + " {}",
            stream,
            request.sequence(),
            e.getMessage());
      }
    }
  }

  private void respond(ReplicaId peer, Attestation attestation) {
    SignedAttestation cached = signed.get(attestation);
    if (cached != null) {
      ports.peers().send(peer, new PeerMessage.AttestationMessage(cached));
      return;
    }
    ports
        .signing()
        .offer(() -> {
          SignedAttestation fresh =
              new SignedAttestation(attestation, ports.key().sign(digests.text(attestation)));
          if (signed.size() >= CACHE_SIZE_MAX) {
            signed.clear();
          }
          signed.put(attestation, fresh);
          ports.peers().send(peer, new PeerMessage.AttestationMessage(fresh));
        });
  }
}
