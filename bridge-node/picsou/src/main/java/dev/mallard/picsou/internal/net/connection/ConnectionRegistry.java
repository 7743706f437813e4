package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Creates and tracks all of a node's connections that have completed the TLS handshake.
 * Thread-safe.
 */
public final class ConnectionRegistry {
  private final ConnectionContext context;
  private final Set<PeerConnection> open = ConcurrentHashMap.newKeySet();

  public ConnectionRegistry(ConnectionContext context) {
    this.context = context;
  }

  /**
   * Starts an inbound connection, which waits for the other side's Hello. Must be called on the
   * socket's event loop.
   *
   * @param tlsKey the hash of the other side's TLS key
   * @param onAuthenticated receives the peer's id once its Hello is accepted; not called if the
   *     connection only serves peer discovery
   */
  PeerConnection accepted(NetSocket socket, Hash32 tlsKey, Consumer<ReplicaId> onAuthenticated) {
    return start(new PeerConnection(socket, tlsKey, context, Optional.empty(), onAuthenticated));
  }

  /**
   * Starts an outbound connection and sends the Hello. Must be called on the socket's event loop.
   *
   * @param expectedPeer the expected peer, or empty for a short connection that only exchanges
   *     addresses with any validator
   */
  PeerConnection dialed(
      NetSocket socket, Hash32 tlsKey, Optional<KnownPeer> expectedPeer, PeerMessage.Hello hello) {
    PeerConnection connection =
        start(new PeerConnection(socket, tlsKey, context, expectedPeer, peer -> {}));
    connection.sendHello(hello);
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

  /** Checks all connections for expired timeouts and due pings. Called periodically. */
  public void onSweep() {
    context.partialFrames().onSweep(System.nanoTime());
    open.forEach(PeerConnection::onSweep);
  }

  public void closeAll() {
    open.forEach(connection -> connection.closeSoon("this node is shutting down"));
  }
}
