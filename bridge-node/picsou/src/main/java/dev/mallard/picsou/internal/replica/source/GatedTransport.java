package dev.mallard.picsou.internal.replica.source;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.PeerNames;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.net.connection.PeerName;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;

/**
 * Wraps one stream's peer transport so that sending can be suspended. To the protocol, a suspension
 * looks like a network partition, from which it recovers by itself. Thread-safe.
 */
final class GatedTransport implements PeerTransport {

  private final PeerTransport peers;
  private volatile boolean isOpen = true;

  GatedTransport(PeerTransport peers) {
    this.peers = peers;
  }

  void setOpen(boolean open) {
    isOpen = open;
  }

  boolean isOpen() {
    return isOpen;
  }

  @Override
  public boolean send(ReplicaId to, PeerMessage message) {
    return isOpen && peers.send(to, message);
  }

  @Override
  public PeerName name(ReplicaId replica) {
    return peers.name(replica);
  }

  @Override
  public PeerNames names(List<ReplicaId> replicas) {
    return peers.names(replicas);
  }

  @Override
  public void addPeers(StakeTable validators) {
    peers.addPeers(validators);
  }

  @Override
  public boolean isConnected(ReplicaId peer) {
    return peers.isConnected(peer);
  }

  @Override
  public boolean isDependable(ReplicaId peer) {
    return peers.isDependable(peer);
  }

  @Override
  public void onFault(ReplicaId peer, PeerFault fault) {
    peers.onFault(peer, fault);
  }

  @Override
  public boolean acceptsMessagesFrom(ReplicaId peer) {
    return peers.acceptsMessagesFrom(peer);
  }
}
