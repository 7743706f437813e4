package dev.mallard.chain.etcd;

import dev.mallard.chain.http.internal.ClientLoop;
import io.vertx.core.Expectation;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.client.impl.GrpcClientImpl;
import io.vertx.grpc.common.GrpcHeaderNames;
import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/2 connection to an etcd member. After a transport failure it is retired: it accepts no
 * new calls, and closes when the last call finishes. It closes at once if it has been idle, or if a
 * ping goes unanswered. Thread-safe.
 */
final class GrpcConnection {
  /** The maximum size of a unary response, and of one change in a watch ([G-4]). */
  static final int RESPONSE_BYTES_MAX = 6 << 20;

  /** The protobuf package that prefixes every method name. */
  static final String PACKAGE = "etcdserverpb.";

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(8);

  /**
   * The keepalive interval. etcd disconnects a client that pings more often than every five
   * seconds, or that keeps pinging while it makes no calls.
   */
  private static final Duration PING_INTERVAL = Duration.ofSeconds(10);

  /**
   * The flow control window of one call: the number of bytes that etcd may send ahead of the
   * reader.
   */
  private static final int CALL_WINDOW_BYTES = 1 << 20;

  /**
   * The flow control window of the connection. It is large enough that unread watches do not block
   * other calls.
   */
  private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

  /**
   * Rejects a connection on which the server chose HTTP/1.1 in the TLS handshake, since that allows
   * only one call at a time.
   */
  private static final Expectation<HttpClientConnection> HTTP_2 =
      ((Expectation<HttpClientConnection>) http -> http.maxActiveStreams() > 1)
          .wrappingFailure((_, _) -> new IOException("the server does not support HTTP/2"));

  private final HttpClientAgent agent;
  private final HttpClientConnection http;
  private final GrpcClient grpc;

  private int activeCalls = 1;
  private boolean wasUsed = true;
  private boolean isPingOutstanding;
  private boolean isRetired;
  private boolean isClosed;

  private GrpcConnection(HttpClientAgent agent, HttpClientConnection http) {
    this.agent = agent;
    this.http = http;
    this.grpc = new SizeLimitedClient(http);
    // The flow control window is set directly, because Vert.x applies the corresponding client
    // option only to pooled connections.
    http.setWindowSize(CONNECTION_WINDOW_BYTES);
    http.exceptionHandler(_ -> retire()).shutdownHandler(_ -> retire()).closeHandler(_ -> close());
    scheduleKeepAlive();
  }

  /**
   * A gRPC client with a maximum message size. Vert.x has no factory that accepts both a connection
   * and that limit.
   */
  private static final class SizeLimitedClient extends GrpcClientImpl {
    SizeLimitedClient(HttpClientConnection http) {
      super(
          ClientLoop.vertx(),
          new GrpcClientOptions().setMaxMessageSize(RESPONSE_BYTES_MAX),
          http,
          false);
    }
  }

  /**
   * Opens a connection. It already counts one active call, as after {@link #tryAcquire}, so the
   * caller must make exactly one call.
   */
  static GrpcConnection open(String host, InetSocketAddress address, Optional<EtcdAccess.Tls> tls)
      throws IOException {
    HttpConnectOptions server =
        new HttpConnectOptions()
            .setServer(SocketAddress.inetSocketAddress(address))
            .setHost(host)
            .setPort(address.getPort());
    CompletableFuture<GrpcConnection> opened = new CompletableFuture<>();
    Promise<Void> cancelled = Promise.promise();
    ClientLoop.run(() -> {
      HttpClientAgent agent = ClientLoop.vertx().createHttpClient(options(tls));
      cancelled.future().onSuccess(_ -> agent.close());
      agent
          .connect(server)
          .expecting(HTTP_2)
          .map(http -> new GrpcConnection(agent, http))
          .onComplete(opened::complete, opened::completeExceptionally);
    });
    try {
      return GrpcResults.await(opened, HANDSHAKE_TIMEOUT);
    } catch (IOException e) {
      ClientLoop.run(cancelled::complete);
      throw e;
    }
  }

  private static HttpClientOptions options(Optional<EtcdAccess.Tls> tls) {
    HttpClientOptions options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setConnectTimeout((int) CONNECT_TIMEOUT.toMillis())
            .setInitialSettings(
                new Http2Settings().setInitialWindowSize(CALL_WINDOW_BYTES).setPushEnabled(false));
    tls.ifPresent(config ->
        options
            .setSsl(true)
            .setUseAlpn(true)
            .setTrustOptions(TrustOptions.wrap(config.trust()))
            .setKeyCertOptions(KeyCertOptions.wrap(config.keys())));
    return options;
  }

  /**
   * Counts one more active call, which keeps the connection open; the caller must then make that
   * call. Returns false if the connection no longer accepts calls.
   */
  synchronized boolean tryAcquire() {
    if (!isRetired) {
      activeCalls++;
      wasUsed = true;
    }
    return !isRetired;
  }

