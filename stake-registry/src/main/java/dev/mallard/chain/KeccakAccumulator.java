package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.crypto.digests.KeccakDigest;
import org.bouncycastle.util.BigIntegers;
import org.bouncycastle.util.Pack;

/**
 * The accumulator ([OUT-1]) as the EVM contracts compute it: {@code entryHash =
 * keccak256(abi.encode(source, destination, index, sender, recipient, gasLimit, flags, deadline,
 * fee, keccak256(payload)))}, {@code acc_i = keccak256(acc_(i-1) ‖ entryHash)}.
 */
public final class KeccakAccumulator implements Accumulator {
  private static final int WORD_BYTES = 32;
  private static final int WORDS = 10;

  /**
   * One reusable digest for each thread, because creating a digest costs about as much as hashing a
   * block of input. Finishing a hash resets the digest.
   */
  private static final ThreadLocal<KeccakDigest> DIGESTS =
      ThreadLocal.withInitial(() -> new KeccakDigest(256));

  @Override
  public Hash32 extend(StreamId stream, Hash32 acc, OutboxEntry entry) {
    return extend(acc, entryHash(stream, entry));
  }

  /** Returns the accumulator that follows {@code acc} for an entry with the given hash. */
  public static Hash32 extend(Hash32 acc, Hash32 entryHash) {
    byte[] pair = new byte[2 * WORD_BYTES];
    acc.copyTo(pair, 0);
    entryHash.copyTo(pair, WORD_BYTES);
    return keccak(pair);
  }

  /** Returns the hash of an entry of the given stream. */
  public Hash32 entryHash(StreamId stream, OutboxEntry entry) {
    return entryHash(stream, entry, keccak(entry.payload().toArrayUnsafe()));
  }

  static Hash32 entryHash(StreamId stream, OutboxEntry entry, Hash32 payloadHash) {
    byte[] words = new byte[WORDS * WORD_BYTES];
    putLong(words, 0, stream.source().value());
    putLong(words, 1, stream.destination().value());
    putLong(words, 2, entry.index());
    putBytes(words, 3, entry.sender());
    putBytes(words, 4, entry.recipient());
    putLong(words, 5, entry.gasLimit());
    putLong(words, 6, entry.flags());
    putLong(words, 7, entry.deadlineSeconds());
    putUnsigned(words, 8, entry.fee());
    payloadHash.copyTo(words, 9 * WORD_BYTES);
    return keccak(words);
  }

  /** Returns the keccak256 hash of the bytes. */
  public static Hash32 keccak(byte[] bytes) {
    KeccakDigest digest = DIGESTS.get();
    digest.update(bytes, 0, bytes.length);
    byte[] hash = new byte[WORD_BYTES];
    digest.doFinal(hash, 0);
    return Hash32.of(hash);
  }

  private static void putLong(byte[] words, int word, long value) {
    Pack.longToBigEndian(value, words, (word + 1) * WORD_BYTES - Long.BYTES);
  }

  private static void putBytes(byte[] words, int word, Bytes value) {
    byte[] bytes = value.toArrayUnsafe();
    if (bytes.length > WORD_BYTES) {
      throw new IllegalArgumentException("an account of " + bytes.length + " bytes");
    }
    System.arraycopy(bytes, 0, words, (word + 1) * WORD_BYTES - bytes.length, bytes.length);
  }

  private static void putUnsigned(byte[] words, int word, BigInteger value) {
    if (value.signum() < 0 || value.bitLength() > 8 * WORD_BYTES) {
      throw new IllegalArgumentException(value + " is not an unsigned 256-bit number");
    }
    BigIntegers.asUnsignedByteArray(value, words, word * WORD_BYTES, WORD_BYTES);
  }
}
