package dev.mallard.picsou.internal.sign;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** Recovers the signer's address from a signature. Implementations are thread-safe. */
@FunctionalInterface
public interface SignerRecovery {
  /**
   * Returns the address of the key that made the signature, or empty if the signature is malformed
   * or has a high s.
   */
  Optional<BridgeAddress> recover(Hash32 digest, Signature signature);

  /**
   * Completes r and s to the given key's signature, or returns empty if they are none. Both
   * parities are tried, because signers encode v in different ways.
   */
  default Optional<Signature> withParity(Hash32 digest, byte[] scalars, BridgeAddress key) {
    byte[] odd = scalars.clone();
    odd[Signature.BYTES / 2] |= Byte.MIN_VALUE;
    return Stream.of(scalars.clone(), odd)
        .map(compact -> new Signature(Bytes.wrap(compact)))
        .filter(signature -> recover(digest, signature).equals(Optional.of(key)))
        .findFirst();
  }
}
