package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.net.flow.DialPacer;
import dev.mallard.picsou.internal.net.tls.TlsFailure;
import dev.mallard.picsou.internal.net.tls.TlsSockets;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.registry.Endpoint;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens outbound connections. For each request, it connects over TCP, runs the TLS handshake and
 * sends a Hello. Retries are left to the caller.
 */
public final class EndpointDialer {
  private final NetClient client;
  private final TlsSockets tls;
  private final ConnectionRegistry connections;
  private final DialPacer pacer;
  private boolean isClosed;

  public EndpointDialer(
      NetClient client, TlsSockets tls, ConnectionRegistry connections, DialPacer pacer) {
    this.pacer = pacer;
    this.client = client;
    this.tls = tls;
    this.connections = connections;
  }

  /**
   * A request to connect to an endpoint.
   *
   * @param peer the peer that is expected at the endpoint, or empty if any known validator may
   *     answer
   */
  record DialRequest(Endpoint endpoint, Optional<KnownPeer> peer, PeerMessage.Hello hello) {}

  /** A callback that is invoked once, when a dial has failed or its connection has closed. */
  interface DialListener {
    /**
     * Reports the outcome of a dial.
     *
     * @param error why no connection was established, as text for an operator; empty if the TLS
     *     handshake succeeded
     * @param ageNanos how long the connection lasted
     * @param isWrongPeer whether a node other than the expected peer answered
     */
    void onEnded(String error, long ageNanos, boolean isWrongPeer);
  }

  /** Queues a dial. Must be called on an event loop, which later also runs the callback. */
  void dial(DialRequest request, DialListener listener) {
    Context context = Objects.requireNonNull(Vertx.currentContext());
    pacer.submit(() -> VertxInternals.runUnlessStopped(context, () -> connect(request, listener)));
  }

  /**
   * Drops the dials that have not yet started, and all later ones. The client may be closed once
   * this method has returned; a closed client would throw on a dial.
   */
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    pacer.clear();
  }

  private void connect(DialRequest request, DialListener listener) {
    Future<NetSocket> connecting;
    synchronized (this) {
      if (isClosed) {
        return;
      }
      connecting = client.connect(request.endpoint().port(), request.endpoint().host());
    }
    connecting
        .onSuccess(socket -> onConnected(socket, request, listener))
        .onFailure(error -> listener.onEnded(TlsFailure.reason(error), 0, false));
  }

  private void onConnected(NetSocket socket, DialRequest request, DialListener listener) {

    if (!VertxInternals.netty(socket).channel().isActive()) {
      // The socket is already closed, so a close handler would never run.
      listener.onEnded("closed by the peer immediately", 0, false);
      return;
    }
    Attempt attempt = new Attempt(socket, request, listener);
    socket.exceptionHandler(attempt::onError);
    socket.closeHandler(ignored -> attempt.onClosed());
    tls.secure(socket, /* isAccepted= */ false, attempt::onSecured, attempt::onError);
  }

  /** The handler of one connected socket, from its TLS handshake until it closes. */
  private final class Attempt {
    private final NetSocket socket;
    private final DialRequest request;
    private final DialListener listener;
    private @Nullable PeerConnection connection;
    private String error = "closed by the peer during the TLS handshake";

    Attempt(NetSocket socket, DialRequest request, DialListener listener) {
      this.socket = socket;
      this.request = request;
      this.listener = listener;
    }

    void onSecured(Hash32 tlsKey) {
      connection = connections.dialed(socket, tlsKey, request.peer(), request.hello());
    }

    void onError(Throwable cause) {
      error = TlsFailure.reason(cause);
      if (connection != null) {
        connection.onSocketError(cause);
      }
      var _ = socket.close();
    }

    void onClosed() {
      if (connection == null) {
        listener.onEnded(error, 0, false);
      } else {
        connections.onSocketClosed(connection);
        listener.onEnded("", connection.ageNanos(), connection.isWrongPeer());
      }
    }
  }
}
