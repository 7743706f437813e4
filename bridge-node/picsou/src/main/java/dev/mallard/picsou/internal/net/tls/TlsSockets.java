package dev.mallard.picsou.internal.net.tls;

import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.stake.Hash32;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.net.NetSocket;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Adds TLS to plain sockets. Vert.x's own TLS support is not used, because it exposes an inbound
 * connection only after its handshake, and the admission limits must count connections before that.
 */
public final class TlsSockets {
  private static final String HANDLER = "tls";

  /** The placeholder for the other side's TLS key on unencrypted connections. */
  private static final Hash32 NO_KEY = Hash32.ZERO;

  private final Optional<TlsContext> tls;
  private final Consumer<Channel> onSocket;

  public TlsSockets(Optional<TlsContext> tls, Consumer<Channel> onSocket) {
    this.tls = tls;
    this.onSocket = onSocket;
  }

  /**
   * Runs the TLS handshake on a socket that was just accepted or connected, before anything is read
   * from it. Succeeds immediately if encryption is off.
   */
  public void secure(
      NetSocket socket,
      boolean isAccepted,
      Consumer<Hash32> onSecured,
      Consumer<Throwable> onFailed) {
    if (tls.isEmpty()) {
      onSocket.accept(VertxInternals.netty(socket).channel());
      onSecured.accept(NO_KEY);
      return;
    }
    SslHandler handler = tls.get().newHandler(VertxInternals.netty(socket).alloc(), isAccepted);
    VertxInternals.onMessage(socket, ReferenceCountUtil::release);
    handler
        .handshakeFuture()
        .addListener(handshake -> {
          if (handshake.isSuccess()) {
            identify(handler, onSecured, onFailed);
          } else {
            onFailed.accept(handshake.cause());
          }
        });
    VertxInternals.netty(socket).pipeline().addFirst(HANDLER, handler);
    onSocket.accept(VertxInternals.netty(socket).channel());
  }

  /** Passes the hash of the other side's TLS public key to {@code onSecured}. */
  private void identify(
      SslHandler handler, Consumer<Hash32> onSecured, Consumer<Throwable> onFailed) {
    try {
      Certificate[] chain = handler.engine().getSession().getPeerCertificates();
      if (chain[0] instanceof X509Certificate certificate) {
        onSecured.accept(TlsIdentity.publicKeyHash(certificate));
      }
    } catch (SSLPeerUnverifiedException e) {
      onFailed.accept(e);
    }
  }
}
