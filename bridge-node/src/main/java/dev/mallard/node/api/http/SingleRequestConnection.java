package dev.mallard.node.api.http;

import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP connection that serves exactly one request.
 *
 * <p>This handler sits between Netty's HTTP decoder and the Vert.x server, which would queue
 * pipelined requests without a bound. It passes only the first request on to Vert.x, and closes the
 * connection after the response. Each phase, from reading the request to closing, has a timeout. It
 * must be used only on the server's event loop.
 */
public final class SingleRequestConnection extends ChannelInboundHandlerAdapter
    implements ConnectionMemoryBudget.Holder, ResponseWriter {
  /** The approximate memory that a connection uses, excluding its response body. */
  public static final int BYTES = 32 * 1024;

  /**
   * The approximate memory that a connection uses while it streams events, excluding unsent events.
   */
  static final int STREAM_BYTES = 8 * 1024;

  private static final int IGNORED_BYTES_MAX = 64 * 1024;
  private static final int LINGER_SECONDS = 2;

  private enum State {
    /** The request is being received. */
    READING,
    /** The request has been received, and its response is being prepared. */
    HANDLING,
    /**
     * Server-sent events are written to the client as they occur. Further input from the client is
     * discarded.
     */
    STREAMING,
    /** The response is being written to the client. */
    WRITING,
    /**
     * The whole response has been sent. Input is discarded for a short time, because closing now
     * could reset the connection and lose the response.
     */
    LINGERING,
    /** The connection is closed. */
    CLOSED
  }

  private final SocketChannel channel;
  private final ApiLimits limits;
  private final ConnectionMemoryBudget memory;
  private final ConnectionMemoryBudget streams;
  private final ForwardedHeaders forwarded;
  private Client client;
  private State state = State.READING;
  private Future<?> deadline;
  private @Nullable HttpServerResponse out;
  private boolean isHead;
  private boolean isForwarded;
  private int ignoredBytes;

  private SingleRequestConnection(
      SocketChannel channel,
      ApiLimits limits,
      ConnectionMemoryBudget memory,
      ConnectionMemoryBudget streams,
      ForwardedHeaders forwarded) {
    this.channel = channel;
    this.limits = limits;
    this.memory = memory;
    this.streams = streams;
    this.forwarded = forwarded;
    this.client = Client.of(channel.remoteAddress().getAddress());
    this.deadline = schedule(limits.secondsMax(), this::evict);
  }

  /**
   * Installs this handler on a new connection.
   *
   * @param memory the memory budget that all connections share
   * @param streams limits the number of concurrent event streams; each stream counts as one byte of
   *     this budget
   */
  static void install(
      HttpConnection connection,
      ApiLimits limits,
      ConnectionMemoryBudget memory,
      ConnectionMemoryBudget streams,
      ForwardedHeaders forwarded) {
    ChannelHandlerContext server = VertxInternals.netty(connection);
    SingleRequestConnection handler =
        new SingleRequestConnection(
            (SocketChannel) server.channel(), limits, memory, streams, forwarded);
    server.pipeline().addBefore(server.name(), null, handler);
    server.pipeline().get(HttpRequestDecoder.class).setSingleDecode(true);
    memory.hold(handler, BYTES);
  }

  /**
   * Returns the handler of the request's connection. Also gives that handler the request's Vert.x
   * response object, to which it will write.
   */
  static SingleRequestConnection of(HttpServerRequest request) {
    SingleRequestConnection handler =
        VertxInternals.netty(request.connection()).pipeline().get(SingleRequestConnection.class);
    handler.out = request.response();
    return handler;
  }

  private Future<?> schedule(int seconds, Runnable then) {
    return channel.eventLoop().schedule(then, seconds, TimeUnit.SECONDS);
  }

  private void enter(State next, int secondsMax, Runnable then) {
    state = next;
    deadline.cancel(false);
    deadline = schedule(secondsMax, then);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (state == State.READING && message instanceof HttpRequest request) {
      channel.config().setAutoRead(false);
      enter(State.HANDLING, limits.secondsMax(), this::evict);
      isHead = HttpMethod.HEAD.equals(request.method());
      isForwarded = ForwardedHeaders.isForwarded(request);
      attributeTo(forwarded.accept(channel.remoteAddress().getAddress(), request.headers()));
      if (state == State.HANDLING) {
        context.fireChannelRead(asLastRequest(request));
        return;
      }
    } else if (isInputIgnored() && message instanceof ByteBuf bytes) {
      ignoredBytes += bytes.readableBytes();
      if (ignoredBytes > IGNORED_BYTES_MAX) {
        evict();
      }
    }
    ReferenceCountUtil.release(message);
  }

  boolean isForwarded() {
    return isForwarded;
  }

  private boolean isInputIgnored() {
    return state == State.STREAMING || state == State.WRITING || state == State.LINGERING;
  }

  /**
   * Turns off keep-alive on a request, so that Vert.x's response announces that the connection will
   * close. Vert.x does not close the connection itself, because this handler never passes the end
   * of the request on to it.
   *
   * <p>Also sets the HTTP version to 1.0 or 1.1, because Vert.x would reject any other version with
   * its own response instead of the API's JSON error document. A request whose major version is not
   * 1 is marked as malformed.
   */
  private static HttpRequest asLastRequest(HttpRequest request) {
    HttpVersion version = request.protocolVersion();
    if (version.majorVersion() != 1) {
      request.setDecoderResult(DecoderResult.failure(new DecoderException(version.text())));
    }
    boolean isHttp10 = version.equals(HttpVersion.HTTP_1_0) && request.decoderResult().isSuccess();
    request.setProtocolVersion(isHttp10 ? HttpVersion.HTTP_1_0 : HttpVersion.HTTP_1_1);
    HttpUtil.setKeepAlive(request, false);
    return request;
  }

  /**
   * Counts this connection's memory against the client that sent the request. Behind a reverse
   * proxy, that client is not the socket's remote address.
   */
  private void attributeTo(Client requester) {
    if (!requester.equals(client)) {
      memory.release(this);
      client = requester;
      memory.hold(this, BYTES);
    }
  }

  private HttpServerResponse out() {
    return Objects.requireNonNull(out);
  }

  @Override
  public void send(Response response) {
    if (state != State.HANDLING) {
      return;
    }
    out().setStatusCode(response.status()).headers().addAll(response.headers());
    if (response.kind() == Response.Body.EVENTS && !isHead) {
      beginEvents();
      return;
    }
    int bodyBytes = response.kind() == Response.Body.OWN && !isHead ? response.body().length() : 0;
    finish(response.body(), BYTES + bodyBytes);
  }

  /**
   * Writes the last part of the response, and begins to close the connection once all of it is
   * sent.
   *
   * @param heldBytes the memory that the connection uses until then
   */
  private void finish(Buffer last, int heldBytes) {
    enter(State.WRITING, limits.secondsMax(), this::evict);
    memory.hold(this, heldBytes);
    if (state == State.WRITING) {
      out().end(last).onSuccess(_ -> linger());
    }
  }

  private void beginEvents() {
    enter(State.STREAMING, limits.events().streamSecondsMax(), this::end);
    out().setChunked(true);
    memory.hold(this, STREAM_BYTES);
    if (state == State.STREAMING) {
      streams.hold(this, 1);
    }
    if (state == State.STREAMING) {
      ignoreInput();
    }
  }

  @Override
  public void sendEvent(Bytes event) {
    if (state != State.STREAMING) {
      return;
    }
    if (!channel.isWritable()) {
      evict();
      return;
    }
    var _ = out().write(Buffer.buffer(event.toArrayUnsafe()));
    if (state == State.STREAMING) {
      memory.hold(this, STREAM_BYTES + unsentBytes());
    }
  }

  private int unsentBytes() {
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    return waiting == null ? 0 : Math.toIntExact(waiting.totalPendingWriteBytes());
  }

  @Override
  public void end() {
    if (state == State.STREAMING) {
      streams.release(this);
      finish(Buffer.buffer(), STREAM_BYTES + unsentBytes());
    }
  }

  @Override
  public boolean isOpen() {
    return state == State.HANDLING || state == State.STREAMING;
  }

  private void linger() {
    if (state == State.WRITING) {
      enter(State.LINGERING, LINGER_SECONDS, this::evict);
      memory.hold(this, BYTES);
      var _ = channel.shutdownOutput();
      ignoreInput();
    }
  }

  /**
   * Starts reading and discarding input. Without reading, the server would not notice that the
   * client has disconnected.
   */
  private void ignoreInput() {
    if (channel.pipeline().get(HttpRequestDecoder.class) != null) {
      channel.pipeline().remove(HttpRequestDecoder.class);
      channel.config().setAutoRead(true);
    }
  }

  @Override
  public Client client() {
    return client;
  }

  @Override
  public void evict() {
    if (state != State.CLOSED) {
      state = State.CLOSED;
      deadline.cancel(false);
      memory.release(this);
      streams.release(this);
      // Bypasses Vert.x's handler: with channel.close(), Vert.x would keep the connection open
      // until the client has read all pending output.
      var _ = channel.pipeline().firstContext().close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    evict();
    context.fireChannelInactive();
  }

  /**
   * Closes the connection after a network or client error, without logging it. Vert.x also calls
   * this method for a malformed request, after the error response was written; that connection
   * stays open, so that the client can read the response.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || isOpen()) {
      evict();
    }
  }
}
