package dev.mallard.picsou.internal.kv;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.apache.tuweni.bytes.Bytes;

/**
 * Encodes one record at a time into a reused buffer. A write batch reads directly from that buffer,
 * which saves a copy of large records such as bundles. Not thread-safe.
 */
public final class RecordWriter {
  private static final int INITIAL_BYTES = 4 << 10;

  private final int recordBytesMax;
  private final byte[] hashBytes = new byte[Hash32.HASH_BYTES];
  private final IntFunction<ByteBuffer> buffers;
  private ByteBuffer buffer;

  /** Creates a writer that uses direct buffers. */
  public RecordWriter(int recordBytesMax) {
    this(recordBytesMax, ByteBuffer::allocateDirect);
  }

  /**
   * Creates a writer with a custom buffer allocator.
   *
   * @param buffers allocates a buffer of a given size, as {@link RecordStore#newBuffer} does
   */
  public RecordWriter(int recordBytesMax, IntFunction<ByteBuffer> buffers) {
    this.recordBytesMax = recordBytesMax;
    this.buffers = buffers;
    this.buffer = buffers.apply(INITIAL_BYTES);
  }

  /** Resets the buffer to its initial size, to release the memory that a large record needed. */
  public void shrink() {
    buffer = buffers.apply(INITIAL_BYTES);
  }

  /** Begins a record with its format version, 1 to 255. */
  public RecordWriter begin(int version) {
    buffer.clear();
    return u8(version);
  }

  /** Returns the finished record, which is valid until the next call of {@link #begin}. */
  ByteBuffer end() {
    return buffer.flip();
  }

  /** Returns a copy of the finished record as an array. */
  public byte[] endArray() {
    byte[] bytes = new byte[buffer.position()];
    buffer.flip().get(bytes);
    return bytes;
  }

  /** Writes the lowest byte of {@code value}. */
  public RecordWriter u8(int value) {
    ensureCapacity(Byte.BYTES).put((byte) value);
    return this;
  }

  /**
   * Writes an unsigned big-endian 16-bit number. Throws {@code IllegalArgumentException} if the
   * value is out of range.
   */
  public RecordWriter u16(int value) {
    if (value < 0 || value > 0xffff) {
      throw new IllegalArgumentException(value + " does not fit 16 bits");
    }
    ensureCapacity(Short.BYTES).putShort((short) value);
    return this;
  }

  /** Writes a big-endian 32-bit word. */
  public RecordWriter u32(int value) {
    ensureCapacity(Integer.BYTES).putInt(value);
    return this;
  }

  /** Writes a big-endian 64-bit word. */
  public RecordWriter u64(long value) {
    ensureCapacity(Long.BYTES).putLong(value);
    return this;
  }

  /** Writes a 32-byte hash. */
  public RecordWriter hash(Hash32 hash) {
    hash.copyTo(hashBytes, 0);
    ensureCapacity(Hash32.HASH_BYTES).put(hashBytes);
    return this;
  }

  /** Writes a 20-byte address. */
  public RecordWriter address(BridgeAddress address) {
    return raw(address.toBytes());
  }

  /** Writes bytes without a length prefix. */
  public RecordWriter raw(Bytes bytes) {
    bytes.appendTo(ensureCapacity(bytes.size()));
    return this;
  }

  /** Writes bytes without a length prefix. */
  public RecordWriter raw(byte[] bytes) {
    ensureCapacity(bytes.length).put(bytes);
    return this;
  }

  /** Writes bytes with a 32-bit length prefix. */
  public RecordWriter blob(Bytes bytes) {
    return u32(bytes.size()).raw(bytes);
  }

  private ByteBuffer ensureCapacity(int bytes) {
    if (bytes > buffer.remaining()) {
      grow(bytes);
    }
    return buffer;
  }

  private void grow(int bytes) {
    long needed = (long) buffer.position() + bytes;
    if (needed > recordBytesMax) {
      throw new IllegalArgumentException(
          "a record of more than " + recordBytesMax + " bytes; lower the bundle limits");
    }
    long doubled = Math.max(needed, 2L * buffer.capacity());
    ByteBuffer larger = buffers.apply((int) Math.min(doubled, recordBytesMax));
    buffer = larger.put(buffer.flip());
  }
}
