package dev.mallard.operations.evm.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import java.io.IOException;

/** Signals that the RPC node responded with an error that is not a contract's revert. */
public final class RpcErrorException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String error;

  RpcErrorException(long chainId, String endpoint, String error) {
    super(chainLabel(chainId) + " refused: " + error + " (RPC " + endpoint + ")");
    this.error = error;
  }

  /** Returns the error in the RPC node's own words. */
  public String error() {
    return error;
  }
}
