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
    implements ConnectionMemoryBudget.Guest, Outlet {
  /** What a connection takes without an answer, roughly. */
  public static final int BYTES = 32 * 1024;

  /** The same while events follow. */
  static final int STREAM_BYTES = 8 * 1024;

  private static final int IGNORED_BYTES_MAX = 64 * 1024;
  private static final int GOODBYE_SECONDS = 2;

  private enum State {
    /** The request comes in. */
    ASKING,
    /** It is being answered. */
    ASKED,
    /** Events go out as they come. What the client still sends is ignored. */
    TELLING,
    /** The client takes the answer. */
    ANSWERED,
    /** He has all. What he still sends is ignored: to close now could cost him the answer. */
    GOODBYE,
    /** Closed. */
    CLOSED
  }

  private final SocketChannel channel;
  private final ApiLimits limits;
  private final ConnectionMemoryBudget room;
  private final ConnectionMemoryBudget streams;
  private Client client;
  private State state = State.ASKING;
  private Future<?> deadline;
  private @Nullable HttpServerResponse response;
  private boolean isHead;
  private int ignoredBytes;

  private Call(
      SocketChannel channel,
      ApiLimits limits,
      ConnectionMemoryBudget room,
      ConnectionMemoryBudget streams) {
    this.channel = channel;
    this.limits = limits;
    this.room = room;
    this.streams = streams;
    this.client = Client.of(channel.remoteAddress().getAddress());
    this.deadline = in(limits.secondsMax(), this::evict);
  }

  /**
   * Guards a new connection.
   *
   * @param room the memory of all connections
   * @param streams how many get events: each holds 1
   */
  static void guard(
      HttpConnection connection,
      ApiLimits limits,
      ConnectionMemoryBudget room,
      ConnectionMemoryBudget streams) {
    ChannelHandlerContext server = VertxInternals.netty(connection);
    Call call = new Call((SocketChannel) server.channel(), limits, room, streams);
    server.pipeline().addBefore(server.name(), null, call);
    server.pipeline().get(HttpRequestDecoder.class).setSingleDecode(true);
    room.hold(call, BYTES);
  }

  /** The call that made a request, ready to respond. */
  static Call of(HttpServerRequest request) {
    Call call = VertxInternals.netty(request.connection()).pipeline().get(Call.class);
    call.response = request.response();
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
    if (state == State.ASKING && message instanceof HttpRequest request) {
      channel.config().setAutoRead(false);
      enter(State.ASKED, limits.secondsMax(), this::evict);
      isHead = HttpMethod.HEAD.equals(request.method());
      comeFor(Client.of(channel.remoteAddress().getAddress(), request.headers()));
      if (state == State.ASKED) {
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
    return state == State.TELLING || state == State.ANSWERED || state == State.GOODBYE;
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

  /** From now on this connection counts as somebody's who is behind a proxy. */
  private void comeFor(Client asking) {
    if (!asking.equals(client)) {
      room.leave(this);
      client = asking;
      room.hold(this, BYTES);
    }
  }

  private HttpServerResponse response() {
    return Objects.requireNonNull(response);
  }

  @Override
  public void send(Answer answer) {
    if (state != State.ASKED) {
      return;
    }
    response().setStatusCode(answer.status()).headers().addAll(answer.headers());
    if (answer.kind() == Answer.Body.EVENTS && !isHead) {
      beginEvents();
      return;
    }
    int own = answer.kind() == Answer.Body.OWN && !isHead ? answer.body().length() : 0;
    finish(answer.body(), BYTES + own);
  }

  /** Says goodbye once all is taken. */
  private void finish(Buffer last, int heldBytes) {
    enter(State.ANSWERED, limits.secondsMax(), this::evict);
    room.hold(this, heldBytes);
    if (state == State.ANSWERED) {
      response().end(last).onSuccess(_ -> sayGoodbye());
    }
  }

  private void beginEvents() {
    enter(State.TELLING, limits.events().streamSecondsMax(), this::end);
    response().setChunked(true);
    room.hold(this, STREAM_BYTES);
    if (state == State.TELLING) {
      streams.hold(this, 1);
    }
    if (state == State.TELLING) {
      ignoreInput();
    }
  }

  @Override
  public void tell(Bytes event) {
    if (state != State.TELLING) {
      return;
    }
    if (!channel.isWritable()) {
      evict();
      return;
    }
    var _ = response().write(Buffer.buffer(event.toArrayUnsafe()));
    if (state == State.TELLING) {
      room.hold(this, STREAM_BYTES + unsentBytes());
    }
  }

  private int unsentBytes() {
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    return waiting == null ? 0 : Math.toIntExact(waiting.totalPendingWriteBytes());
  }

  @Override
  public void end() {
    if (state == State.TELLING) {
      streams.leave(this);
      finish(Buffer.buffer(), STREAM_BYTES + unsentBytes());
    }
  }

  @Override
  public boolean isOpen() {
    return state == State.ASKED || state == State.TELLING;
  }

  private void sayGoodbye() {
    if (state == State.ANSWERED) {
      enter(State.GOODBYE, GOODBYE_SECONDS, this::evict);
      room.hold(this, BYTES);
      var _ = channel.shutdownOutput();
      ignoreInput();
    }
  }

  /** It is read all the same: else nobody would notice that the client has gone. */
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
      room.leave(this);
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
