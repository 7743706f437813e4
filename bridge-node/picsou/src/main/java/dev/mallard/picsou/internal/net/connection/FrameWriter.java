package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.flow.OutboundQueue;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.picsou.internal.wire.FrameCodec;
import dev.mallard.picsou.internal.wire.PeerMessage;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the messages of a peer's queue into frames and writes them to the socket ([SEND-1]). Each
 * write batches the messages that have accumulated since the previous write. While the socket is
 * full, messages stay in the bounded queue.
 */
final class FrameWriter {
  /**
   * The maximum number of writes before the writer yields to the event loop's other connections.
   */
  private static final int FRAMES_PER_TURN_MAX = 16;

  /** The largest write. A slice of this size is still in the processor's cache when it is sent. */
  private static final int SLICE_BYTES_MAX = 64 << 10;

  private final NetSocket socket;
  private final EventLoop loop;
  private final FrameCodec codec;
  private final NetLimits.Outbound limits;
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final IntSupplier inFlightShare;
  private int inFlightBytes;

  /** The frame that is partly written, if any. */
  private @Nullable OutgoingFrame unfinished;

  private @Nullable OutboundQueue queue;
  private boolean closed;
  private long lastWriteNanos = System.nanoTime();

  /**
   * Creates a writer for a socket.
   *
   * @param inFlightShare supplies the size limit of the socket's write queue in bytes, which
   *     changes with the number of peers
   */
  FrameWriter(
      NetSocket socket, FrameCodec codec, NetLimits.Outbound limits, IntSupplier inFlightShare) {
    this.socket = socket;
    this.loop = VertxInternals.netty(socket).channel().eventLoop();
    this.codec = codec;
    this.limits = limits;
    this.inFlightShare = inFlightShare;
    // Write in a later task, not in the drain handler. Vert.x holds back writes made in that
    // handler, so the socket would never report that it is full and writing would not pause.
    socket.drainHandler(ignored -> sendSoon());
  }

  /** Schedules a write of the queued messages. May be called on any thread. */
  void sendSoon() {
    if (scheduled.compareAndSet(false, true)) {
      loop.execute(this::drain);
    }
  }

  /** Attaches the queue from which messages are sent. */
  void open(OutboundQueue opened) {
    queue = opened;
  }

  /**
   * Writes the messages as one frame, bypassing the queue. Used for the Hello, the wire version
   * announcement and peer discovery.
   */
  void sendDirectly(List<PeerMessage> messages) {
    write(new OutgoingFrame(codec.encode(messages), List.of()), Integer.MAX_VALUE);
  }

  void close() {
    closed = true;
    unfinished = null;
  }

  long idleNanos(long nowNanos) {
    return nowNanos - lastWriteNanos;
  }

  /**
   * Writes queued messages until the queue is empty or the socket is full. Large frames are written
   * in slices to bound memory: whatever is written is copied, so a broadcast would otherwise be
   * copied in full for every peer.
   */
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
      OutgoingFrame frame = unfinished;
      if (frame == null) {
        OutboundQueue.Frame next =
            queue.takeFrame(limits.frameBytes(), codec.limits().frameMessagesMax());
        if (next.messages().isEmpty()) {
          return;
        }
        frame = new OutgoingFrame(codec.encode(next.messages()), next.bodies());
      }
      write(frame, Math.min(inFlightBytes, SLICE_BYTES_MAX));
      unfinished = frame.hasRemaining() ? frame : null;
    }
  }

  private void write(OutgoingFrame frame, int bytesMax) {
    ByteBuf bytes = frame.nextSlice(VertxInternals.netty(socket).alloc(), bytesMax);
    // A failed write surfaces as a closed connection.
    VertxInternals.write(socket, bytes);
    lastWriteNanos = System.nanoTime();
  }
}
