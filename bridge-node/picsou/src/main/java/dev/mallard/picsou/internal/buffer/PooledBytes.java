package dev.mallard.picsou.internal.buffer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.MutableBytes;
import org.jspecify.annotations.Nullable;

/**
 * Immutable bytes in an array that is reused once their owner has {@linkplain #release released}
 * them and every {@link Hold} has ended. Thread-safe.
 *
 * <p>A mistake in ownership cannot corrupt data. Reading too late throws {@link
 * IllegalStateException}, releasing twice does nothing, and bytes that are never released are
 * garbage collected. Slices and arrays that the methods of {@link Bytes} return are copies.
 *
 * <p>The static methods accept any {@link Bytes}, because bodies from the store are not pooled.
 */
public final class PooledBytes implements Bytes {
  /** A range shares its parent's array if it leaves at most 1/16 of the parent unused. */
  private static final int UNUSED_SHARE_MAX = 16;

  private final Lease lease;
  private final Hold owner;
  private final int offset;
  private final int size;

  /** Reads bytes in place. It must not modify the array, nor keep or return a view of it. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(byte[] array, int offset, int length);
  }

  /** Takes over one reference to the lease. */
  PooledBytes(Lease lease, int offset, int size) {
    this.lease = lease;
    this.owner = new Hold(lease);
    this.offset = offset;
    this.size = size;
  }

  /** Returns the {@code size} bytes that the writer puts into a buffer, which it must not keep. */
  public static PooledBytes write(int size, Consumer<ByteBuffer> writer) {
    byte[] array = ArrayPool.SHARED.take(size);
    ByteBuffer out = ByteBuffer.wrap(array, 0, size);
    writer.accept(out);
    if (out.position() != size) {
      // The rest would show the array's earlier content.
      throw new IllegalStateException("wrote " + out.position() + " of " + size + " bytes");
    }
    return new PooledBytes(new Lease(array), 0, size);
  }

  /**
   * Returns a range of the bytes, which the caller owns and which outlives their release. A small
   * range is copied, so that it does not keep a large array in memory.
   */
  public static PooledBytes range(Bytes bytes, int from, int length) {
    Objects.checkFromToIndex(from, from + length, bytes.size());
    if (bytes instanceof PooledBytes pooled
        && pooled.size - length <= pooled.size / UNUSED_SHARE_MAX) {
      byte[] _ = pooled.retain();
      return new PooledBytes(pooled.lease, pooled.offset + from, length);
    }
    return read(bytes, (array, at, _) -> write(length, out -> out.put(array, at + from, length)));
  }

  /** Passes the bytes to a reader, without a copy if they are pooled or a whole array. */
  public static <T> T read(Bytes bytes, Reader<T> reader) {
    if (!(bytes instanceof PooledBytes pooled)) {
      return reader.read(bytes.toArrayUnsafe(), 0, bytes.size());
    }
    byte[] array = pooled.retain();
    try {
      return reader.read(array, pooled.offset, pooled.size);
    } finally {
      pooled.lease.release();
    }
  }

  /** Keeps the bytes readable beyond their release, for work that finishes later. */
  public static Hold hold(Bytes bytes) {
    if (!(bytes instanceof PooledBytes pooled)) {
      return Hold.NONE;
    }
    byte[] _ = pooled.retain();
    return new Hold(pooled.lease);
  }

  /** Declares that the owner no longer needs the bytes. */
  public static void release(Bytes bytes) {
    if (bytes instanceof PooledBytes pooled) {
      pooled.owner.release();
    }
  }

  private byte[] retain() {
    byte[] array = lease.retain();
    if (array == null) {
      throw new IllegalStateException(size + " pooled bytes were used after their release");
    }
    return array;
  }

  /** Returns the size, which stays known after the release. */
  @Override
  public int size() {
    return size;
  }

  @Override
  public byte get(int index) {
    return read(this, (array, at, _) -> array[at + Objects.checkIndex(index, size)]);
  }

  @Override
  public Bytes slice(int from) {
    return slice(from, size - from);
  }

  @Override
  public Bytes slice(int from, int length) {
    return Bytes.wrap(copyOfRange(from, length));
  }

  @Override
  public Bytes copy() {
    return Bytes.wrap(toArray());
  }

  @Override
  public MutableBytes mutableCopy() {
    return MutableBytes.wrap(toArray());
  }

  @Override
  public byte[] toArray() {
    return copyOfRange(0, size);
  }

  private byte[] copyOfRange(int from, int length) {
    Objects.checkFromToIndex(from, from + length, size);
    return read(this, (array, at, _) -> Arrays.copyOfRange(array, at + from, at + from + length));
  }

  @Override
  public void appendTo(ByteBuffer out) {
    ByteBuffer _ = read(this, out::put);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Bytes bytes && Arrays.equals(toArray(), bytes.toArrayUnsafe());
  }

  @Override
  public int hashCode() {
    return copy().hashCode();
  }

  /** Returns only the size, because payloads may be confidential and must not reach a log. */
  @Override
  public String toString() {
    return "PooledBytes[" + size + " bytes]";
  }
}
