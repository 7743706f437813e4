package dev.mallard.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.tuweni.bytes.Bytes;

/**
 * Splits a connection's byte stream into frames. It buffers at most one incomplete frame, in an
 * array that grows with the bytes received and not with the length that the peer declared. Not
 * thread-safe.
 */
public final class FrameAssembler {
  private static final int CONTENT_BYTES_FIRST = 16 << 10;
  private static final byte[] NONE = {};

  /** The result of a call to {@link #read}. */
  public sealed interface Step {
    /** All input was consumed, and the frame is still incomplete. */
    record NeedsMore() implements Step {}

    /**
     * A frame is complete. Any bytes after it remain in the input buffer.
     *
     * @param content the frame without its length prefix; the caller owns these bytes
     */
    record Complete(Bytes content) implements Step {}

    /** The declared frame length is out of range, so the connection cannot be read any further. */
    record BadLength(int lengthBytes) implements Step {}
  }

  private static final Step NEEDS_MORE = new Step.NeedsMore();

  private final ByteBuffer prefix = ByteBuffer.allocate(WireFormat.FRAME_PREFIX_BYTES);
  private byte[] content = NONE;
  private int expected;
  private int arrived;

  /**
   * Returns whether an incomplete frame has begun. A peer that stalls in this state is slow or
   * malicious.
   */
  public boolean isMidFrame() {
    return prefix.position() > 0;
  }

  /** Returns the size of the buffer for the incomplete frame. */
  public int heldBytes() {
    return content.length;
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
        content = new byte[Math.min(expected, Math.max(in.remaining(), CONTENT_BYTES_FIRST))];
        arrived = 0;
      }
    }
    takeContent(in);
    return arrived == expected ? complete() : NEEDS_MORE;
  }

  private void takeContent(ByteBuffer in) {
    int taken = Math.min(in.remaining(), expected - arrived);
    if (content.length - arrived < taken) {
      long doubled = 2L * content.length;
      content =
          Arrays.copyOf(content, (int) Math.min(expected, Math.max(doubled, arrived + taken)));
    }
    in.get(content, arrived, taken);
    arrived += taken;
  }

  private Step complete() {
    byte[] whole = content;
    content = NONE;
    prefix.clear();
    return new Step.Complete(Bytes.wrap(whole));
  }
}
