package dev.mallard.evm.client;

import java.io.IOException;

/** A contract said no to a call; its message says why. Any other failure is the node's. */
public final class RefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final byte[] revertData;

  RefusedException(String why, byte[] revertData) {
    super(why);
    this.revertData = revertData.clone();
  }

  /** The ABI-encoded error; empty if the RPC gave none. */
  public byte[] revertData() {
    return revertData.clone();
  }
}