  /** Counts a further call on a connection that the caller has acquired. */
  synchronized void retain() {
    activeCalls++;
  }

  /**
   * Ends one active call. {@link #call} and {@link #stream} arrange this themselves, so only a
   * caller that acquires the connection and then makes no call must use it.
   */
  synchronized void release() {
    if (--activeCalls == 0 && isRetired) {
      close();
    }
  }

  private synchronized void retire() {
    isRetired = true;
    if (activeCalls == 0) {
      close();
    }
  }

  private void scheduleKeepAlive() {
    ClientLoop.vertx().setTimer(PING_INTERVAL.toMillis(), _ -> keepAlive());
  }

  /**
   * Closes the connection if it is idle or the last ping went unanswered, and otherwise sends a
   * ping. This detects a member that has disappeared without closing the connection.
   */
  private synchronized void keepAlive() {
    if (isClosed || isPingOutstanding || (activeCalls == 0 && !wasUsed)) {
      close();
    } else {
      wasUsed = false;
      isPingOutstanding = true;
      http.ping(Buffer.buffer(new byte[Long.BYTES])).onSuccess(_ -> onPong());
      scheduleKeepAlive();
    }
  }

  private synchronized void onPong() {
    isPingOutstanding = false;
  }

  /** Makes a unary call and returns its response. */
  byte[] call(String method, byte[] request, String token, Duration timeout) throws IOException {
    Buffer message = Buffer.buffer(request);
    CompletableFuture<Buffer> result = new CompletableFuture<>();
    Promise<Void> cancelled = Promise.promise();
    ClientLoop.run(() ->
        grpc.request()
            .compose(call -> {
              cancelled.future().onSuccess(_ -> call.cancel());
              return send(call, method, message, token, result);
            })
            .onFailure(result::completeExceptionally));
    try {
      return GrpcResults.await(result, timeout).getBytes();
    } catch (IOException e) {
      ClientLoop.run(cancelled::complete);
      retireAfter(e);
      throw e;
    } finally {
      release();
    }
  }

  private static Future<?> send(
      GrpcClientRequest<Buffer, Buffer> call,
      String method,
      Buffer message,
      String token,
      CompletableFuture<Buffer> result) {
    addHeaders(call.fullMethodName(PACKAGE + method).headers(), token);
    Future<?> response = call.response().onSuccess(head -> receive(head, result));
    call.end(message);
    return response;
  }

  private static void receive(
      GrpcClientResponse<Buffer, Buffer> response, CompletableFuture<Buffer> result) {
    AtomicReference<@Nullable Buffer> message = new AtomicReference<>();
    response
        .messageHandler(received -> message.set(received.payload()))
        .invalidMessageHandler(
            _ -> result.completeExceptionally(new EtcdException(EtcdException.TOO_LONG)))
        .errorHandler(
            _ -> result.completeExceptionally(new IOException("the server closed the connection")))
        .exceptionHandler(result::completeExceptionally)
        .endHandler(_ -> {
          Buffer payload = message.get();
          if (payload != null && response.status() == GrpcStatus.OK) {
            result.complete(payload);
          } else {
            result.completeExceptionally(statusException(response.headers(), response.trailers()));
          }
        });
  }

  /**
   * Starts a streaming call. It counts as an active call of this connection until the returned
   * stream is closed.
   */
  GrpcStream stream(String method, byte[] request, String token, Duration timeout)
      throws IOException {
    GrpcStream responses = new GrpcStream(this::release);
    try {
      GrpcResults.await(responses.start(http, method, request, token), timeout);
      return responses;
    } catch (IOException e) {
      retireAfter(e);
      responses.close();
      throw e;
    }
  }

  private void retireAfter(IOException failure) {
    if (!(failure instanceof EtcdException) && !(failure instanceof InterruptedIOException)) {
      retire();
    }
  }

  /**
   * Adds the metadata of every call: the requirement that the member has a Raft leader, and the
   * authentication token if there is one.
   */
  static void addHeaders(MultiMap headers, String token) {
    headers.set("hasleader", "true");
    if (!token.isEmpty()) {
      headers.set("token", token);
    }
  }

  /** Returns an exception with the gRPC status message with which a call ended. */
  static EtcdException statusException(MultiMap headers, MultiMap trailers) {
    MultiMap end = headers.contains(GrpcHeaderNames.GRPC_STATUS) ? headers : trailers;
    String reason = Objects.requireNonNullElse(end.get(GrpcHeaderNames.GRPC_MESSAGE), "");
    return new EtcdException(reason.isEmpty() ? "the server closed the connection" : reason);
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  /** Closes the connection, which ends all its calls. */
  synchronized void close() {
    isRetired = true;
    if (!isClosed) {
      isClosed = true;
      ClientLoop.run(agent::close);
    }
  }
}
