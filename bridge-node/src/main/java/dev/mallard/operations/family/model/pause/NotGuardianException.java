package dev.mallard.operations.family.model.pause;

import java.io.IOException;

/** Signals that another account is the guardian. The message names it, and says how it can act. */
public final class NotGuardianException extends IOException {
  private static final long serialVersionUID = 1L;

  public NotGuardianException(String message) {
    super(message);
  }
}
