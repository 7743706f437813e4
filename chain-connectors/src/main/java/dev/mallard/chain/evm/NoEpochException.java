package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import java.io.IOException;

/**
 * Signals that a chain has no validator set yet, because its administrator has not started the
 * first epoch.
 */
public final class NoEpochException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The advice to the operator that ends the exception's message. */
  public static final String REMEDY = "wait until the administrators have run `mallard connect`";

  NoEpochException(String description) {
    super(
        description + ": " + REMEDY,
        new ChainUnavailableException(FailureKind.NO_EPOCH, description));
  }
}
