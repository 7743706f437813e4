package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.wire.FrameAssembler;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.apache.tuweni.bytes.Bytes;

/**
 * Splits the bytes from a socket into frames, and can be paused for backpressure. Confined to the
 * connection's event loop.
 */
final class FrameReader {
  /** Receives the frames that are read from a socket. */
  interface Sink {
    /** Returns the size limit of the next frame. */
    int frameBytesMax();

    /** Returns true if an incomplete frame may be buffered, or else pauses or closes the reader. */
    boolean reserveOrPause(int frameBytes);

    /** Handles a frame, whose bytes are readable only during the call. */
    void onFrame(Bytes content);

    void onBadLength(int lengthBytes);
  }

  private final Sink sink;
  private final FrameAssembler assembler;
  private final ArrayDeque<ByteBuf> backlog = new ArrayDeque<>();
  private boolean paused;
  private boolean closed;
  private boolean midFrame;
  private long midFrameSinceNanos;

  FrameReader(Sink sink) {
    this.sink = sink;
    this.assembler = new FrameAssembler(sink::reserveOrPause);
  }

  /** Processes bytes from the socket, and takes ownership of the buffer. */
  void onBytes(ByteBuf in, long nowNanos) {
    backlog.add(in);
    processBacklog(nowNanos);
  }

  /** Stops delivering frames until {@link #resume}. Bytes that have already arrived are kept. */
  void pause() {
    paused = true;
  }

  void resume(long nowNanos) {
    paused = false;
    midFrameSinceNanos = nowNanos;
    processBacklog(nowNanos);
  }

  boolean isPaused() {
    return paused;
  }

  void close() {
    closed = true;
    ByteBuf next = backlog.poll();
    while (next != null) {
      next.release();
      next = backlog.poll();
    }
  }

  /**
   * Returns how long the current frame has been incomplete, or 0 if there is no partial frame or
   * reading is paused. The time restarts when reading resumes.
   */
  long partialNanos(long nowNanos) {
    return midFrame && !paused ? nowNanos - midFrameSinceNanos : 0;
  }

  /** Returns the memory that the current partial frame occupies. */
  int partialBytes() {
    return assembler.heldBytes();
  }

  private void processBacklog(long nowNanos) {
    while (!closed && !paused) {
      ByteBuf next = backlog.poll();
      if (next == null) {
        break;
      }
      readFrames(next);
    }
    if (assembler.isMidFrame() && !midFrame) {
      midFrameSinceNanos = nowNanos;
    }
    midFrame = assembler.isMidFrame();
  }

  private void readFrames(ByteBuf buffer) {
    boolean hasMore = true;
    while (hasMore && !closed && !paused) {
      ByteBuffer in = buffer.nioBuffer();
      FrameAssembler.Step step = assembler.read(in, sink.frameBytesMax());
      buffer.skipBytes(buffer.readableBytes() - in.remaining());
      switch (step) {
        case FrameAssembler.Step.NeedsMore more -> hasMore = false;
        case FrameAssembler.Step.Complete(Bytes content) -> {
          midFrame = false;
          sink.onFrame(content);
          PooledBytes.release(content);
        }
        case FrameAssembler.Step.BadLength(int lengthBytes) -> {
          sink.onBadLength(lengthBytes);
          hasMore = false;
        }
      }
    }
    if (paused && !closed && buffer.isReadable()) {
      backlog.addFirst(buffer);
    } else {
      buffer.release();
    }
  }
}
