package dev.mallard.chain.http;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Makes Vert.x use a given {@code SSLContext}, with SNI and host name verification. */
final class ContextEngine extends JdkSSLEngineOptions {
  private final Supplier<SSLContext> trust;
  private @Nullable SslContext context;

  ContextEngine(Supplier<SSLContext> trust) {
    this.trust = trust;
    // A revocation check can block, and must not stall the other connections on the event loop.
    setUseWorkerThread(true);
  }

  /** Returns this object, so that all connections share one context and its sessions. */
  @Override
  public JdkSSLEngineOptions copy() {
    return this;
  }

  @Override
  public SslContextFactory sslContextFactory() {
    return this::context;
  }

  /**
   * Returns the context. The first call reads the trust store, so it should not run on the loop.
   */
  synchronized SslContext context() {
    if (context == null) {
      context = verifying(trust.get());
    }
    return context;
  }

  private static SslContext verifying(SSLContext context) {
    SSLParameters defaults = context.getDefaultSSLParameters();
    SslContext plain =
        new JdkSslContext(
            context,
            /* isClient= */ true,
            List.of(defaults.getCipherSuites()),
            IdentityCipherSuiteFilter.INSTANCE,
            /* apn= */ null,
            ClientAuth.NONE,
            defaults.getProtocols(),
            /* startTls= */ false);
    return new io.netty.handler.ssl.DelegatingSslContext(plain) {
      @Override
      protected void initEngine(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (Origin.parseAddress(engine.getPeerHost()).isEmpty()) {
          parameters.setServerNames(List.of(new SNIHostName(engine.getPeerHost())));
        }
        engine.setSSLParameters(parameters);
      }
    };
  }
}
