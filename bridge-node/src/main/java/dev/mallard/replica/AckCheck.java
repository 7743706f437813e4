package dev.mallard.replica;

import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.base.PeerFault;
import dev.mallard.certify.AckDigest;
import dev.mallard.certify.SignerCheck;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.ReplicaId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Verifies the signatures of acks, each once: a replica that repeats what it said before is known
 * by the authenticated channel ([ACK-1]). What they weigh is decided later, by the newest table:
 * the replica may be an epoch ahead of what is known here. Any thread.
 */
final class AckCheck {
  private final SignerCheck signers;
  private final AckDigest digests;
  private final Workers workers;
  private final PeerTransport peers;

  /** The newest of each replica; as many as validate, since only theirs are kept. */
  private final Map<ReplicaId, SignedAck> verified = new ConcurrentHashMap<>();

  AckCheck(SignerCheck signers, AckDigest digests, ReplicaPorts ports) {
    this.signers = signers;
    this.digests = digests;
    this.workers = ports.workers();
    this.peers = ports.peers();
  }

  /** Whether the ack was taken; then the verdict follows, perhaps at once. */
  boolean check(ReplicaId peer, SignedAck ack, Consumer<Boolean> verdict) {
    if (ack.equals(verified.get(peer))) {
      verdict.accept(true);
      return true;
    }
    return workers.offer(() -> verdict.accept(verify(peer, ack)), () -> verdict.accept(false));
  }

  private boolean verify(ReplicaId peer, SignedAck ack) {
    if (!peers.isHeard(peer)) {
      return false;
    }
    boolean valid =
        signers.isSignedBy(
            peer.key(), digests.of(ack.stream(), ack.epoch(), ack.cumulative()), ack.signature());
    if (valid) {
      verified.put(peer, ack);
    } else {
      peers.onFault(peer, PeerFault.BAD_SIGNATURE);
    }
    return valid;
  }
}
