package dev.mallard.picsou.internal.kv;

import java.io.IOException;

/**
 * Signals that the disk or the stored data cannot be used. The message states the problem and, in
 * most cases, the remedy.
 */
public final class StoreException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the folder, the problem and any remedy. */
  public StoreException(String message) {
    super(message);
  }

  /**
   * Creates an exception with a cause, and a message that names the folder, the problem and any
   * remedy.
   */
  public StoreException(String message, Throwable cause) {
    super(message, cause);
  }
}
