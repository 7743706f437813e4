package dev.mallard.picsou.internal.sign;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;

/**
 * Creates and recovers secp256k1 signatures over 32-byte digests. Implementations are deterministic
 * and thread-safe.
 */
public interface SignatureScheme extends SignerRecovery {
  /** Signs a digest. The signature's s is in the lower half of the group order. */
  Signature sign(Hash32 digest, byte[] privateKey);

  /**
   * Signs a digest, possibly faster because the caller supplies the key's {@link #addressOf
   * address}.
   */
  default Signature sign(Hash32 digest, byte[] privateKey, BridgeAddress address) {
    return sign(digest, privateKey);
  }

  /**
   * Returns the Ethereum address of a private key.
   *
   * @throws IllegalArgumentException if the bytes are not a valid secp256k1 private key
   */
  BridgeAddress addressOf(byte[] privateKey);
}
