package dev.mallard.picsou.internal.net.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import javax.net.ssl.SSLException;

/**
 * Creates the TLS 1.3 handlers of connections. Both sides must present a certificate, but any key
 * is accepted: the Hello later proves which validator owns it.
 */
public final class TlsContext {
  private static final String TLS_1_3 = "TLSv1.3";

  /**
   * The type of the temporary in-memory key store. The default, PKCS12, would spend thousands of
   * rounds of PBKDF2 on a key that is never written.
   */
  private static final String IN_MEMORY_STORE = "JKS";

  private final SslContext server;
  private final SslContext client;
  private final int handshakeMillis;

  public TlsContext(TlsEngine engine, TlsIdentity identity, int handshakeMillis) {
    this.handshakeMillis = handshakeMillis;
    try {
      server =
          common(
                  SslContextBuilder.forServer(identity.privateKey(), identity.certificate())
                      .clientAuth(ClientAuth.REQUIRE),
                  engine)
              .build();
      client =
          common(
                  SslContextBuilder.forClient()
                      .keyManager(identity.privateKey(), identity.certificate()),
                  engine)
              .build();
    } catch (SSLException e) {
      throw new IllegalStateException(engine + " does not support TLS 1.3 with this key", e);
    }
  }

  private static SslContextBuilder common(SslContextBuilder builder, TlsEngine engine) {
    return builder
        .keyStoreType(IN_MEMORY_STORE)
        .sslProvider(engine.provider())
        .protocols(TLS_1_3)
        .trustManager(InsecureTrustManagerFactory.INSTANCE)
        .endpointIdentificationAlgorithm(null);
  }

  SslHandler newHandler(ByteBufAllocator allocator, boolean isServer) {
    SslHandler handler = (isServer ? server : client).newHandler(allocator);
    handler.setHandshakeTimeoutMillis(handshakeMillis);
    return handler;
  }
}
