package dev.mallard.chain.evm;

import dev.mallard.chain.PendingException;

/**
 * Thrown when a transaction has been broadcast and may still be mined, so that repeating the
 * operation could pay twice.
 */
public final class UnconfirmedException extends PendingException {
  /**
   * Creates the exception.
   *
   * @param transaction the transaction's hash, or the hashes of the original and of all its
   *     fee-bumped replacements
   * @param reason the reason why no receipt is known
   */
  public UnconfirmedException(String transaction, String reason) {
    super(
        "transaction "
            + transaction
            + " is unconfirmed ("
            + reason
            + "). It may still be mined: look it up before you repeat this command");
  }
}
