package dev.mallard.testnet.sim.plan;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.sim.chain.SeededRandom;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A fake of secp256k1 for the simulator, which is far cheaper to compute. A signature consists of
 * the signer's address, zeros, and a 64-bit tag mixed from the digest, the address and a constant.
 *
 * <p>The scheme is not secure, but it has the properties that the protocol relies on: a signature
 * matches one digest and one address, and changing any bit invalidates it. Forgery would be easy,
 * but the simulator creates valid signatures only from a private key.
 */
public final class SimSignatures implements SignatureScheme {
  private static final int KEY_BYTES = 32;
  private static final int TAG_AT = Signature.BYTES - Long.BYTES;
  private static final int ADDRESS_AT = KEY_BYTES - BridgeAddress.ADDRESS_BYTES;
  private static final int PLACE_BITS = 12;
  private static final long SECRET = 0x6d61_6c6c_6172_6473L;

  /** Returns a private key that is unique to the given RSM and zero-based replica index. */
  public static byte[] privateKey(long rsm, int replica) {
    // The index fills the address's top bits, because a validator set is sorted by address.
    long place = (long) replica << (Long.SIZE - PLACE_BITS);
    return ByteBuffer.allocate(KEY_BYTES)
        .putLong(SeededRandom.mix(rsm))
        .position(ADDRESS_AT)
        .putLong(place | (SeededRandom.mix(SeededRandom.mix(rsm) + replica) >>> PLACE_BITS))
        .putLong(rsm)
        .putInt(replica)
        .array();
  }

  @Override
  public Signature sign(Hash32 digest, byte[] privateKey) {
    byte[] compact = new byte[Signature.BYTES];
    System.arraycopy(privateKey, ADDRESS_AT, compact, 0, BridgeAddress.ADDRESS_BYTES);
    ByteBuffer.wrap(compact).putLong(TAG_AT, tag(digest, compact));
    return new Signature(Bytes.wrap(compact));
  }

  @Override
  public Optional<BridgeAddress> recover(Hash32 digest, Signature signature) {
    byte[] compact = signature.compact().toArrayUnsafe();
    for (int i = BridgeAddress.ADDRESS_BYTES; i < TAG_AT; i++) {
      if (compact[i] != 0) {
        return Optional.empty();
      }
    }
    return ByteBuffer.wrap(compact).getLong(TAG_AT) == tag(digest, compact)
        ? Optional.of(BridgeAddress.of(compact, 0))
        : Optional.empty();
  }

  /** Returns the last 20 bytes of the key as its address. */
  @Override
  public BridgeAddress addressOf(byte[] privateKey) {
    if (privateKey.length != KEY_BYTES) {
      throw new IllegalArgumentException(
          "a private key must have 32 bytes, got " + privateKey.length);
    }
    return BridgeAddress.of(Arrays.copyOfRange(privateKey, ADDRESS_AT, KEY_BYTES));
  }

  /**
   * Computes the 64-bit checksum that ends a fake signature, from the signed digest and the
   * signer's address. {@code compact} holds the signature's bytes, which start with that address.
   */
  private static long tag(Hash32 digest, byte[] compact) {
    ByteBuffer address = ByteBuffer.wrap(compact);
    long tag = SeededRandom.mix(SECRET ^ address.getLong(0));
    tag = SeededRandom.mix(tag ^ address.getLong(Long.BYTES));
    tag = SeededRandom.mix(tag ^ address.getLong(BridgeAddress.ADDRESS_BYTES - Long.BYTES));
    for (ByteBuffer words = ByteBuffer.wrap(digest.toBytes()); words.hasRemaining(); ) {
      tag = SeededRandom.mix(tag ^ words.getLong());
    }
    return tag;
  }
}
