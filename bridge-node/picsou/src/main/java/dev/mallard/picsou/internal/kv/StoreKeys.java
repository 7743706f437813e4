package dev.mallard.picsou.internal.kv;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds and parses record keys. Numbers in keys are big-endian, so that RocksDB's byte order
 * equals numeric order.
 */
public final class StoreKeys {
  public static final int STREAM_BYTES = 2 * Long.BYTES;
  public static final int SEQUENCE_BYTES = STREAM_BYTES + Long.BYTES;

  private StoreKeys() {}

  /** Returns the key of a record that exists once for each stream. */
  public static byte[] stream(StreamId stream) {
    return ByteBuffer.allocate(STREAM_BYTES)
        .putLong(stream.source().value())
        .putLong(stream.destination().value())
        .array();
  }

  /**
   * Returns the key of a stream's numbered record: a bundle by sequence, a message by index, or a
   * validator set by epoch.
   */
  public static byte[] numbered(StreamId stream, long number) {
    return ByteBuffer.allocate(SEQUENCE_BYTES)
        .putLong(stream.source().value())
        .putLong(stream.destination().value())
        .putLong(number)
        .array();
  }

  /** Returns a key that consists of a prefix and a number. */
  public static byte[] numbered(Bytes prefix, long number) {
    ByteBuffer key = ByteBuffer.allocate(prefix.size() + Long.BYTES);
    prefix.appendTo(key);
    return key.putLong(number).array();
  }

  /** Returns the key of a record about one replica of the stream's source. */
  public static byte[] ofReplica(StreamId stream, BridgeAddress key) {
    return Bytes.concatenate(Bytes.wrap(stream(stream)), Bytes.wrap(key.toBytes())).toArray();
  }

  /** Returns the exclusive upper bound for a scan of a stream's keys. */
  public static byte[] streamEnd(StreamId stream) {
    return numbered(stream, -1);
  }

  /** Returns the last 8 bytes of a key as a big-endian number. */
  public static long numberAtEnd(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }

  /**
   * Returns the stream at the start of a key. Throws {@code IllegalArgumentException} if those
   * bytes are not a valid stream id.
   */
  public static StreamId streamOf(byte[] key) {
    ByteBuffer words = ByteBuffer.wrap(key);
    return new StreamId(new RsmId(words.getLong()), new RsmId(words.getLong()));
  }
}
