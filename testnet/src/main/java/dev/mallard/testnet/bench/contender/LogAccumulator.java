package dev.mallard.testnet.bench.contender;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;
import org.apache.tuweni.bytes.Bytes;

/**
 * Accumulators ([OUT-1]) for the benchmark's replicated log. No contract has to verify them, so
 * instead of keccak they use hardware-accelerated functions: SHA-256 if replicas may be Byzantine,
 * otherwise a checksum.
 */
enum LogAccumulator implements Accumulator {
  /** SHA-256, for clusters with Byzantine replicas. */
  HASH {
    @Override
    Hash32 digest(Hash32 acc, long index, Bytes payload) {
      try {
        MessageDigest sha = MessageDigest.getInstance("SHA-256");
        sha.update(acc.toBytes());
        sha.update(ByteBuffer.allocate(Long.BYTES).putLong(0, index));
        payload.update(sha);
        return Hash32.of(sha.digest());
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("SHA-256 is not available", e);
      }
    }
  },
  /** CRC-32C, for clusters with crash faults only. */
  CHECKSUM {
    @Override
    Hash32 digest(Hash32 acc, long index, Bytes payload) {
      CRC32C checksum = new CRC32C();
      checksum.update(acc.toBytes());
      checksum.update(payload.toArrayUnsafe());
      byte[] next = new byte[Hash32.HASH_BYTES];
      ByteBuffer.wrap(next).putLong(index).putLong(checksum.getValue());
      return Hash32.of(next);
    }
  };

  abstract Hash32 digest(Hash32 acc, long index, Bytes payload);

  @Override
  public Hash32 extend(StreamId stream, Hash32 acc, OutboxEntry entry) {
    return digest(acc, entry.index(), entry.payload());
  }
}
