package dev.mallard.chain.evm;

import java.io.IOException;

/**
 * A finalized transaction of the account has the nonce, so this one is never mined. It is safe to
 * send it again with the next nonce.
 */
public final class NonceTakenException extends IOException {
  NonceTakenException(String message) {
    super(message);
  }
}
