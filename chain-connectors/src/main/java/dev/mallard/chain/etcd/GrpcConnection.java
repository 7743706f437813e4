package dev.mallard.chain.etcd;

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
 * One HTTP/2 connection to an etcd member. Once a call has failed on it, or it has idled, it is
 * retired: it takes no more calls, and closes after the last. Thread-safe.
 */
final class GrpcConnection {
  /** Of an answer, and of one change in a watch ([G-4]). */
  static final int ANSWER_BYTES_MAX = 6 << 20;

  /** In front of a method's name. */
  static final String PACKAGE = "etcdserverpb.";

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(8);

  /** etcd hangs up on whoever pings more often than every five seconds, or without any calls. */
  private static final Duration PING = Duration.ofSeconds(10);

  /** What etcd may send on one call ahead of its reader. */
  private static final int CALL_WINDOW_BYTES = 1 << 20;

  /** So large that watches which nobody reads hold up no other call. */
  private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

  /** Over TLS a server may choose HTTP/1.1, which has one call at a time. */
  private static final Expectation<HttpClientConnection> HTTP_2 =
      ((Expectation<HttpClientConnection>) http -> http.maxActiveStreams() > 1)
          .wrappingFailure((_, _) -> new IOException("it does not speak HTTP/2"));

  private final HttpClientAgent agent;
  private final HttpClientConnection http;
  private final GrpcClient grpc;

  private int calls = 1;
  private boolean wasUsed = true;
  private boolean isPinged;
  private boolean isRetired;
  private boolean isClosed;

  private GrpcConnection(HttpClientAgent agent, HttpClientConnection http) {
    this.agent = agent;
    this.http = http;
    this.grpc = new Limited(http);
    http.exceptionHandler(_ -> retire()).shutdownHandler(_ -> retire()).closeHandler(_ -> close());
    checkLater();
  }

  /** Vert.x has no factory that takes both a connection and a limit. */
  private static final class Limited extends GrpcClientImpl {
    Limited(HttpClientConnection http) {
      super(
          GrpcLoop.vertx(),
          new GrpcClientOptions().setMaxMessageSize(ANSWER_BYTES_MAX),
          http,
          false);
    }
  }

