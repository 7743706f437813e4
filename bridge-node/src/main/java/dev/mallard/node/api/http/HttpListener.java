package dev.mallard.node.api.http;

import dev.mallard.chain.http.internal.VertxSetup;
import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the REST operations and the web UI with Vert.x Web, on one thread and with one request per
 * connection (docs/adr/0009-rest-answers-one-request-a-connection.md).
 */
public final class HttpListener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);

  private final SingleThreadTransport transport = new SingleThreadTransport();
  private final Vertx vertx =
      VertxSetup.builder(
              new VertxOptions()
                  .setUseDaemonThread(true)
                  // Vert.x's blocked-thread checker watches only Vert.x's own threads, and
                  // this server runs on none of them, so the check can be rare.
                  .setBlockedThreadCheckIntervalUnit(TimeUnit.DAYS))
          .withTransport(transport)
          .build();

  private volatile Optional<Served> served = Optional.empty();

  /** A listening server's operations, routes and limits. */
  private record Served(
      ApiLimits limits, List<Operation> operations, InternalErrorLog errorLog, Routes routes) {}

  /** Returns the event loop that runs all handlers. */
  public ScheduledExecutorService eventLoop() {
    return transport.eventLoop();
  }

  /**
   * Starts listening. The listener then serves requests until it is closed.
   *
   * @return the bound port
   * @throws IOException if the address cannot be bound, or the API token is unreadable or required
   *     but missing; the message tells the operator how to fix it
   */
  public int listen(
      NodeConfig.Api config,
      ApiLimits limits,
      List<Operation> operations,
      WebUi webUi,
      InternalErrorLog errorLog)
      throws IOException {
    served = Optional.of(serve(config, limits, operations, webUi, errorLog));
    var memory = new ConnectionMemoryBudget(limits.memoryBytes());
    var streams = new ConnectionMemoryBudget(limits.events().streamsMax());
    var forwarded = new ForwardedHeaders(config, LOG::warn);
    HttpServerOptions options =
        new HttpServerOptions()
            .setHttp2ClearTextEnabled(false)
            .setPerFrameWebSocketCompressionSupported(false)
            .setPerMessageWebSocketCompressionSupported(false)
            .setMaxInitialLineLength(limits.requestLineBytesMax())
            .setMaxHeaderSize(limits.headerBytesMax());
    try {
      return vertx
          .createHttpServer(options)
          .connectionHandler(connection ->
              SingleRequestConnection.install(connection, limits, memory, streams, forwarded))
          .requestHandler(request -> served.orElseThrow().routes().handle(request))
          .invalidRequestHandler(Routes::refuseUnreadable)
          .listen(
              SocketAddress.inetSocketAddress(new InetSocketAddress(config.host(), config.port())))
          .toCompletionStage()
          .toCompletableFuture()
          .join()
          .actualPort();
    } catch (CompletionException failed) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "REST cannot listen on api.host %s, api.port %d (%s): choose a free port or an"
                  + " address of this machine",
              config.host(),
              config.port(),
              failed.getCause() == null ? failed : failed.getCause().getMessage()),
          failed);
    }
  }

  /**
   * Reads the API token that a reloaded configuration names. Returns the action that applies this
   * token, the allowed origins and the web UI to later requests. The server must be listening.
   */
  public Runnable prepare(NodeConfig.Api config, WebUi webUi) throws IOException {
    Served now = served.orElseThrow();
    Served next = serve(config, now.limits(), now.operations(), webUi, now.errorLog());
    return () -> served = Optional.of(next);
  }

  private Served serve(
      NodeConfig.Api config,
      ApiLimits limits,
      List<Operation> operations,
      WebUi webUi,
      InternalErrorLog errorLog)
      throws IOException {
    OriginPolicy origins = new OriginPolicy(config.allowedOrigins());
    RequestFilter filter = new RequestFilter(config, token(config), origins, limits, webUi);
    return new Served(
        limits,
        operations,
        errorLog,
        new Routes(vertx, filter, origins, operations, webUi, errorLog));
  }

  private static Optional<ApiToken> token(NodeConfig.Api config) throws IOException {
    if (config.tokenFile().isPresent()) {
      return Optional.of(ApiToken.read(config.tokenFile().get()));
    }
    if (!config.isLoopback()) {
      throw new IOException(
          "api.host "
              + config.host()
              + " is not a loopback address: set api.token-file, or api.host to 127.0.0.1");
    }
    return Optional.empty();
  }

  /** Closes all connections and stops the event loop. */
  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
