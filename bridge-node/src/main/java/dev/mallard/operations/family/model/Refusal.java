package dev.mallard.operations.family.model;

import java.io.IOException;

/**
 * Signals that an operation cannot go on until a user or an administrator acts. Unlike other
 * failures, it is not retried automatically.
 */
public class Refusal extends IOException {
  private static final long serialVersionUID = 1L;

  public Refusal(String message) {
    super(message);
  }

  public Refusal(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
