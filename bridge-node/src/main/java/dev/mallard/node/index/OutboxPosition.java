package dev.mallard.node.index;

import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import org.apache.tuweni.bytes.Bytes;

/**
 * A verified position in an outgoing stream, at the end of a bundle.
 *
 * @param count the number of entries up to here
 * @param acc the accumulator after them
 * @param sequence the number of the bundle that ends here
 * @param epoch the epoch of the following bundle
 * @param block a block at or after that of entry {@code count}
 */
public record OutboxPosition(long count, Hash32 acc, long sequence, long epoch, long block) {
  private static final int NUMBERS_BYTES = 4 * Long.BYTES;

  Bytes encode() {
    ByteBuffer out = ByteBuffer.allocate(NUMBERS_BYTES + Hash32.HASH_BYTES);
    out.putLong(count).putLong(sequence).putLong(epoch).putLong(block).put(acc.toBytes());
    return Bytes.wrap(out.array());
  }

  static OutboxPosition decode(Bytes record) {
    ByteBuffer in = ByteBuffer.wrap(record.toArray());
    Hash32 acc = Hash32.of(record.slice(NUMBERS_BYTES).toArray());
    return new OutboxPosition(in.getLong(), acc, in.getLong(), in.getLong(), in.getLong());
  }
}
