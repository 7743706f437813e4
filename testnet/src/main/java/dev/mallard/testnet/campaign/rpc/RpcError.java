package dev.mallard.testnet.campaign.rpc;

/** A JSON-RPC error response. */
final class RpcError extends Exception {

  private static final long serialVersionUID = 1L;

  /** The revert data in hex, or an empty string if the error has none. */
  final String data;

  RpcError(String message) {
    this(message, "");
  }

  RpcError(String message, String data) {
    super(message, null, false, false);
    this.data = data;
  }
}
