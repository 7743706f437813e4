package dev.mallard.family.connect;

import java.io.IOException;

/** Signals that a connection must stop until the administrator acts. It is never retried. */
class Refusal extends IOException {
  private static final long serialVersionUID = 1L;

  Refusal(String message) {
    super(message);
  }

  Refusal(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
