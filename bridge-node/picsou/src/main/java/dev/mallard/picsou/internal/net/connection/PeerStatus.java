package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of one peer's state, for status output and metrics.
 *
 * @param lastSeenMillis the wall-clock time of the last frame from the peer, or 0 if there was none
 * @param queuedBytes the bytes that wait to be sent to the peer
 * @param dropped the number of messages dropped, for example because the peer was unreachable or
 *     its queue was full
 * @param signsFor the signing domains in the peer's last Hello, even if that Hello was refused;
 *     empty if it sent none. A peer is refused if it names a different Inbox for its own chain or
 *     for this node's chain. If most of the stake disagrees with this node's {@code chain.inbox} or
 *     {@code remote.inbox}, this node is misconfigured; otherwise the disagreeing peers are
 *     misconfigured
 * @param lastError why the last connection failed or closed; empty while the peer is connected
 * @param release the software version that the peer reported on its last connection; empty if it
 *     reported none
 * @param wireVersion the wire version agreed on the current connection, or 0 while the peer is
 *     disconnected
 */
public record PeerStatus(
    ReplicaId id,
    String endpoint,
    boolean connected,
    long lastSeenMillis,
    long queuedBytes,
    long dropped,
    Map<PeerFault, Long> faults,
    List<SigningDomain> signsFor,
    String lastError,
    String release,
    int wireVersion) {
  public PeerStatus {
    faults = Map.copyOf(faults);
    signsFor = List.copyOf(signsFor);
  }
}
