package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.ClientLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The connections of the {@link HttpEndpoint}s that trust the same CAs. It starts with its first
 * request. Closing it fails the requests in flight and all later ones. Thread-safe.
 */
public final class HttpTransport implements AutoCloseable {
  /** Shorter than most request timeouts, which leaves time to try another address. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  static final String CLOSED = "the HTTP client is closed";

  /** The transport of endpoints that are not given one. */
  static final HttpTransport SHARED = forRpcs(CONNECT_TIMEOUT);

  private final Supplier<SSLContext> trust;
  private final ContextEngine tls;
  private final String caSetting;
  private final Duration connectTimeout;
  private final boolean usesProxy;
  private @Nullable ConnectionPool connections;
  private boolean isClosed;

  private HttpTransport(
      Supplier<SSLContext> trust, String caSetting, Duration connectTimeout, boolean usesProxy) {
    this.trust = trust;
    this.tls = new ContextEngine(trust);
    this.caSetting = caSetting;
    this.connectTimeout = connectTimeout;
    this.usesProxy = usesProxy;
  }

  /** Returns a transport that trusts the JVM's CAs and those of {@link ServerTrust#addRpcCas}. */
  public static HttpTransport forRpcs(Duration connectTimeout) {
    return new HttpTransport(
        ServerTrust::forRpcs,
        ConnectionFailure.RPC_CA_SETTING,
        connectTimeout,
        /* usesProxy= */ true);
  }

  /**
   * Returns a transport with its own CAs and client certificates.
   *
   * @param trust called at the first TLS connection
   * @param caSetting the setting that names those CAs, as error messages cite it
   */
  public static HttpTransport trusting(Supplier<SSLContext> trust, String caSetting) {
    return new HttpTransport(trust, caSetting, CONNECT_TIMEOUT, /* usesProxy= */ true);
  }

  /** Returns a separate transport like this one that ignores the {@link ProxySetting}. */
  public HttpTransport withoutProxy() {
    return new HttpTransport(trust, caSetting, connectTimeout, /* usesProxy= */ false);
  }

  boolean usesProxy() {
    return usesProxy;
  }

  String caSetting() {
    return caSetting;
  }

  /** Returns the pool, after the slow preparations that must not count against a deadline. */
  synchronized ConnectionPool connections(Origin server) throws IOException {
    if (isClosed) {
      throw new IOException(CLOSED);
    }
    if (connections == null) {
      connections = new ConnectionPool(tls, connectTimeout);
      var _ = ClientLoop.vertx();
    }
    if (server.isTls()) {
      var _ = tls.context();
    }
    return connections;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (connections != null) {
      ClientLoop.run(connections::close);
    }
  }
}
