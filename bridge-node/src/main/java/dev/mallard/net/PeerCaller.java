package dev.mallard.net;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.wire.PeerMessage;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens a single outbound connection to an endpoint on request: connects over TCP, runs the TLS
 * handshake and sends a Hello. Retries are left to the caller.
 */
final class PeerCaller {
  private final NetClient client;
  private final TlsSockets tls;
  private final PeerConnections connections;
  private final DialPacer pacer;

  PeerCaller(NetClient client, TlsSockets tls, PeerConnections connections, DialPacer pacer) {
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
  record Call(Endpoint endpoint, Optional<PeerLink> peer, PeerMessage.Hello hello) {}

  /** A callback that is invoked once, when a dial has failed or its connection has closed. */
  interface Ended {
    /**
     * Reports the outcome of a dial.
     *
     * @param error why no connection was established, as text for an operator; empty if one was
     * @param ageNanos how long the connection lasted
     * @param isSomebodyElse whether a node other than the expected peer answered
     */
    void onEnded(String error, long ageNanos, boolean isSomebodyElse);
  }

  /** Queues a dial. Must be called on an event loop, which later also runs the callback. */
  void call(Call call, Ended ended) {
    Context context = Objects.requireNonNull(Vertx.currentContext());
    pacer.submit(() -> context.runOnContext(ignored -> connect(call, ended)));
  }

  /** Drops the dials that have not yet started. */
  void close() {
    pacer.clear();
  }

  private void connect(Call call, Ended ended) {
    client
        .connect(call.endpoint().port(), call.endpoint().host())
        .onSuccess(socket -> onConnected(socket, call, ended))
        .onFailure(error -> ended.onEnded(TlsFailure.reason(error), 0, false));
  }

  private void onConnected(NetSocket socket, Call call, Ended ended) {

    if (!VertxInternals.netty(socket).channel().isActive()) {
      // The socket is already closed, so a close handler would never run.
      ended.onEnded("closed by the peer at once", 0, false);
      return;
    }
    Attempt attempt = new Attempt(socket, call, ended);
    socket.exceptionHandler(attempt::onError);
    socket.closeHandler(ignored -> attempt.onClosed());
    tls.secure(socket, /* isAccepted= */ false, attempt::onSecured, attempt::onError);
  }

  /** The handler of one connected socket, from its TLS handshake until it closes. */
  private final class Attempt {
    private final NetSocket socket;
    private final Call call;
    private final Ended ended;
    private @Nullable PeerConnection connection;
    private String error = "closed by the peer during the TLS handshake";

    Attempt(NetSocket socket, Call call, Ended ended) {
      this.socket = socket;
      this.call = call;
      this.ended = ended;
    }

    void onSecured(Hash32 tlsKey) {
      connection = connections.dialed(socket, tlsKey, call.peer(), call.hello());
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
        ended.onEnded(error, 0, false);
      } else {
        connections.onSocketClosed(connection);
        ended.onEnded("", connection.ageNanos(), connection.isSomebodyElse());
      }
    }
  }
}
