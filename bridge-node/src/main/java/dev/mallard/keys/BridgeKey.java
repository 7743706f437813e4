package dev.mallard.keys;

import dev.mallard.picsou.internal.sign.LocalSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import java.security.SecureRandom;

/**
 * A validator's bridge key, held in this process. The private key is exported only to an encrypted
 * keystore.
 */
public final class BridgeKey extends LocalSigner implements StoredKey {
  private BridgeKey(SignatureScheme scheme, byte[] privateKey) {
    super(scheme, privateKey);
  }

  /**
   * Creates a key from a copy of the given bytes.
   *
   * @throws IllegalArgumentException if the bytes are not a valid secp256k1 private key
   */
  public static BridgeKey of(SignatureScheme scheme, byte[] privateKey) {
    return new BridgeKey(scheme, privateKey);
  }

  /** Generates a random key. */
  public static BridgeKey generate(SignatureScheme scheme, SecureRandom random) {
    return new BridgeKey(scheme, randomKey(scheme, random));
  }

  @Override
  public BridgeKey secp256k1() {
    return this;
  }
}
