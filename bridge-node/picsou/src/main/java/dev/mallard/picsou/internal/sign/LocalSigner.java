package dev.mallard.picsou.internal.sign;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.security.SecureRandom;

/** Signs with a secp256k1 key that this process holds. The private key is never printed. */
public class LocalSigner implements BridgeSigner {
  /** The length of a private key in bytes. */
  public static final int BYTES = 32;

  private final SignatureScheme scheme;
  private final byte[] privateKey;
  private final BridgeAddress address;

  /**
   * Creates a signer from a copy of the given bytes.
   *
   * @throws IllegalArgumentException if the bytes are not a valid secp256k1 private key
   */
  public LocalSigner(SignatureScheme scheme, byte[] privateKey) {
    this.scheme = scheme;
    this.privateKey = privateKey.clone();
    this.address = scheme.addressOf(this.privateKey);
  }

  /** Returns a random private key. */
  public static byte[] randomKey(SignatureScheme scheme, SecureRandom random) {
    byte[] bytes = new byte[BYTES];
    while (true) {
      random.nextBytes(bytes);
      try {
        BridgeAddress _ = scheme.addressOf(bytes);
        return bytes;
      } catch (IllegalArgumentException e) {
        // The value is not below the group order, which happens about once in 2^128 draws.
      }
    }
  }

  @Override
  public final BridgeAddress address() {
    return address;
  }

  @Override
  public final Signature sign(byte[] text) {
    return sign(KeccakAccumulator.keccak(text));
  }

  /** Signs a 32-byte digest without hashing it again. */
  public final Signature sign(Hash32 digest) {
    return scheme.sign(digest, privateKey, address);
  }

  /** Returns a copy of the private key. */
  public final byte[] exportPrivateKey() {
    return privateKey.clone();
  }

  @Override
  public final String toString() {
    return "bridge key of " + address.toHex();
  }
}
