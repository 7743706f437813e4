package dev.mallard.testnet.sim.plan;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.certify.SignatureScheme;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.sim.chain.Chance;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A fake of secp256k1 for the simulator, a thousand times cheaper: a signature is the signer's
 * address, zeros, and 64 bits mixed from the digest and a secret that follows from the address. It
 * is no cryptography. What it keeps is what the protocol relies on: a signature fits one digest and
 * one address, any changed bit spoils it, and only the holder of a key can make one, since nothing
 * in the simulator computes the mix for somebody else's key.
 */
public final class SimSignatures implements SignatureScheme {
  private static final int KEY_BYTES = 32;
  private static final int TAG_AT = Signature.BYTES - Long.BYTES;
  private static final int ADDRESS_AT = KEY_BYTES - BridgeAddress.ADDRESS_BYTES;
  private static final int PLACE_BITS = 12;
  private static final long SECRET = 0x6d61_6c6c_6172_6473L;

  /** The private key of a replica, numbered from 0, of a cluster: never the same for two. */
  public static byte[] privateKey(long rsm, int replica) {
    long place = (long) replica << (Long.SIZE - PLACE_BITS); // as in validator sets, keys ascend
    return ByteBuffer.allocate(KEY_BYTES)
        .putLong(Chance.mix(rsm))
        .position(ADDRESS_AT)
        .putLong(place | (Chance.mix(Chance.mix(rsm) + replica) >>> PLACE_BITS))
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

  /** The last 20 bytes of the key. */
  @Override
  public BridgeAddress addressOf(byte[] privateKey) {
    if (privateKey.length != KEY_BYTES) {
      throw new IllegalArgumentException("a private key of " + privateKey.length + " bytes");
    }
    return BridgeAddress.of(Arrays.copyOfRange(privateKey, ADDRESS_AT, KEY_BYTES));
  }

  /** Of the digest and of the address that {@code compact} begins with. */
  private static long tag(Hash32 digest, byte[] compact) {
    ByteBuffer address = ByteBuffer.wrap(compact);
    long tag = Chance.mix(SECRET ^ address.getLong(0));
    tag = Chance.mix(tag ^ address.getLong(Long.BYTES));
    tag = Chance.mix(tag ^ address.getLong(BridgeAddress.ADDRESS_BYTES - Long.BYTES));
    for (ByteBuffer words = ByteBuffer.wrap(digest.toBytes()); words.hasRemaining(); ) {
      tag = Chance.mix(tag ^ words.getLong());
    }
    return tag;
  }
}
