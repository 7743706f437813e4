package dev.mallard.operations.family.model.pause;

import java.io.IOException;

/** Signals that the guardian cannot pause a contract yet, because its last pause is too recent. */
public final class CooldownException extends IOException {
  private static final long serialVersionUID = 1L;

  public CooldownException(String message) {
    super(message);
  }
}
