package dev.mallard.picsou.internal.wire;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Collects written values in a list of arrays. Small values share an array, and large payloads are
 * added without a copy.
 */
final class WireWriter {
  /**
   * The minimum size of a payload that is added by reference. Smaller payloads are cheaper to copy.
   */
  private static final int WRAPPED_BYTES_MIN = 4096;

  private static final int CHUNK_BYTES_FIRST = 512;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final List<Bytes> parts = new ArrayList<>();
  private byte[] chunk = new byte[CHUNK_BYTES_FIRST];
  private int used;

  /** Begins a message by writing its type and the length of its content. */
  WireWriter begin(int type, int length) {
    return u8(type).i32(length);
  }

  WireWriter u8(int value) {
    int offset = reserve(1);
    chunk[offset] = (byte) value;
    return this;
  }

  WireWriter u16(int value) {
    int offset = reserve(2);
    chunk[offset] = (byte) (value >>> 8);
    chunk[offset + 1] = (byte) value;
    return this;
  }

  WireWriter i32(int value) {
    int offset = reserve(Integer.BYTES);
    INTS.set(chunk, offset, value);
    return this;
  }

  WireWriter i64(long value) {
    int offset = reserve(Long.BYTES);
    LONGS.set(chunk, offset, value);
    return this;
  }

  WireWriter epoch(Epoch epoch) {
    return i64(epoch.number());
  }

  WireWriter rsm(RsmId rsm) {
    return i64(rsm.value());
  }

  WireWriter stream(StreamId stream) {
    return rsm(stream.source()).rsm(stream.destination());
  }

  WireWriter hash(Hash32 hash) {
    int offset = reserve(Hash32.HASH_BYTES);
    hash.copyTo(chunk, offset);
    return this;
  }

  WireWriter address(BridgeAddress address) {
    int offset = reserve(BridgeAddress.ADDRESS_BYTES);
    address.copyTo(chunk, offset);
    return this;
  }

  WireWriter bytes(Bytes value) {
    if (value.size() >= WRAPPED_BYTES_MIN) {
      endChunk();
      // A view is copied here once, instead of for each slice that is written.
      parts.add(value instanceof PooledBytes ? value : Bytes.wrap(value.toArrayUnsafe()));
    } else {
      int offset = reserve(value.size());
      System.arraycopy(value.toArrayUnsafe(), 0, chunk, offset, value.size());
    }
    return this;
  }

  /** Returns all written bytes, in order. Nothing may be written afterwards. */
  List<Bytes> parts() {
    endChunk();
    return parts;
  }

  private void endChunk() {
    if (used > 0) {
      parts.add(Bytes.wrap(used == chunk.length ? chunk : Arrays.copyOf(chunk, used)));
      chunk = new byte[CHUNK_BYTES_FIRST];
      used = 0;
    }
  }

  /**
   * Reserves {@code length} bytes in the array that is being filled, growing that array if
   * necessary, and returns their offset.
   */
  private int reserve(int length) {
    if (chunk.length - used < length) {
      chunk = Arrays.copyOf(chunk, Math.max(chunk.length * 2, used + length));
    }
    int offset = used;
    used += length;
    return offset;
  }
}
