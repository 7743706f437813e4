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
 * How an entry's hash covers its payload; a flag of the entry selects it. Contracts know only
 * {@link #KECCAK}. With the others a <i>reference</i>, which names the digest, hashes like the
 * payload itself ([OUT-4]).
 */
public enum PayloadHash {
  /** As the EVM computes it. */
  KECCAK(0),
  /** Between ledgers that sign: several times faster than keccak. */
  SHA_256(0x20),
  /** Between ledgers that sign nothing: the length, CRC-32C and CRC-32. */
  CHECKSUM(0x40);

  private static final Bytes REFERENCE_PREFIX = Bytes.fromHexString("0x004d4c5244524546");

  private final int flag;

  PayloadHash(int flag) {
    this.flag = flag;
  }

  /** The bit in {@link OutboxEntry#flags}. */
  public int flag() {
    return flag;
  }

  /** The one that an entry's flags select. */
  public static PayloadHash of(OutboxEntry entry) {
    return entry.has(SHA_256.flag) ? SHA_256 : entry.has(CHECKSUM.flag) ? CHECKSUM : KECCAK;
  }

  /** The digest of an entry's payload, or of the payload that it refers to. */
  public static Hash32 digestOf(OutboxEntry entry) {
    return referenceIn(entry).orElseGet(() -> of(entry).digest(entry.payload()));
  }

  /** The digest that an entry names in place of its payload, if it does. */
  public static Optional<Hash32> referenceIn(OutboxEntry entry) {
    Bytes payload = entry.payload();
    int prefixBytes = REFERENCE_PREFIX.size();
    return of(entry) != KECCAK
            && payload.size() == prefixBytes + Hash32.HASH_BYTES
            && payload.slice(0, prefixBytes).equals(REFERENCE_PREFIX)
        ? Optional.of(Hash32.of(payload.slice(prefixBytes).toArray()))
        : Optional.empty();
  }

  /** What stands for the payload with this digest. */
  public static Bytes reference(Hash32 digest) {
    return Bytes.concatenate(REFERENCE_PREFIX, Bytes.wrap(digest.toBytes()));
  }

  /** Hashes bytes. */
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
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
