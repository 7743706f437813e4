package dev.mallard.picsou.internal.kv;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a stored record. Every length is checked, so that damage causes a {@link
 * StoreException} and never a huge allocation.
 */
public final class RecordReader {
  private final byte[] record;
  private final ByteBuffer buffer;
  private final Supplier<String> description;

  /**
   * Creates a reader at the start of a record.
   *
   * @param description describes the store's folder and the record, for error messages
   */
  public RecordReader(byte[] record, Supplier<String> description) {
    this.record = record;
    this.buffer = ByteBuffer.wrap(record);
    this.description = description;
  }

  /**
   * Decodes a record's fields. The reader turns an {@code IllegalArgumentException} for an invalid
   * value into a {@link StoreException}.
   */
  public interface Decoder<T> {
    T decode(RecordReader reader) throws StoreException;
  }

  /** Checks the format version and decodes the whole record. Trailing bytes count as damage. */
  public <T> T decodeAll(int version, Decoder<T> decoder) throws StoreException {
    T value = decodePrefix(version, decoder);
    if (buffer.hasRemaining()) {
      throw damaged(buffer.remaining() + " trailing bytes", null);
    }
    return value;
  }

  /** Checks the format version and decodes a prefix of the record. */
  public <T> T decodePrefix(int version, Decoder<T> decoder) throws StoreException {
    int found = u8();
    if (found > version) {
      throw StoreFailures.newerVersion(
          description.get(), "record version " + found + ", this program reads " + version);
    }
    if (found != version) {
      throw damaged("record version " + found + ", this program knows " + version, null);
    }
    try {
      return decoder.decode(this);
    } catch (IllegalArgumentException invalid) {
      throw damaged(String.valueOf(invalid.getMessage()), invalid);
    }
  }

  /** Reads an unsigned byte. */
  public int u8() throws StoreException {
    return require(Byte.BYTES).get() & 0xff;
  }

  /** Reads an unsigned big-endian 16-bit number. */
  public int u16() throws StoreException {
    return require(Short.BYTES).getShort() & 0xffff;
  }

  /** Reads a big-endian 32-bit word. */
  public int u32() throws StoreException {
    return require(Integer.BYTES).getInt();
  }

  /** Reads a big-endian 64-bit word. */
  public long u64() throws StoreException {
    return require(Long.BYTES).getLong();
  }

  /** Reads a 32-byte hash. */
  public Hash32 hash() throws StoreException {
    int at = require(Hash32.HASH_BYTES).position();
    buffer.position(at + Hash32.HASH_BYTES);
    return Hash32.of(record, at);
  }

  /** Reads a 20-byte address. */
  public BridgeAddress address() throws StoreException {
    int at = require(BridgeAddress.ADDRESS_BYTES).position();
    buffer.position(at + BridgeAddress.ADDRESS_BYTES);
    return BridgeAddress.of(record, at);
  }

  /** Reads {@code length} bytes, and returns a view of the record instead of a copy. */
  public Bytes raw(int length) throws StoreException {
    int at = require(length).position();
    buffer.position(at + length);
    return length == 0 ? Bytes.EMPTY : Bytes.wrap(record, at, length);
  }

  /**
   * Reads bytes that are prefixed with their 32-bit length, and returns a view of the record
   * instead of a copy.
   */
  public Bytes blob() throws StoreException {
    return raw(u32());
  }

  private ByteBuffer require(int bytes) throws StoreException {
    if (bytes < 0 || bytes > buffer.remaining()) {
      throw damaged("unexpected end of record", null);
    }
    return buffer;
  }

  private StoreException damaged(String reason, @Nullable Throwable cause) {
    String message =
        description.get() + " is damaged: " + reason + ". " + StoreFailures.REMEDY_DAMAGED;
    return cause == null ? new StoreException(message) : new StoreException(message, cause);
  }
}
