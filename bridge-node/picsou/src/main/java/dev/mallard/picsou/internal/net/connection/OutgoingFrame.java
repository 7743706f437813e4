package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.buffer.Hold;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.wire.EncodedFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Copies a frame into a socket's native buffers, slice by slice. Netty would make that copy anyway,
 * and this way it never refers to a pooled array.
 */
final class OutgoingFrame {
  private final List<Bytes> parts;
  private final List<Hold> holds;
  private int remainingBytes;
  private int part;
  private int position;

  /**
   * Starts at the frame's first byte.
   *
   * @param holds the holds on the frame's bundle bodies, which the last slice releases
   */
  OutgoingFrame(EncodedFrame frame, List<Hold> holds) {
    this.parts = frame.parts();
    this.holds = holds;
    this.remainingBytes = frame.sizeBytes();
  }

  boolean hasRemaining() {
    return remainingBytes > 0;
  }

  /** Returns the next bytes, at most {@code bytesMax}, in a buffer that the caller owns. */
  ByteBuf nextSlice(ByteBufAllocator allocator, int bytesMax) {
    int sliceBytes = Math.min(remainingBytes, bytesMax);
    ByteBuf slice = allocator.directBuffer(sliceBytes);
    while (slice.readableBytes() < sliceBytes) {
      Bytes current = parts.get(part);
      int length = Math.min(current.size() - position, sliceBytes - slice.readableBytes());
      ByteBuf _ =
          PooledBytes.read(
              current, (array, at, _) -> slice.writeBytes(array, at + position, length));
      position += length;
      if (position == current.size()) {
        part++;
        position = 0;
      }
    }
    remainingBytes -= sliceBytes;
    if (remainingBytes == 0) {
      holds.forEach(Hold::release);
    }
    return slice;
  }
}
