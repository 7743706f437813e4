package dev.mallard.operations.family.model;

import java.io.IOException;

/** Signals that a connection must stop until the administrator acts. It is never retried. */
public class Refusal extends IOException {
  private static final long serialVersionUID = 1L;

  public Refusal(String message) {
    super(message);
  }

  public Refusal(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
