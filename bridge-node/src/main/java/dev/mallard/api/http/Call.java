package dev.mallard.api.http;

import dev.mallard.net.VertxInternals;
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
 * A connection and the one request that it may make. It stands between Vert.x's decoder and server,
 * which would queue pipelined requests without a bound: nothing more is read before the response
 * has gone out, and then the connection ends. So does every state in time. The server's event loop
 * only.
 */
public final class Call extends ChannelInboundHandlerAdapter
    implements ConnectionMemoryBudget.Holder, ResponseWriter {
  /** What a connection takes without a response, roughly. */
  public static final int BYTES = 32 * 1024;

  /** The same while events follow. */
  static final int STREAM_BYTES = 8 * 1024;

  private static final int IGNORED_BYTES_MAX = 64 * 1024;
  private static final int LINGER_SECONDS = 2;

  private enum State {
    /** The request comes in. */
    READING,
    /** An operation handles it. */
    HANDLING,
    /** Events go out as they come. What the client still sends is ignored. */
    STREAMING,
    /** The client reads the response. */
    WRITING,
    /** All is sent. Input is ignored: closing now would reset the connection and could lose it. */
    LINGERING,
    /** Closed. */
    CLOSED
  }

  private final SocketChannel channel;
  private final ApiLimits limits;
  private final ConnectionMemoryBudget memory;
  private final ConnectionMemoryBudget streams;
  private Client client;
  private State state = State.READING;
  private Future<?> deadline;
  private @Nullable HttpServerResponse out;
  private boolean isHead;
  private int ignoredBytes;

  private Call(
      SocketChannel channel,
      ApiLimits limits,
      ConnectionMemoryBudget memory,
      ConnectionMemoryBudget streams) {
    this.channel = channel;
    this.limits = limits;
    this.memory = memory;
    this.streams = streams;
    this.client = Client.of(channel.remoteAddress().getAddress());
    this.deadline = in(limits.secondsMax(), this::evict);
  }

  /**
   * Guards a new connection.
   *
   * @param memory the memory of all connections
   * @param streams how many get events: each holds 1
   */
  static void guard(
      HttpConnection connection,
      ApiLimits limits,
      ConnectionMemoryBudget memory,
      ConnectionMemoryBudget streams) {
    ChannelHandlerContext server = VertxInternals.netty(connection);
    Call call = new Call((SocketChannel) server.channel(), limits, memory, streams);
    server.pipeline().addBefore(server.name(), null, call);
    server.pipeline().get(HttpRequestDecoder.class).setSingleDecode(true);
    memory.hold(call, BYTES);
  }

  /** The call that made a request, ready to respond. */
  static Call of(HttpServerRequest request) {
    Call call = VertxInternals.netty(request.connection()).pipeline().get(Call.class);
    call.out = request.response();
    return call;
  }

  private Future<?> in(int seconds, Runnable then) {
    return channel.eventLoop().schedule(then, seconds, TimeUnit.SECONDS);
  }

  private void enter(State next, int secondsMax, Runnable then) {
    state = next;
    deadline.cancel(false);
    deadline = in(secondsMax, then);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (state == State.READING && message instanceof HttpRequest request) {
      channel.config().setAutoRead(false);
      enter(State.HANDLING, limits.secondsMax(), this::evict);
      isHead = HttpMethod.HEAD.equals(request.method());
      attributeTo(Client.of(channel.remoteAddress().getAddress(), request.headers()));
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

  private boolean isInputIgnored() {
    return state == State.STREAMING || state == State.WRITING || state == State.LINGERING;
  }

  /**
   * Vert.x announces the close, but leaves it to this class, because it never sees the request end.
   * It would refuse any version but 1.0 and 1.1 without a problem document.
   */
  private static HttpRequest asLastRequest(HttpRequest request) {
    HttpVersion version = request.protocolVersion();
    if (version.majorVersion() != 1) {
      request.setDecoderResult(DecoderResult.failure(new DecoderException(version.text())));
    }
    boolean isOld = version.equals(HttpVersion.HTTP_1_0) && request.decoderResult().isSuccess();
    request.setProtocolVersion(isOld ? HttpVersion.HTTP_1_0 : HttpVersion.HTTP_1_1);
    HttpUtil.setKeepAlive(request, false);
    return request;
  }

  /** From now on this connection counts against a client behind a proxy. */
  private void attributeTo(Client asking) {
    if (!asking.equals(client)) {
      memory.leave(this);
      client = asking;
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
    int own = response.kind() == Response.Body.OWN && !isHead ? response.body().length() : 0;
    finish(response.body(), BYTES + own);
  }

  /** Lingers once all is sent. */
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
  public void tell(Bytes event) {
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
      streams.leave(this);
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

  /** It is read all the same: else the server would not notice that the client has gone. */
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
      memory.leave(this);
      streams.leave(this);
      // Not channel.close(): Vert.x would first wait for the client to read all.
      var _ = channel.pipeline().firstContext().close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    evict();
    context.fireChannelInactive();
  }

  /**
   * The network's or the client's fault, never worth a line in the log. Vert.x also reports an
   * unreadable request here after its response, which the client must still be able to take.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || isOpen()) {
      evict();
    }
  }
}
