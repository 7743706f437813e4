package dev.mallard.chain.evm;

import java.io.IOException;

/**
 * Signals that another, finalized transaction of the account has used the nonce, so this
 * transaction can never be mined. It is safe to send it again with the next nonce. If its {@link
 * Contention} allows a second execution, the other transaction need not be finalized.
 */
public final class NonceTakenException extends IOException {
  public NonceTakenException(String message) {
    super(message);
  }
}
