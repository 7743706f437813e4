package dev.mallard.keys;

import dev.mallard.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;

/** Recovers the signer's address from a signature. Implementations are thread-safe. */
@FunctionalInterface
public interface SignerRecovery {
  /**
   * Returns the address of the key that made the signature, or empty if the signature is malformed
   * or has a high s.
   */
  Optional<BridgeAddress> recover(Hash32 digest, Signature signature);
}
