package dev.mallard.certify;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;

/** secp256k1 over 32-byte digests. Deterministic; safe for any thread. */
public interface SignatureScheme extends SignerRecovery {
  /** Signs; s is in the lower half. */
  Signature sign(Hash32 digest, byte[] privateKey);

  /** The same; faster for a caller that knows the key's {@link #addressOf address}. */
  default Signature sign(Hash32 digest, byte[] privateKey, BridgeAddress address) {
    return sign(digest, privateKey);
  }

  /** The address of a private key; IllegalArgumentException if it is none. */
  BridgeAddress addressOf(byte[] privateKey);
}
