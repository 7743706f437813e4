package dev.mallard.store.kv;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import org.apache.tuweni.bytes.Bytes;

/** Keys: big-endian words, so that RocksDB's byte order is the order of numbers. */
public final class StoreKeys {
  public static final int STREAM_BYTES = 2 * Long.BYTES;
  public static final int SEQUENCE_BYTES = STREAM_BYTES + Long.BYTES;

  private StoreKeys() {}

  /** Of what a stream has once. */
  public static byte[] stream(StreamId stream) {
    return ByteBuffer.allocate(STREAM_BYTES)
        .putLong(stream.source().value())
        .putLong(stream.destination().value())
        .array();
  }

  /** Of a bundle by sequence, a message by index, or a stake table by epoch. */
  public static byte[] numbered(StreamId stream, long number) {
    return ByteBuffer.allocate(SEQUENCE_BYTES)
        .putLong(stream.source().value())
        .putLong(stream.destination().value())
        .putLong(number)
        .array();
  }

  /** A prefix and a number. */
  public static byte[] numbered(Bytes prefix, long number) {
    ByteBuffer key = ByteBuffer.allocate(prefix.size() + Long.BYTES);
    prefix.appendTo(key);
    return key.putLong(number).array();
  }

  /** Of what is kept of one replica of the stream's source. */
  public static byte[] named(StreamId stream, BridgeAddress key) {
    return Bytes.concatenate(Bytes.wrap(stream(stream)), Bytes.wrap(key.toBytes())).toArray();
  }

  /** Behind every key of a stream. */
  public static byte[] streamEnd(StreamId stream) {
    return numbered(stream, -1);
  }

  /** The last word of a key that ends with a number. */
  public static long numberAtEnd(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }

  /** The stream of a key that begins with one; IllegalArgumentException for impossible ones. */
  public static StreamId streamOf(byte[] key) {
    ByteBuffer words = ByteBuffer.wrap(key);
    return new StreamId(new RsmId(words.getLong()), new RsmId(words.getLong()));
  }
}
