package dev.mallard.net;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.certify.SigningDomain;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Map;

/**
 * One peer as status pages show it.
 *
 * @param lastSeenMillis wall clock of the last frame, 0 for never
 * @param queuedBytes waiting to be sent
 * @param dropped messages dropped because the peer was away or its queue full
 * @param signsFor what the peer signs for, as it said when it was last greeted, refused or not;
 *     empty if it never was. A peer with another list than this node's is refused. If most of the
 *     stake names another Inbox than this node's {@code chain.inbox} or {@code remote.inbox}, this
 *     node's file is wrong; if few do, theirs are
 * @param lastError why the last attempt to connect failed, empty if it did not
 * @param release the version of its program, as it claimed on its last connection; empty if it
 *     named none
 * @param wireVersion agreed for the connection; 0 without one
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
