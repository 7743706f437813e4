package dev.mallard.picsou.internal.net.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;

/** The TLS implementation that peer connections use. */
public enum TlsEngine {
  /**
   * BoringSSL through netty-tcnative, which is several times faster than the JDK for large frames.
   */
  BORINGSSL(SslProvider.OPENSSL),
  /** The JDK's implementation, which is available on every platform. */
  JDK(SslProvider.JDK);

  private final SslProvider provider;

  TlsEngine(SslProvider provider) {
    this.provider = provider;
  }

  /** Returns the fastest engine that is available on this machine. */
  public static TlsEngine best() {
    return OpenSsl.isAvailable() && SslProvider.isTlsv13Supported(SslProvider.OPENSSL)
        ? BORINGSSL
        : JDK;
  }

  SslProvider provider() {
    return provider;
  }
}