  /** Connects, and counts a first call as {@link #enter} does. */
  static GrpcConnection open(String host, InetSocketAddress address, Optional<EtcdAccess.Tls> tls)
      throws IOException {
    HttpConnectOptions server =
        new HttpConnectOptions()
            .setServer(SocketAddress.inetSocketAddress(address))
            .setHost(host)
            .setPort(address.getPort());
    CompletableFuture<GrpcConnection> opened = new CompletableFuture<>();
    Promise<Void> givenUp = Promise.promise();
    GrpcLoop.run(() -> {
      HttpClientAgent agent = GrpcLoop.vertx().createHttpClient(options(tls));
      givenUp.future().onSuccess(_ -> agent.close());
      agent
          .connect(server)
          .expecting(HTTP_2)
          .map(http -> new GrpcConnection(agent, http))
          .onComplete(opened::complete, opened::completeExceptionally);
    });
    try {
      return GrpcLoop.await(opened, HANDSHAKE_TIMEOUT);
    } catch (IOException e) {
      GrpcLoop.run(givenUp::complete);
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
                new Http2Settings().setInitialWindowSize(CALL_WINDOW_BYTES).setPushEnabled(false))
            .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES);
    tls.ifPresent(own ->
        options
            .setSsl(true)
            .setUseAlpn(true)
            .setTrustOptions(TrustOptions.wrap(own.trust()))
            .setKeyCertOptions(KeyCertOptions.wrap(own.keys())));
    return options;
  }

  /** Counts a call, which must follow; false if it takes no more. */
  synchronized boolean enter() {
    if (!isRetired) {
      calls++;
      wasUsed = true;
    }
    return !isRetired;
  }

  private synchronized void leave() {
    if (--calls == 0 && isRetired) {
      close();
    }
  }

  private synchronized void retire() {
    isRetired = true;
    if (calls == 0) {
      close();
    }
  }

  private void checkLater() {
    GrpcLoop.vertx().setTimer(PING.toMillis(), _ -> check());
  }

  /** Notices a member that has gone without a word. */
  private synchronized void check() {
    if (isClosed || isPinged || (calls == 0 && !wasUsed)) {
      close();
    } else {
      wasUsed = false;
      isPinged = true;
      http.ping(Buffer.buffer(new byte[Long.BYTES])).onSuccess(_ -> ponged());
      checkLater();
    }
  }

  private synchronized void ponged() {
    isPinged = false;
  }

  /** A call with one answer. */
  byte[] call(String method, byte[] request, String token, Duration timeout) throws IOException {
    Buffer message = Buffer.buffer(request);
    CompletableFuture<Buffer> answer = new CompletableFuture<>();
    Promise<Void> givenUp = Promise.promise();
    GrpcLoop.run(() ->
        grpc.request()
            .compose(call -> {
              givenUp.future().onSuccess(_ -> call.cancel());
              return send(call, method, message, token, answer);
            })
            .onFailure(answer::completeExceptionally));
    try {
      return GrpcLoop.await(answer, timeout).getBytes();
    } catch (IOException e) {
      GrpcLoop.run(givenUp::complete);
      retireAfter(e);
      throw e;
    } finally {
      leave();
    }
  }

  private static Future<?> send(
      GrpcClientRequest<Buffer, Buffer> call,
      String method,
      Buffer message,
      String token,
      CompletableFuture<Buffer> answer) {
    addHeaders(call.fullMethodName(PACKAGE + method).headers(), token);
    Future<?> response = call.response().onSuccess(head -> receive(head, answer));
    call.end(message);
    return response;
  }

  private static void receive(
      GrpcClientResponse<Buffer, Buffer> response, CompletableFuture<Buffer> answer) {
    AtomicReference<@Nullable Buffer> message = new AtomicReference<>();
    response
        .messageHandler(received -> message.set(received.payload()))
        .invalidMessageHandler(
            _ -> answer.completeExceptionally(new EtcdException(EtcdException.TOO_LONG)))
        .errorHandler(_ -> answer.completeExceptionally(new IOException("it has hung up")))
        .exceptionHandler(answer::completeExceptionally)
        .endHandler(_ -> {
          Buffer only = message.get();
          if (only != null && response.status() == GrpcStatus.OK) {
            answer.complete(only);
          } else {
            answer.completeExceptionally(refusal(response.headers(), response.trailers()));
          }
        });
  }

  /** A call with many answers; it counts until the stream is closed. */
  GrpcStream stream(String method, byte[] request, String token, Duration timeout)
      throws IOException {
    GrpcStream answers = new GrpcStream(this::leave);
    try {
      GrpcLoop.await(answers.start(http, method, request, token), timeout);
      return answers;
    } catch (IOException e) {
      retireAfter(e);
      answers.close();
      throw e;
    }
  }

  private void retireAfter(IOException failure) {
    if (!(failure instanceof EtcdException) && !(failure instanceof InterruptedIOException)) {
      retire();
    }
  }

  /** What etcd wants to know with every call. */
  static void addHeaders(MultiMap headers, String token) {
    headers.set("hasleader", "true");
    if (!token.isEmpty()) {
      headers.set("token", token);
    }
  }

  /** Why a call has ended. */
  static EtcdException refusal(MultiMap headers, MultiMap trailers) {
    MultiMap end = headers.contains(GrpcHeaderNames.GRPC_STATUS) ? headers : trailers;
    String reason = Objects.requireNonNullElse(end.get(GrpcHeaderNames.GRPC_MESSAGE), "");
    return new EtcdException(reason.isEmpty() ? "it has hung up" : reason);
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  /** Ends all calls. */
  synchronized void close() {
    isRetired = true;
    if (!isClosed) {
      isClosed = true;
      GrpcLoop.run(agent::close);
    }
  }
}
