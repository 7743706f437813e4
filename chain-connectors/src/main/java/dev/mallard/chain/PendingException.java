package dev.mallard.chain;

import java.io.IOException;

/**
 * Signals that a sent transaction may still execute, and that its account's later ones wait for it.
 */
public abstract class PendingException extends IOException {
  /** Creates the exception with a message that names the transaction. */
  protected PendingException(String message) {
    super(message);
  }
}
