package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.buffer.GrowingBuffer;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * Splits a connection's byte stream into frames. It buffers at most one incomplete frame, in an
 * array that grows with the bytes received and not with the length that the peer declared. Not
 * thread-safe.
 */
public final class FrameAssembler {

  /** The result of a call to {@link #read}. */
  public sealed interface Step {
    /** The frame is still incomplete. All input was consumed, unless buffering was refused. */
    record NeedsMore() implements Step {}

    /**
     * A frame is complete. Any bytes after it remain in the input buffer.
     *
     * @param content the frame without its length prefix; the caller owns these pooled bytes
     */
    record Complete(Bytes content) implements Step {}

    /** The declared frame length is out of range, so the connection cannot be read any further. */
    record BadLength(int lengthBytes) implements Step {}
  }

  private static final Step NEEDS_MORE = new Step.NeedsMore();

  private final ByteBuffer prefix = ByteBuffer.allocate(WireFormat.FRAME_PREFIX_BYTES);
  private final GrowingBuffer content = new GrowingBuffer();
  private final IntPredicate mayBuffer;
  private int expected;

  public FrameAssembler() {
    this(_ -> true);
  }

  /**
   * Creates an assembler that asks before it begins to buffer an incomplete frame.
   *
   * @param mayBuffer takes the frame's length, possibly more than once. If it refuses, the frame's
   *     content stays in the input
   */
  public FrameAssembler(IntPredicate mayBuffer) {
    this.mayBuffer = mayBuffer;
  }

  /**
   * Returns whether an incomplete frame has begun. A peer that stalls in this state is slow or
   * malicious.
   */
  public boolean isMidFrame() {
    return prefix.position() > 0;
  }

  /** Returns the size of the buffer for the incomplete frame. */
  public int heldBytes() {
    return content.capacity();
  }

  /**
   * Consumes input up to the end of the current frame.
   *
   * @param frameBytesMax the maximum size of a frame's content
   */
  public Step read(ByteBuffer in, int frameBytesMax) {
    while (prefix.hasRemaining()) {
      if (!in.hasRemaining()) {
        return NEEDS_MORE;
      }
      prefix.put(in.get());
      if (!prefix.hasRemaining()) {
        expected = prefix.getInt(0);
        if (expected < 1 || expected > frameBytesMax) {
          return new Step.BadLength(expected);
        }
      }
    }
    boolean beginsBuffering = heldBytes() == 0 && in.remaining() < expected;
    if ((beginsBuffering && !mayBuffer.test(expected)) || !content.fill(in, expected)) {
      return NEEDS_MORE;
    }
    prefix.clear();
    return new Step.Complete(content.take());
  }
}
