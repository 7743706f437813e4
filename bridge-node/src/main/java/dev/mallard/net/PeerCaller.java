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

/** Calls addresses: TCP, TLS, and a Hello to whoever is there. */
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
   * Whom to call.
   *
   * @param peer who should be there; empty for whoever is
   */
  record Call(Endpoint endpoint, Optional<PeerLink> peer, PeerMessage.Hello hello) {}

  /** Hears, once, how a call ended. */
  interface Ended {
    /**
     * It is over, or never came about.
     *
     * @param error why, in words for an operator; empty if it came about
     * @param ageNanos how long the two were connected
     * @param isSomebodyElse whether another one was there
     */
    void onEnded(String error, long ageNanos, boolean isSomebodyElse);
  }

  /** On an event loop, on which the end is told too. */
  void call(Call call, Ended ended) {
    Context context = Objects.requireNonNull(Vertx.currentContext());
    pacer.submit(() -> context.runOnContext(ignored -> connect(call, ended)));
  }

  /** Drops the calls that wait for their turn. */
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
      // Too late for a close handler to be called.
      ended.onEnded("closed by the peer at once", 0, false);
      return;
    }
    Attempt attempt = new Attempt(socket, call, ended);
    socket.exceptionHandler(attempt::onError);
    socket.closeHandler(ignored -> attempt.onClosed());
    tls.secure(socket, /* isAccepted= */ false, attempt::onSecured, attempt::onError);
  }

  /** One connected socket, from its TLS handshake to its end. */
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
