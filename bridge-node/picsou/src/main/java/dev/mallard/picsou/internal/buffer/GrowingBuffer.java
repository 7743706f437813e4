package dev.mallard.picsou.internal.buffer;

import java.nio.ByteBuffer;

/**
 * Collects a declared number of bytes as they arrive. Its memory grows with the bytes received, so
 * a peer cannot occupy much by merely declaring a length ([G-4]). Not thread-safe.
 */
public final class GrowingBuffer {
  /** The factor by which the array grows. All steps together copy at most 1/3 of the bytes. */
  private static final int GROWTH = 4;

  private static final byte[] NONE = {};

  private byte[] array = NONE;
  private int size;

  /**
   * Consumes input until the buffer has {@code length} bytes, and returns whether it has them.
   *
   * @param length the declared length, which must stay the same until {@link #take}
   */
  public boolean fill(ByteBuffer in, int length) {
    int taken = Math.min(in.remaining(), length - size);
    if (size + taken > array.length) {
      grow(size + taken, length);
    }
    in.get(array, size, taken);
    size += taken;
    return size == length;
  }

  private void grow(int needed, int length) {
    int capacity = length;
    while (capacity / GROWTH >= Math.max(needed, ArrayPool.BYTES_MIN)) {
      capacity /= GROWTH;
    }
    byte[] larger = ArrayPool.SHARED.take(capacity);
    System.arraycopy(array, 0, larger, 0, size);
    ArrayPool.SHARED.recycle(array);
    array = larger;
  }

  /** Returns the memory that the buffer occupies. */
  public int capacity() {
    return array.length;
  }

  /** Empties the buffer, and returns its bytes, which the caller then owns. */
  public PooledBytes take() {
    PooledBytes bytes = new PooledBytes(new Lease(array), 0, size);
    array = NONE;
    size = 0;
    return bytes;
  }
}
