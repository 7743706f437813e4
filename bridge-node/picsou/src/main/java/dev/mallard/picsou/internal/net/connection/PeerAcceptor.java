package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.net.flow.AcceptLimit;
import dev.mallard.picsou.internal.net.flow.AdmissionGate;
import dev.mallard.picsou.internal.net.tls.TlsFailure;
import dev.mallard.picsou.internal.net.tls.TlsSockets;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.registry.Endpoint;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles inbound sockets: applies the admission limits, runs the TLS handshake and starts a
 * connection.
 */
public final class PeerAcceptor {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAcceptor.class);

  private final ConnectionRegistry connections;
  private final TlsSockets tls;
  private final AdmissionGate gate;
  private final AcceptLimit limit;
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong overLimit = new AtomicLong();

  public PeerAcceptor(
      ConnectionRegistry connections, TlsSockets tls, AdmissionGate gate, AcceptLimit limit) {
    this.connections = connections;
    this.tls = tls;
    this.gate = gate;
    this.limit = limit;
  }

  /**
   * Admits or refuses an accepted socket. Called on the socket's event loop before anything is
   * read.
   */
  public void onSocket(NetSocket socket) {

    limit.install(VertxInternals.netty(socket).channel());
    if (!VertxInternals.netty(socket).channel().isActive()) {
      // Do not admit a socket that is already closed: no close handler would run, so it would
      // stay counted against the limit on pending handshakes.
      return;
    }
    InboundSocket inbound = new InboundSocket(socket);
    if (!gate.tryEnter(inbound.source, inbound, System.nanoTime())) {
      overLimit.incrementAndGet();
      refuse(socket, "connection rate limit exceeded");
      return;
    }
    socket.exceptionHandler(inbound::onError);
    socket.closeHandler(ignored -> inbound.onClosed());
    tls.secure(socket, /* isAccepted= */ true, inbound::onSecured, inbound::onError);
  }

  /**
   * Returns the number of inbound connections that were refused or that ended without
   * authenticating.
   */
  public long refused() {
    return refused.get();
  }

  /**
   * Returns the number of inbound connections that were closed because of the limit on the
   * connection rate or on pending handshakes.
   */
  public long overLimit() {
    return overLimit.get();
  }

  private void refuse(NetSocket socket, String reason) {
    refused.incrementAndGet();
    SocketAddress remote = socket.remoteAddress();
    LOG.atDebug()
        .addKeyValue("address", () -> Endpoint.format(remote.hostAddress(), remote.port()))
        .log("refused: {}", reason);
    var _ = socket.close();
  }

  /**
   * The handler of one accepted socket. The admission gate calls {@code run} to evict the socket.
   */
  private final class InboundSocket implements Runnable {
    private final NetSocket socket;
    private final String source;
    private final AtomicBoolean isRefused = new AtomicBoolean();
    private @Nullable PeerConnection connection;

    InboundSocket(NetSocket socket) {
      this.socket = socket;
      this.source = socket.remoteAddress().hostAddress();
    }

    private void refuse(String reason) {
      if (isRefused.compareAndSet(false, true)) {
        PeerAcceptor.this.refuse(socket, reason);
      }
    }

    @Override
    public void run() {
      overLimit.incrementAndGet();
      refuse("evicted before authenticating, because all handshake slots are taken");
    }

    void onSecured(Hash32 tlsKey) {
      connection = connections.accepted(socket, tlsKey, this::onAuthenticated);
    }

    void onError(Throwable cause) {
      if (connection != null) {
        connection.onSocketError(cause);
      } else {
        refuse(TlsFailure.reason(cause));
      }
    }

    void onClosed() {
      gate.leave(this);
      if (connection != null) {
        connections.onSocketClosed(connection);
        if (connection.isUnauthenticated() && isRefused.compareAndSet(false, true)) {
          refused.incrementAndGet();
        }
      }
    }

    private void onAuthenticated(ReplicaId peer) {
      gate.onPeerAuthenticated(peer, source, System.nanoTime());
      gate.leave(this);
    }
  }
}
