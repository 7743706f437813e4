package dev.mallard.picsou.internal.sign;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a signature was made by a given bridge key. Valid signatures are cached, so a
 * repeated statement is not verified again. Thread-safe.
 */
public final class SignerCheck {
  /** The size of the cache, which must be a power of two. Invalid signatures are never cached. */
  private static final int CACHE_SIZE = 1024;

  private final SignerRecovery scheme;
  private final AtomicReferenceArray<@Nullable Signed> valid =
      new AtomicReferenceArray<>(CACHE_SIZE);

  private record Signed(BridgeAddress key, Hash32 digest, Signature signature) {}

  public SignerCheck(SignerRecovery scheme) {
    this.scheme = scheme;
  }

  /** Returns whether the signature over the digest was made with the given key. */
  public boolean isSignedBy(BridgeAddress key, Hash32 digest, Signature signature) {
    Signed candidate = new Signed(key, digest, signature);
    int slot = (digest.hashCode() + key.hashCode()) & (CACHE_SIZE - 1);
    if (candidate.equals(valid.get(slot))) {
      return true;
    }
    boolean isValid = scheme.recover(digest, signature).filter(key::equals).isPresent();
    if (isValid) {
      valid.set(slot, candidate);
    }
    return isValid;
  }
}
