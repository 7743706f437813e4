package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.ClientLoop;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An HTTP/1.1 connection, confined to the {@link ClientLoop}. It has a Vert.x client of its own,
 * because only closing that client ends a connection whose server has stopped reading. While it is
 * being opened, its own timeouts end it.
 */
final class Connection {
  private static final int HEADER_BYTES_MAX = 64 << 10;

  private final Route route;
  private final HttpClientAgent agent;
  private final Future<HttpClientConnection> opened;
  private final Consumer<Connection> onClosed;
  private boolean isClosed;

  /** Starts to connect. */
  Connection(Route route, ContextEngine tls, Duration timeout, Consumer<Connection> onClosed) {
    this.route = route;
    this.onClosed = onClosed;
    this.agent =
        ClientLoop.vertx()
            .createHttpClient(
                new HttpClientOptions()
                    .setConnectTimeout((int) timeout.toMillis())
                    // A new process also loads its TLS classes during the first handshake.
                    .setSslHandshakeTimeout(2 * timeout.toMillis())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                    .setMaxHeaderSize(HEADER_BYTES_MAX)
                    .setSslEngineOptions(tls));
    this.opened = agent.connect(options(route, timeout));
    opened.onSuccess(http -> http.closeHandler(_ -> close()));
  }

  private static HttpConnectOptions options(Route route, Duration timeout) {
    Origin server = route.server();
    HttpConnectOptions options =
        new HttpConnectOptions().setHost(server.name()).setPort(server.port());
    options.setSsl(server.isTls());
    if (route.isTunnel()) {
      Proxy proxy = route.proxy().orElseThrow();
      ProxyOptions tunnel =
          new ProxyOptions()
              .setHost(route.address().getHostAddress())
              .setPort(proxy.origin().port())
              // The time covers two connections: to the proxy, and from there to the server.
              .setConnectTimeout(timeout.multipliedBy(2));
      proxy.login().map(HttpEndpoint::basic).ifPresent(tunnel::setProxyAuthorization);
      return options.setProxyOptions(tunnel);
    }
    int port = route.proxy().map(Proxy::origin).orElse(server).port();
    return options.setServer(
        SocketAddress.inetSocketAddress(new InetSocketAddress(route.address(), port)));
  }

  Route route() {
    return route;
  }

  Future<HttpClientConnection> opened() {
    return opened;
  }

  /**
   * Closes the idle connection if it fails, as after bytes that no request asked for. This also
   * drops the last exchange's handler, which would keep its response in memory.
   */
  void onIdle() {
    opened.result().exceptionHandler(_ -> close());
  }

  boolean isClosed() {
    return isClosed;
  }

  void close() {
    if (!isClosed) {
      isClosed = true;
      onClosed.accept(this);
      var _ = agent.close();
    }
  }
}
