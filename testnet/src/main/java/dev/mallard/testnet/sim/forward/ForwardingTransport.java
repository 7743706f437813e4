package dev.mallard.testnet.sim.forward;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.net.connection.PeerName;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.function.BiPredicate;

/**
 * A transport that replaces {@link #send} with the given function, and forwards every other call to
 * its delegate.
 */
public class ForwardingTransport implements PeerTransport {
  private final PeerTransport delegate;
  private final BiPredicate<ReplicaId, PeerMessage> send;

  public ForwardingTransport(PeerTransport delegate, BiPredicate<ReplicaId, PeerMessage> send) {
    this.delegate = delegate;
    this.send = send;
  }

  @Override
  public boolean send(ReplicaId to, PeerMessage message) {
    return send.test(to, message);
  }

  @Override
  public PeerName name(ReplicaId replica) {
    return delegate.name(replica);
  }

  @Override
  public void addPeers(StakeTable validators) {
    delegate.addPeers(validators);
  }

  @Override
  public boolean isConnected(ReplicaId peer) {
    return delegate.isConnected(peer);
  }

  @Override
  public boolean isDependable(ReplicaId peer) {
    return delegate.isDependable(peer);
  }

  @Override
  public void onFault(ReplicaId peer, PeerFault fault) {
    delegate.onFault(peer, fault);
  }

  @Override
  public boolean acceptsMessagesFrom(ReplicaId peer) {
    return delegate.acceptsMessagesFrom(peer);
  }
}
