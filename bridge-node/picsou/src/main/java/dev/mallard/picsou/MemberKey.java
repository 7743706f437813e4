package dev.mallard.picsou;

import dev.mallard.picsou.internal.sign.LocalSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.security.SecureRandom;

/** The secp256k1 key with which a replica authenticates its connections and signs. */
public final class MemberKey {
  static final SignatureScheme SCHEME = SignatureSchemes.fastest();

  private final LocalSigner signer;

  private MemberKey(byte[] secret) {
    this.signer = new LocalSigner(SCHEME, secret);
  }

  /** Returns a new random key. */
  public static MemberKey generate() {
    return new MemberKey(LocalSigner.randomKey(SCHEME, new SecureRandom()));
  }

  /**
   * Restores a key from its {@link #secret}.
   *
   * @throws IllegalArgumentException if the bytes are not a secp256k1 private key
   */
  public static MemberKey of(byte[] secret) {
    if (secret.length != LocalSigner.BYTES) {
      throw new IllegalArgumentException(
          "a key has " + LocalSigner.BYTES + " bytes, got " + secret.length);
    }
    return new MemberKey(secret);
  }

  /** Returns a copy of the private key, for the application to store. */
  public byte[] secret() {
    return signer.exportPrivateKey();
  }

  /** Returns the public name of this key, for a {@link Member}. */
  public String id() {
    return signer.address().toHex();
  }

  LocalSigner signer() {
    return signer;
  }

  /** Names the key without its secret. */
  @Override
  public String toString() {
    return "key of " + id();
  }
}
