package dev.mallard.evm.message;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import org.apache.tuweni.bytes.Bytes;

/** How the EVM contracts identify refunds among sent entries. */
public final class SentEntries {
  private SentEntries() {}

  /**
   * Returns a transfer's refund ID: a hash of its index and payload, as {@code
   * SystemPayload.refundOf} computes it.
   */
  public static Hash32 refundOf(long index, Bytes payload) {
    byte[] words = new byte[2 * Hash32.HASH_BYTES];
    ByteBuffer.wrap(words).putLong(Hash32.HASH_BYTES - Long.BYTES, index);
    KeccakAccumulator.keccak(payload.toArray()).copyTo(words, Hash32.HASH_BYTES);
    return KeccakAccumulator.keccak(words);
  }
}
