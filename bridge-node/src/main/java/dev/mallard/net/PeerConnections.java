package dev.mallard.net;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.wire.PeerMessage;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The connections of a node on which TLS is up. Any thread. */
final class PeerConnections {
  private final ConnectionContext setting;
  private final Set<PeerConnection> open = ConcurrentHashMap.newKeySet();

  PeerConnections(ConnectionContext setting) {
    this.setting = setting;
  }

  /**
   * Waits for the Hello of somebody who called; on the socket's event loop.
   *
   * @param tlsKey that he called with
   * @param onGreeted told who it is, once he has shown it
   */
  PeerConnection accepted(NetSocket socket, Hash32 tlsKey, Consumer<ReplicaId> onGreeted) {
    return start(new PeerConnection(socket, tlsKey, setting, Optional.empty(), onGreeted));
  }

  /**
   * Says hello to whoever was called; on the socket's event loop.
   *
   * @param called who should be there; empty for a visit to somebody not known
   */
  PeerConnection dialed(
      NetSocket socket, Hash32 tlsKey, Optional<PeerLink> called, PeerMessage.Hello hello) {
    PeerConnection connection =
        start(new PeerConnection(socket, tlsKey, setting, called, peer -> {}));
    connection.sayHello(hello);
    return connection;
  }

  private PeerConnection start(PeerConnection connection) {
    open.add(connection);
    connection.start();
    return connection;
  }

  void onSocketClosed(PeerConnection connection) {
    open.remove(connection);
    connection.onSocketClosed();
  }

  /** Looks at all deadlines. */
  void onSweep() {
    open.forEach(PeerConnection::onSweep);
  }

  void closeAll() {
    open.forEach(connection -> connection.closeSoon("this node stops"));
  }
}
