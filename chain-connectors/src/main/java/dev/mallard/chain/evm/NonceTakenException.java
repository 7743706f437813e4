package dev.mallard.chain.evm;

import java.io.IOException;

/**
 * Another transaction of the account has the nonce, so this one is not mined. It is safe to send it
 * again with the next nonce.
 */
public final class NonceTakenException extends IOException {
  private static final long serialVersionUID = 1L;

  NonceTakenException(String message) {
    super(message);
  }
}
