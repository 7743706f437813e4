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
import java.util.Arrays;
import org.apache.tuweni.bytes.Bytes;

/** Reads values from a range of a byte array. Each read first checks that enough bytes remain. */
final class WireReader {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final Bytes frame;
  private final int frameStart;
  private final byte[] bytes;
  private final int end;
  private int position;

  /** Creates a reader of a frame, whose content is in {@code bytes} from {@code frameStart} on. */
  WireReader(Bytes frame, byte[] bytes, int frameStart) {
    this(frame, bytes, frameStart, frameStart, frameStart + frame.size());
  }

  private WireReader(Bytes frame, byte[] bytes, int frameStart, int from, int end) {
    this.frame = frame;
    this.frameStart = frameStart;
    this.bytes = bytes;
    this.position = from;
    this.end = end;
  }

  /** Returns a reader of the next {@code length} bytes, and advances this reader past them. */
  WireReader slice(int length) throws MalformedException {
    int from = take(length);
    return new WireReader(frame, bytes, frameStart, from, from + length);
  }

  int remaining() {
    return end - position;
  }

  int u8() throws MalformedException {
    return bytes[take(1)] & 0xff;
  }

  int u16() throws MalformedException {
    int from = take(2);
    return (bytes[from] & 0xff) << 8 | (bytes[from + 1] & 0xff);
  }

  int i32() throws MalformedException {
    return (int) INTS.get(bytes, take(Integer.BYTES));
  }

  long i64() throws MalformedException {
    return (long) LONGS.get(bytes, take(Long.BYTES));
  }

  /** Reads a 32-bit length or count, which must be from {@code min} to {@code max}. */
  int size(String description, int min, int max) throws MalformedException {
    int value = i32();
    if (value < min || value > max) {
      throw new MalformedException(description + " is " + value + ", not in " + min + ".." + max);
    }
    return value;
  }

  /** Reads a 64-bit number, which must be at least {@code min}. */
  long atLeast(String description, long min) throws MalformedException {
    long value = i64();
    if (value < min) {
      throw new MalformedException(description + " is " + value + ", below " + min);
    }
    return value;
  }

  Epoch epoch() throws MalformedException {
    return new Epoch(atLeast("epoch", 1));
  }

  RsmId rsm() throws MalformedException {
    return new RsmId(atLeast("RSM id", 1));
  }

  StreamId stream() throws MalformedException {
    RsmId source = rsm();
    RsmId destination = rsm();
    if (source.equals(destination)) {
      throw new MalformedException("a stream from " + source + " to itself");
    }
    return new StreamId(source, destination);
  }

  Hash32 hash() throws MalformedException {
    return Hash32.of(bytes, take(Hash32.HASH_BYTES));
  }

  BridgeAddress address() throws MalformedException {
    return BridgeAddress.of(bytes, take(BridgeAddress.ADDRESS_BYTES));
  }

  /** Skips the remaining bytes, for content that only another wire version can decode. */
  void skipRest() {
    position = end;
  }

  /**
   * Reads the next bytes as a copy, so that a retained value does not keep the whole frame in
   * memory.
   */
  byte[] copy(int length) throws MalformedException {
    int from = take(length);
    return Arrays.copyOfRange(bytes, from, from + length);
  }

  /**
   * Reads the next {@code length} bytes into an array of exactly that size, which callers can later
   * get from {@code toArrayUnsafe} without another copy.
   */
  Bytes payload(int length) throws MalformedException {
    return Bytes.wrap(copy(length));
  }

  /** Reads the next bytes into pooled memory, without a copy if they nearly fill the frame. */
  PooledBytes pooled(int length) throws MalformedException {
    return PooledBytes.range(frame, take(length) - frameStart, length);
  }

  void checkEnd(String description) throws MalformedException {
    if (position != end) {
      throw new MalformedException((end - position) + " trailing bytes after " + description);
    }
  }

  private int take(int length) throws MalformedException {
    if (length < 0 || length > end - position) {
      throw new MalformedException(length + " bytes expected, " + (end - position) + " left");
    }
    int from = position;
    position += length;
    return from;
  }
}
