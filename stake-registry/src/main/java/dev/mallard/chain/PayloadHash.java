package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.apache.tuweni.bytes.Bytes;

/**
 * The algorithm that hashes an entry's payload; a flag of the entry selects it. Contracts support
 * only {@link #KECCAK}. With the other algorithms, the payload may be replaced by a
 * <i>reference</i>, a short value that contains the payload's digest, without changing the entry's
 * hash ([OUT-4]).
 */
public enum PayloadHash {
  /** Keccak-256, as the EVM computes it. */
  KECCAK(0),
  /**
   * SHA-256, for streams between ledgers that use signatures. It is several times faster than
   * keccak.
   */
  SHA_256(0x20),
  /**
   * The payload's length, CRC-32C and CRC-32, for streams between ledgers that run without
   * signatures.
   */
  CHECKSUM(0x40);

  private static final Bytes REFERENCE_PREFIX = Bytes.fromHexString("0x004d4c5244524546");

  private final int flag;

  PayloadHash(int flag) {
    this.flag = flag;
  }

  /** Returns the bit in {@link OutboxEntry#flags} that selects this algorithm. */
  public int flag() {
    return flag;
  }

  /** Returns the algorithm that an entry's flags select. */
  public static PayloadHash of(OutboxEntry entry) {
    return entry.has(SHA_256.flag) ? SHA_256 : entry.has(CHECKSUM.flag) ? CHECKSUM : KECCAK;
  }

  /**
   * Returns the digest of an entry's payload. If the payload was replaced by a {@link #reference},
   * returns the digest of the original payload.
   */
  public static Hash32 digestOf(OutboxEntry entry) {
    return referenceIn(entry).orElseGet(() -> of(entry).digest(entry.payload()));
  }

  /**
   * Returns the original payload's digest if the entry holds a {@link #reference} in place of its
   * payload, and empty otherwise.
   */
  public static Optional<Hash32> referenceIn(OutboxEntry entry) {
    Bytes payload = entry.payload();
    int prefixBytes = REFERENCE_PREFIX.size();
    return of(entry) != KECCAK
            && payload.size() == prefixBytes + Hash32.HASH_BYTES
            && payload.slice(0, prefixBytes).equals(REFERENCE_PREFIX)
        ? Optional.of(Hash32.of(payload.slice(prefixBytes).toArray()))
        : Optional.empty();
  }

  /**
   * Returns a reference: a fixed prefix followed by a payload's digest, which an entry can hold in
   * place of that payload.
   */
  public static Bytes reference(Hash32 digest) {
    return Bytes.concatenate(REFERENCE_PREFIX, Bytes.wrap(digest.toBytes()));
  }

  /** Returns the digest of a payload under this algorithm. */
  public Hash32 digest(Bytes payload) {
    byte[] bytes = payload.toArrayUnsafe();
    return switch (this) {
      case KECCAK -> KeccakAccumulator.keccak(bytes);
      case SHA_256 -> Hash32.of(Sha256.newDigest().digest(bytes));
      case CHECKSUM ->
          Hash32.of(
              ByteBuffer.allocate(Hash32.HASH_BYTES)
                  .putInt(bytes.length)
                  .putInt(sum(new CRC32C(), bytes))
                  .putInt(sum(new CRC32(), bytes))
                  .array());
    };
  }

  private static int sum(Checksum checksum, byte[] bytes) {
    checksum.update(bytes);
    return (int) checksum.getValue();
  }
}
