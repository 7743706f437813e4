package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.apache.tuweni.bytes.Bytes;

/**
 * The algorithm by which an entry's hash covers its payload; a flag of the entry selects it.
 * Contracts support only {@link #KECCAK}. With the other algorithms, a <i>reference</i> that
 * contains the payload's digest hashes like the payload itself ([OUT-4]).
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

  /** Returns the digest of an entry's payload, or of the payload that the entry refers to. */
  public static Hash32 digestOf(OutboxEntry entry) {
    return referenceIn(entry).orElseGet(() -> of(entry).digest(entry.payload()));
  }

  /**
   * Returns the digest in an entry's payload if that payload is a reference, and empty otherwise.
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

  /** Returns the reference that stands in for the payload with the given digest. */
  public static Bytes reference(Hash32 digest) {
    return Bytes.concatenate(REFERENCE_PREFIX, Bytes.wrap(digest.toBytes()));
  }

  /** Returns the digest of a payload under this algorithm. */
  public Hash32 digest(Bytes payload) {
    byte[] bytes = payload.toArrayUnsafe();
    return switch (this) {
      case KECCAK -> KeccakAccumulator.keccak(bytes);
      case SHA_256 -> Hash32.of(sha256().digest(bytes));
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

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime lacks SHA-256", e);
    }
  }
}
