package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Map;

/**
 * One JSON-RPC call.
 *
 * @param params strings, booleans, maps and lists of them
 */
public record RpcCall(String method, List<Object> params) {
  public static RpcCall chainId() {
    return new RpcCall("eth_chainId", List.of());
  }

  public static RpcCall blockNumber() {
    return new RpcCall("eth_blockNumber", List.of());
  }

  /**
   * Returns a call for the header of the block with a tag, such as {@code latest} or {@code
   * finalized}.
   */
  public static RpcCall block(String tag) {
    return new RpcCall("eth_getBlockByNumber", List.of(tag, false));
  }

  public static RpcCall block(long number) {
    return block(quantity(number));
  }

  public static RpcCall block(Hash32 hash) {
    return new RpcCall("eth_getBlockByHash", List.of(hash.toHex(), false));
  }

  /** Returns a call for a contract's code at a block, given as a tag or a hex number. */
  public static RpcCall code(BridgeAddress contract, String block) {
    return new RpcCall("eth_getCode", List.of(contract.toHex(), block));
  }

  /**
   * Returns a call for an account's transaction count at a block, given as a tag or a hex number.
   */
  public static RpcCall nonce(BridgeAddress account, String block) {
    return new RpcCall("eth_getTransactionCount", List.of(account.toHex(), block));
  }

  /**
   * Returns an {@code eth_call} with the given call data. The block is a tag, a hex number, or a
   * result of {@link #atBlockHash}.
   */
  public static RpcCall call(BridgeAddress contract, String data, Object block) {
    return new RpcCall("eth_call", List.of(Map.of("to", contract.toHex(), "data", data), block));
  }

  /**
   * Returns the block parameter that identifies a block by hash and requires it to be canonical
   * (EIP-1898).
   */
  public static Object atBlockHash(Hash32 block) {
    return Map.of("blockHash", block.toHex(), "requireCanonical", true);
  }

  public static String quantity(long number) {
    return "0x" + Long.toHexString(number);
  }

  /**
   * Returns this call with the tag {@code finalized} replaced by {@code latest}, for a chain with
   * instant finality.
   */
  RpcCall finalizedAsLatest() {
    return new RpcCall(
        method,
        params.stream().map(param -> "finalized".equals(param) ? "latest" : param).toList());
  }
}
