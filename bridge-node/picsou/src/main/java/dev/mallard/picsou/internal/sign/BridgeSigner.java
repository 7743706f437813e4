package dev.mallard.picsou.internal.sign;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;

/**
 * Signs with a validator's bridge key, which is held either in this process or by a remote signer.
 * Implementations are thread-safe.
 */
public interface BridgeSigner {
  /** Returns the Ethereum address that identifies the key in validator sets. */
  BridgeAddress address();

  /**
   * Signs the keccak256 hash of a message. This may block for the duration of a remote call.
   *
   * @param text the message itself, never its hash, because a remote signer does its own hashing
   * @throws SignerUnavailableException if the signer is unavailable
   */
  Signature sign(byte[] text);

  /**
   * Checks that the signer works. Any message signed for this check has no meaning in the protocol.
   *
   * @throws SignerUnavailableException if the signer is unavailable
   */
  default void probe() {}

  /**
   * Returns the reason why signing currently fails, worded for an operator, or empty if no failure
   * is known.
   */
  default Optional<String> failureReason() {
    return Optional.empty();
  }
}
