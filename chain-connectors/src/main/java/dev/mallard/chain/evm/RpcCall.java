package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * One JSON-RPC call.
 *
 * @param params strings, booleans, maps and lists of them
 */
record RpcCall(String method, List<Object> params) {
  static RpcCall chainId() {
    return new RpcCall("eth_chainId", List.of());
  }

  /** A header by tag ({@code latest}, {@code finalized}) . */
  static RpcCall block(String tag) {
    return new RpcCall("eth_getBlockByNumber", List.of(tag, false));
  }

  static RpcCall block(long number) {
    return block(quantity(number));
  }

  static RpcCall block(Hash32 hash) {
    return new RpcCall("eth_getBlockByHash", List.of(hash.toHex(), false));
  }

  /** A contract's code at a block: its number as a quantity, or a tag. */
  static RpcCall code(BridgeAddress contract, String block) {
    return new RpcCall("eth_getCode", List.of(contract.toHex(), block));
  }

  /** The number of an account's transactions at a block, named as above. */
  static RpcCall nonce(BridgeAddress account, String block) {
    return new RpcCall("eth_getTransactionCount", List.of(account.toHex(), block));
  }

  /** A view call at a block, named as above. */
  static RpcCall view(BridgeAddress contract, RemoteFunctionCall<?> call, String block) {
    return call(contract, call.encodeFunctionCall(), block);
  }

  /** A view call at exactly this block. */
  static RpcCall view(BridgeAddress contract, RemoteFunctionCall<?> call, BlockRef block) {
    return call(contract, call.encodeFunctionCall(), exactly(block.hash()));
  }

  /** A call with any data, at a tag, a quantity or {@link #exactly} one block. */
  static RpcCall call(BridgeAddress contract, String data, Object block) {
    return new RpcCall("eth_call", List.of(Map.of("to", contract.toHex(), "data", data), block));
  }

  /** Names a block of the chain for a call (EIP-1898). */
  static Object exactly(Hash32 block) {
    return Map.of("blockHash", block.toHex(), "requireCanonical", true);
  }

  /**
   * Logs of exactly this block.
   *
   * @param topics as the filter of eth_getLogs: hex strings or lists of alternatives
   */
  static RpcCall logs(BridgeAddress contract, List<Object> topics, BlockRef block) {
    return logs(
        Map.of("address", contract.toHex(), "topics", topics, "blockHash", block.hash().toHex()));
  }

  /** Logs of blocks {@code from..to}, both included. */
  static RpcCall logs(BridgeAddress contract, List<Object> topics, long from, long to) {
    Map<String, Object> filter = filter(topics, from, to);
    filter.put("address", contract.toHex());
    return logs(filter);
  }

  /** The same of all contracts. */
  static RpcCall logs(List<Object> topics, long from, long to) {
    return logs(filter(topics, from, to));
  }

  private static RpcCall logs(Map<String, Object> filter) {
    return new RpcCall("eth_getLogs", List.of(filter));
  }

  private static Map<String, Object> filter(List<Object> topics, long from, long to) {
    return new HashMap<>(
        Map.of("topics", topics, "fromBlock", quantity(from), "toBlock", quantity(to)));
  }

  static String quantity(long number) {
    return "0x" + Long.toHexString(number);
  }

  /** The same call for a chain whose newest block is final. */
  RpcCall finalizedAsLatest() {
    return new RpcCall(
        method,
        params.stream().map(param -> "finalized".equals(param) ? "latest" : param).toList());
  }
}
