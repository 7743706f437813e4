package dev.mallard.evm.client;

import java.io.IOException;

/** A contract said no to a call; its message says why. Any other failure is the node's. */
public final class RefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  RefusedException(String why) {
    super(why);
  }
}
