package dev.mallard.api.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * A connection and the one request that it may make: nothing more is read before the answer has
 * gone out, and then the connection ends. So does every state in time. The server's event loop
 * only.
 */
public final class Call extends ChannelInboundHandlerAdapter
    implements ConnectionMemoryBudget.Guest, Outlet {
  /** What a connection takes without an answer, roughly. */
  public static final int BYTES = 32 * 1024;

  /** The same once its request is forgotten and events follow. */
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
  private Client client;
  private final Shared shared;
  private final ConnectionMemoryBudget room;
  private final ApiLimits limits;
  private State state = State.ASKING;
  private Future<?> deadline;
  private String headers = "";
  private boolean isHead;
  private int ignoredBytes;

  /**
   * What all connections have in common.
   *
   * @param room their memory
   * @param streams how many get events: each holds 1
   */
  record Shared(
      ApiLimits limits,
      ConnectionMemoryBudget room,
      ConnectionMemoryBudget streams,
      Origins origins,
      BiConsumer<Request, Outlet> answerer) {}

  private Call(SocketChannel channel, Shared shared) {
    this.channel = channel;
    this.client = Client.of(channel.remoteAddress().getAddress());
    this.shared = shared;
    this.room = shared.room();
    this.limits = shared.limits();
    this.deadline = in(limits.secondsMax(), this::evict);
  }

  /** Takes a new connection. */
  static void begin(SocketChannel channel, Shared shared) {
    ApiLimits limits = shared.limits();
    HttpRequestDecoder decoder =
        new HttpRequestDecoder(
            new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.requestLineBytesMax())
                .setMaxHeaderSize(limits.headerBytesMax()));
    decoder.setSingleDecode(true);
    Call call = new Call(channel, shared);
    channel.pipeline().addLast(decoder, call);
    shared.room().hold(call, BYTES);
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
      ask(request);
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

  private void ask(HttpRequest request) {
    Throwable unreadable = request.decoderResult().cause();
    if (unreadable instanceof TooLongHttpLineException) {
      send(Answer.of(Problem.tooLong(414)));
    } else if (unreadable instanceof TooLongHttpHeaderException) {
      send(Answer.of(Problem.tooLong(431)));
    } else if (unreadable != null || request.protocolVersion().majorVersion() != 1) {
      send(Answer.of(Problem.BAD_REQUEST));
    } else {
      comeFor(Client.of(channel.remoteAddress().getAddress(), request.headers()));
      Request.read(client, request)
          .ifPresentOrElse(this::ask, () -> send(Answer.of(Problem.BAD_REQUEST)));
    }
  }

  /** From now on this connection counts as somebody's who is behind a proxy. */
  private void comeFor(Client asking) {
    if (!asking.equals(client)) {
      room.leave(this);
      client = asking;
      room.hold(this, BYTES);
    }
  }

  private void ask(Request request) {
    headers = shared.origins().headersFor(request);
    shared.answerer().accept(request, this);
  }

  @Override
  public void send(Answer answer) {
    if (state != State.ASKED) {
      return;
    }
    byte[] head = answer.head(headers);
    if (answer.kind() == Answer.Body.EVENTS && !isHead) {
      beginEvents(head);
      return;
    }
    enter(State.ANSWERED, limits.secondsMax(), this::evict);
    Bytes body = isHead ? Bytes.EMPTY : answer.body();
    int own = answer.kind() == Answer.Body.OWN ? body.size() : 0;
    room.hold(this, BYTES + head.length + own);
    if (state == State.ANSWERED) {
      write(Unpooled.wrappedBuffer(head, body.toArrayUnsafe()));
    }
  }

  /** Says goodbye once all is taken. */
  private void write(ByteBuf last) {
    channel
        .writeAndFlush(last)
        .addListener(sent -> {
          if (sent.isSuccess()) {
            sayGoodbye();
          }
        });
  }

  private void beginEvents(byte[] head) {
    enter(State.TELLING, limits.events().streamSecondsMax(), this::end);
    room.hold(this, STREAM_BYTES);
    if (state == State.TELLING) {
      shared.streams().hold(this, 1);
    }
    if (state == State.TELLING) {
      ignoreInput();
      tell(Bytes.wrap(head));
    }
  }

  @Override
  public void tell(Bytes event) {
    if (state != State.TELLING) {
      return;
    }
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    if (waiting == null || !channel.isWritable()) {
      evict();
      return;
    }
    var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(event.toArrayUnsafe()));
    if (state == State.TELLING) {
      room.hold(this, STREAM_BYTES + Math.toIntExact(waiting.totalPendingWriteBytes()));
    }
  }

  @Override
  public void end() {
    if (state == State.TELLING) {
      shared.streams().leave(this);
      enter(State.ANSWERED, limits.secondsMax(), this::evict);
      write(Unpooled.EMPTY_BUFFER);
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
      shared.streams().leave(this);
      var _ = channel.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    evict();
  }

  /** The network's or the client's fault, never worth a line in the log. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    evict();
  }
}
