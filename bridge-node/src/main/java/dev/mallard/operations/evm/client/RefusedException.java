package dev.mallard.operations.evm.client;

import java.io.IOException;

/**
 * Signals that a contract reverted a call, as opposed to a failure of the RPC node. The message
 * gives the revert reason.
 */
public final class RefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final byte[] revertData;

  RefusedException(String reason, byte[] revertData) {
    super(reason);
    this.revertData = revertData.clone();
  }

  /** Returns the ABI-encoded error, or an empty array if the RPC returned none. */
  public byte[] revertData() {
    return revertData.clone();
  }
}
