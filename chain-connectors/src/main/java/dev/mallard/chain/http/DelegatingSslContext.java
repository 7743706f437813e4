package dev.mallard.chain.http;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * An {@code SSLContext} that creates each connection's engine from the context that its supplier
 * returns at that time.
 */
final class DelegatingSslContext extends SSLContext {
  /**
   * Creates a context that delegates to {@code current}.
   *
   * @param peerHost if present, the host name that an engine verifies instead of the host it
   *     connects to
   */
  DelegatingSslContext(Supplier<SSLContext> current, Optional<String> peerHost) {
    super(new Spi(current, peerHost), current.get().getProvider(), "TLS");
  }

  private static final class Spi extends SSLContextSpi {
    private final Supplier<SSLContext> current;
    private final Optional<String> peerHost;

    Spi(Supplier<SSLContext> current, Optional<String> peerHost) {
      this.current = current;
      this.peerHost = peerHost;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
        throws KeyManagementException {
      throw new KeyManagementException("this context is initialized already");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return current.get().createSSLEngine(peerHost.orElse(host), port);
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return current.get().createSSLEngine();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return current.get().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return current.get().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return current.get().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return current.get().getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return current.get().getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return current.get().getSupportedSSLParameters();
    }
  }
}
