package dev.mallard.operations.family;

import java.io.IOException;

/** Thrown when a URL does not serve a family's API, but may serve that of another family. */
public final class UnrecognizedNodeException extends IOException {
  public UnrecognizedNodeException(String message, IOException cause) {
    super(message, cause);
  }
}
