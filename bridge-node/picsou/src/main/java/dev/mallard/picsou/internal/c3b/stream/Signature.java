package dev.mallard.picsou.internal.c3b.stream;

import org.apache.tuweni.bytes.Bytes;

/**
 * A secp256k1 signature in the 64-byte compact form of EIP-2098: r, then s with the y parity in its
 * top bit. A valid s is in the lower half of the group order.
 */
public record Signature(Bytes compact) {
  /** The length of a signature in bytes. */
  public static final int BYTES = 64;

  public Signature {
    if (compact.size() != BYTES) {
      throw new IllegalArgumentException(
          "a signature of " + compact.size() + " bytes, not " + BYTES);
    }
  }

  /**
   * Hashes only the last eight bytes of r and of s. These suffice to distinguish signatures, and
   * keep frequent hash table lookups cheap.
   */
  @Override
  public int hashCode() {
    return Long.hashCode(
        compact.getLong(BYTES / 2 - Long.BYTES) ^ compact.getLong(BYTES - Long.BYTES));
  }
}
