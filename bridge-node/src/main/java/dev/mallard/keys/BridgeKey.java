package dev.mallard.keys;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.security.SecureRandom;

/**
 * A validator's bridge key, held in this process. The private key is never printed, and is exported
 * only to an encrypted keystore.
 */
public final class BridgeKey implements BridgeSigner, StoredKey {
  /** The length of a private key in bytes. */
  public static final int BYTES = 32;

  private final SignatureScheme scheme;
  private final byte[] privateKey;
  private final BridgeAddress address;

  private BridgeKey(SignatureScheme scheme, byte[] privateKey) {
    this.scheme = scheme;
    this.privateKey = privateKey;
    this.address = scheme.addressOf(privateKey);
  }

  /**
   * Creates a key from a copy of the given bytes.
   *
   * @throws IllegalArgumentException if the bytes are not a valid secp256k1 private key
   */
  public static BridgeKey of(SignatureScheme scheme, byte[] privateKey) {
    return new BridgeKey(scheme, privateKey.clone());
  }

  /** Generates a random key. */
  public static BridgeKey generate(SignatureScheme scheme, SecureRandom random) {
    byte[] bytes = new byte[BYTES];
    while (true) {
      random.nextBytes(bytes);
      try {
        return new BridgeKey(scheme, bytes);
      } catch (IllegalArgumentException e) {
        // The value is not below the group order, which happens about once in 2^128 draws. Try
        // again.
      }
    }
  }

  @Override
  public BridgeAddress address() {
    return address;
  }

  @Override
  public Signature sign(byte[] text) {
    return sign(KeccakAccumulator.keccak(text));
  }

  /** Signs a 32-byte digest without hashing it again. */
  public Signature sign(Hash32 digest) {
    return scheme.sign(digest, privateKey, address);
  }

  @Override
  public BridgeKey secp256k1() {
    return this;
  }

  @Override
  public byte[] exportPrivateKey() {
    return privateKey.clone();
  }

  @Override
  public String toString() {
    return "bridge key of " + address.toHex();
  }
}
