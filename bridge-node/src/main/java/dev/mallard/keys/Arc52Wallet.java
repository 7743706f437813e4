package dev.mallard.keys;

import java.nio.ByteOrder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.web3j.crypto.Hash;

/**
 * Derives the keys of a hierarchical deterministic Algorand wallet (ARC-52): BIP32-Ed25519 with
 * Peikert's amendment, on the path {@code m/44'/283'/account'/0/index}.
 */
public final class Arc52Wallet {
  /**
   * How many account numbers, and how many indexes of each, are searched for an address. The Pera
   * wallet's own search ends after five unused numbers.
   */
  public static final int NUMBERS_SEARCHED = 50;

  private static final int HARDENED = 1 << 31;
  private static final int PURPOSE = 44;
  private static final int COIN_TYPE = 283;
  private static final int HALF = 32;

  private Arc52Wallet() {}

  /** Returns the keys of a BIP-39 seed, lazily, ordered by account and then by index. */
  static Stream<Ed25519Key> keys(byte[] seed) {
    Node coin = root(seed).child(HARDENED | PURPOSE).child(HARDENED | COIN_TYPE);
    return IntStream.range(0, NUMBERS_SEARCHED)
        .mapToObj(account -> coin.child(HARDENED | account).child(0))
        .flatMap(parent -> IntStream.range(0, NUMBERS_SEARCHED).mapToObj(parent::child))
        .map(Node::key);
  }

  private static Node root(byte[] seed) {
    byte[] key = new byte[2 * HALF];
    SHA512Digest digest = new SHA512Digest();
    digest.update(seed, 0, seed.length);
    digest.doFinal(key, 0);
    // With bit 253 clear, five additions below 2^250 leave the scalar clamped.
    while ((key[HALF - 1] & 0x20) != 0) {
      key = Hash.hmacSha512(Bytes.wrap(key, 0, HALF).toArray(), rightHalf(key).toArray());
    }
    Ed25519.ExpandedKey.prune(key, 0);
    byte[] chainCode = Hash.sha256(Bytes.concatenate(Bytes.of(1), Bytes.wrap(seed)).toArray());
    return new Node(Ed25519Key.ofExpanded(key), Bytes.wrap(chainCode));
  }

  private static Bytes rightHalf(byte[] bytes) {
    return Bytes.wrap(bytes, HALF, HALF);
  }

  /**
   * Adds {@code factor} times the 32 bytes of {@code term} at {@code offset} to the same bytes of
   * {@code sum}, as little-endian integers.
   */
  private static void add(byte[] sum, byte[] term, int offset, int factor) {
    int carry = 0;
    for (int i = offset; i < offset + HALF; i++) {
      carry += Byte.toUnsignedInt(sum[i]) + factor * Byte.toUnsignedInt(term[i]);
      sum[i] = (byte) carry;
      carry >>= Byte.SIZE;
    }
  }

  private record Node(Ed25519Key key, Bytes chainCode) {
    Node child(int number) {
      boolean isHardened = (number & HARDENED) != 0;
      int tag = isHardened ? 0 : 2;
      Bytes input =
          Bytes.concatenate(
              isHardened ? Bytes.wrap(key.exportPrivateKey()) : key.publicKey(),
              Bytes.ofUnsignedInt(Integer.toUnsignedLong(number), ByteOrder.LITTLE_ENDIAN));
      byte[] tweak = hmac(tag, input);
      // Peikert's amendment clears the top 9 bits; the original scheme clears 32.
      tweak[HALF - 1] = 0;
      tweak[HALF - 2] &= 0x7f;
      byte[] child = key.exportPrivateKey();
      add(child, tweak, 0, 8);
      add(child, tweak, HALF, 1);
      return new Node(Ed25519Key.ofExpanded(child), rightHalf(hmac(tag + 1, input)));
    }

    private byte[] hmac(int tag, Bytes input) {
      return Hash.hmacSha512(
          chainCode.toArray(), Bytes.concatenate(Bytes.of(tag), input).toArray());
    }
  }
}
