package dev.mallard.picsou.internal.replica.source;

import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.stake.ReplicaId;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Verifies the signatures of acks ([ACK-1]). An ack that is identical to its sender's last verified
 * ack is accepted without another check. This class does not check the sender's stake, because the
 * sender may be an epoch ahead of this node; acks are weighted later, by the newest validator set.
 * Thread-safe.
 */
final class AckVerifier {
  private final SignerCheck signers;
  private final AckDigest digests;
  private final Workers workers;
  private final PeerTransport peers;

  /**
   * The last verified ack of each replica. Only peers that the transport knows get an entry.
   * Entries are never removed.
   */
  private final Map<ReplicaId, SignedAck> verified = new ConcurrentHashMap<>();

  AckVerifier(SignerCheck signers, AckDigest digests, ReplicaPorts ports) {
    this.signers = signers;
    this.digests = digests;
    this.workers = ports.workers();
    this.peers = ports.peers();
  }

  /**
   * Verifies an ack and passes the result to {@code verdict}, possibly before returning.
   *
   * @return false if the workers refused the task, in which case {@code verdict} is not called
   */
  boolean check(ReplicaId peer, SignedAck ack, Consumer<Boolean> verdict) {
    if (ack.equals(verified.get(peer))) {
      verdict.accept(true);
      return true;
    }
    return workers.offer(() -> verdict.accept(verify(peer, ack)), () -> verdict.accept(false));
  }

  OptionalLong lastAck(ReplicaId peer) {
    SignedAck ack = verified.get(peer);
    return ack == null ? OptionalLong.empty() : OptionalLong.of(ack.cumulative());
  }

  private boolean verify(ReplicaId peer, SignedAck ack) {
    if (!peers.acceptsMessagesFrom(peer)) {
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
