package dev.mallard.net;

import dev.mallard.wire.EncodedFrame;
import dev.mallard.wire.FrameCodec;
import dev.mallard.wire.PeerMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fills frames from a peer's queue and writes them ([SEND-1]). Everything queued by the time the
 * event loop gets to it shares frames; what the socket does not take waits in the queue, where it
 * is bounded.
 */
final class FrameOutlet {
  /** Then other connections of the event loop have their turn. */
  private static final int FRAMES_PER_TURN_MAX = 16;

  private final NetSocket socket;
  private final EventLoop loop;
  private final FrameCodec codec;
  private final NetLimits.Outbound limits;
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final IntSupplier inFlightShare;
  private int inFlightBytes;

  /** What is left of the frame being written. */
  private ByteBuf rest = Unpooled.EMPTY_BUFFER;

  private @Nullable OutboundQueue queue;
  private boolean closed;
  private long wroteNanos = System.nanoTime();

  /** {@code inFlightShare} may change with the number of peers. */
  FrameOutlet(
      NetSocket socket, FrameCodec codec, NetLimits.Outbound limits, IntSupplier inFlightShare) {
    this.socket = socket;
    this.loop = VertxInternals.netty(socket).channel().eventLoop();
    this.codec = codec;
    this.limits = limits;
    this.inFlightShare = inFlightShare;
    // Not at once: what is written while the socket reports itself drained isn't flushed, and so
    // never fills it.
    socket.drainHandler(ignored -> sendSoon());
  }

  /** Something was queued. Any thread. */
  void sendSoon() {
    if (scheduled.compareAndSet(false, true)) {
      loop.execute(this::drain);
    }
  }

  /** From now on what is queued there is sent. */
  void open(OutboundQueue opened) {
    queue = opened;
  }

  /** Past the queue, in one frame: what is said before messages flow. */
  void sendFirst(List<PeerMessage> messages) {
    write(encode(messages));
  }

  void close() {
    closed = true;
    rest = Unpooled.EMPTY_BUFFER;
  }

  long idleNanos(long nowNanos) {
    return nowNanos - wroteNanos;
  }

  /** In slices: TLS copies all that it is given, and a broadcast is given to every socket. */
  private void drain() {
    scheduled.set(false);
    int share = inFlightShare.getAsInt();
    if (share != inFlightBytes) {
      inFlightBytes = share;
      socket.setWriteQueueMaxSize(share);
    }
    for (int frames = 0; queue != null && !closed && !socket.writeQueueFull(); frames++) {
      if (frames == FRAMES_PER_TURN_MAX) {
        sendSoon();
        return;
      }
      if (!rest.isReadable()) {
        List<PeerMessage> messages =
            queue.takeFrame(limits.frameBytes(), codec.limits().frameMessagesMax());
        if (messages.isEmpty()) {
          return;
        }
        rest = encode(messages);
      }
      write(nextSlice());
    }
  }

  private ByteBuf nextSlice() {
    if (rest.readableBytes() > inFlightBytes) {
      return rest.readRetainedSlice(inFlightBytes);
    }
    ByteBuf last = rest;
    rest = Unpooled.EMPTY_BUFFER;
    return last;
  }

  private ByteBuf encode(List<PeerMessage> messages) {
    EncodedFrame frame = codec.encode(messages);
    return Unpooled.wrappedBuffer(frame.parts().toArray(byte[][]::new));
  }

  private void write(ByteBuf bytes) {
    // A failure shows as the end of the connection.
    VertxInternals.write(socket, bytes);
    wroteNanos = System.nanoTime();
  }
}
