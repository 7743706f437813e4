package dev.mallard.picsou.internal.sign;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Thrown when the remote signer that holds the bridge key cannot provide a signature. The message
 * gives the reason.
 */
public final class SignerUnavailableException extends UncheckedIOException {
  private static final long serialVersionUID = 1L;

  public SignerUnavailableException(String message, IOException cause) {
    super(message, cause);
  }
}
