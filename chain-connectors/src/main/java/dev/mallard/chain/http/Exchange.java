package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.ClientLoop;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/** One attempt to send a request on one route. Its instance methods run on the event loop. */
final class Exchange {
  private static final int SWITCHING_PROTOCOLS = 101;

  private final ConnectionPool pool;
  private final Route route;
  private final Request request;
  private final CompletableFuture<Response> result = new CompletableFuture<>();
  private final Buffer body = Buffer.buffer();

  /** The connection, while this exchange owns it. */
  private @Nullable Connection connection;

  private volatile boolean isConnected;

  /** The writing of the request. A server may respond before it has ended. */
  private Future<?> written = Future.failedFuture("not sent");

  private Exchange(ConnectionPool pool, Route route, Request request) {
    this.pool = pool;
    this.route = route;
    this.request = request;
  }

  /** Sends the request, and waits for the last byte of its response. */
  static Response run(
      ConnectionPool pool, Route route, Request request, Deadline deadline, String caSetting)
      throws IOException {
    Exchange exchange = new Exchange(pool, route, request);
    ClientLoop.run(exchange::start);
    try {
      return deadline.await(
          exchange.result,
          cause ->
              cause instanceof HttpEndpoint.TooLongException tooLong
                  ? tooLong
                  : ConnectionFailure.of(
                      cause, exchange.isConnected, caSetting, request.redactor()));
    } catch (IOException failure) {
      ClientLoop.run(exchange::abort);
      throw failure;
    }
  }

  private void start() {
    Future.succeededFuture(route)
        .map(pool::acquire)
        .compose(this::own)
        .compose(this::open)
        .compose(this::send)
        .onFailure(result::completeExceptionally);
  }

  private Future<HttpClientConnection> own(Connection acquired) {
    connection = acquired;
    return acquired.opened();
  }

  private Future<HttpClientRequest> open(HttpClientConnection opened) {
    isConnected = true;
    // Without a handler, Vert.x would log the failure, which may quote a secret.
    opened.exceptionHandler(result::completeExceptionally);
    if (result.isDone()) {
      return Future.failedFuture("cancelled");
    }
    RequestOptions options =
        new RequestOptions()
            .setMethod(request.body().isPresent() ? HttpMethod.POST : HttpMethod.GET)
            .setURI(route.isForwarded() ? route.server() + request.target() : request.target())
            .putHeader("host", route.server().authority())
            .putHeader("user-agent", "Mallard");
    request.headers().forEach(options::putHeader);
    if (!route.server().isLoopback()) {
      // On loopback, compression would only cost both sides time.
      options.putHeader("accept-encoding", "gzip");
    }
    route
        .proxy()
        .filter(_ -> route.isForwarded())
        .flatMap(Proxy::login)
        .ifPresent(login -> options.putHeader("proxy-authorization", HttpEndpoint.basic(login)));
    return opened.request(options);
  }

  private Future<?> send(HttpClientRequest sent) {
    sent.exceptionHandler(result::completeExceptionally);
    Future<?> received = sent.response().andThen((response, _) -> receive(response));
    if (request.kind() == Request.Kind.UPGRADE) {
      var _ = sent.connect();
    } else if (request.body().isPresent()) {
      written = sent.end(Buffer.buffer(request.body().get().toArrayUnsafe()));
    } else {
      written = sent.end();
    }
    return received;
  }

  private void receive(@Nullable HttpClientResponse response) {
    if (response == null) {
      return;
    }
    if (request.kind() == Request.Kind.UPGRADE
        && response.statusCode() == SWITCHING_PROTOCOLS
        && connection != null) {
      var socket = new UpgradedSocket(response.netSocket(), connection);
      complete(response, Bytes.EMPTY, Optional.of(socket));
      return;
    }
    int bytesMax = Response.bytesMax(response.statusCode(), request);
    response.exceptionHandler(result::completeExceptionally);
    response.handler(chunk -> {
      if (chunk.length() <= bytesMax - body.length()) {
        body.appendBuffer(chunk);
      } else {
        onTooLong(response, bytesMax);
      }
    });
    response.endHandler(_ -> onEnd(response));
  }

  /** An error page that is too long is dropped, so that the caller still learns the status. */
  private void onTooLong(HttpClientResponse response, int bytesMax) {
    if (response.statusCode() == Response.OK) {
      result.completeExceptionally(new HttpEndpoint.TooLongException(bytesMax));
    } else {
      complete(response, Bytes.EMPTY, Optional.empty());
    }
    closeConnection();
  }

  private void onEnd(HttpClientResponse response) {
    if (connection != null && !result.isDone() && isReusable(response)) {
      pool.release(connection);
      connection = null;
    }
    if (!result.isDone()) {
      complete(response, Bytes.wrap(body.getBytes()), Optional.empty());
    }
    closeConnection();
  }

  private boolean isReusable(HttpClientResponse response) {
    return written.succeeded()
        && response.statusCode() >= Response.OK
        && response.version() == HttpVersion.HTTP_1_1
        && !String.valueOf(response.getHeader(HttpHeaders.CONNECTION))
            .toLowerCase(Locale.ROOT)
            .contains("close")
        && (response.headers().contains(HttpHeaders.CONTENT_LENGTH)
            || response.headers().contains(HttpHeaders.TRANSFER_ENCODING));
  }

  private void complete(
      HttpClientResponse response, Bytes content, Optional<UpgradedSocket> upgraded) {
    var headers = response.headers();
    result.complete(
        new Response(
            response.statusCode(),
            name -> Optional.ofNullable(headers.get(name)),
            content,
            upgraded));
  }

  /** Cleans up after a failure, or after the caller has stopped waiting. */
  private void abort() {
    closeConnection();
    pool.onFailed(route);
  }

  private void closeConnection() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
