package dev.mallard.testnet.responses;

import static dev.mallard.testnet.harness.server.DialectProxy.error;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * The changes of a response that lose information. Each names a client that has responded so, and
 * the issue or source file that shows it.
 */
enum Loss implements ResponseChange {
  /**
   * A log query returns no logs, as seen in Besu (besu-eth/besu#3921) and Reth
   * (paradigmxyz/reth#27002).
   */
  NO_LOGS("eth_getLogs"),
  /**
   * A log query omits one log, as seen in Nethermind (NethermindEth/nethermind#1980) and Bor
   * (0xPolygon/bor#432).
   */
  ONE_LOG_MISSING("eth_getLogs"),
  /** A receipt lacks its logs, as seen in Lotus (filecoin-project/lotus#13758). */
  RECEIPT_WITHOUT_LOGS("eth_getTransactionReceipt"),
  /** A receipt lacks its gas figures, as seen in Evmos (evmos/evmos#1462). */
  RECEIPT_WITHOUT_GAS("eth_getTransactionReceipt"),
  /**
   * The result is null, as seen in geth (ethereum/go-ethereum#23569), Erigon
   * (erigontech/erigon#2770) and Besu (besu-eth/besu#6926).
   */
  NULL("eth_(get.*|call|gasPrice|maxPriorityFeePerGas)"),
  /** A contract call returns no data, as seen in Erigon (erigontech/erigon#12850). */
  NO_RETURN_DATA("eth_call"),
  /** A balance is wrongly zero, as seen in Erigon (erigontech/erigon#8887). */
  ZERO_BALANCE("eth_getBalance"),
  /**
   * A contract call wrongly reverts, as seen in Erigon for pruned state (erigontech/erigon#6391).
   */
  FALSE_REVERT("eth_call"),
  /**
   * The client reports that its request handler has crashed, as seen in Erigon
   * (erigontech/erigon#3152).
   */
  CRASHED_HANDLER(".*"),
  /** The client is still indexing transactions, an error from geth's internal/ethapi/errors.go. */
  STILL_INDEXING("eth_getTransaction(Receipt|ByHash)"),
  /** The client has pruned old blocks and logs, as seen in geth (ethereum/go-ethereum#31939). */
  PRUNED_HISTORY("eth_getLogs|eth_getBlockBy.*"),
  /** The client has pruned the block's state, as seen in Reth (paradigmxyz/reth#21122). */
  PRUNED_STATE("eth_(call|getBalance|getCode|getStorageAt)"),
  /**
   * A log query is refused for having too many results, as seen in zkSync Era
   * (matter-labs/zksync-era#3412).
   */
  TOO_MANY_LOGS("eth_getLogs"),
  /** A load balancer's backend that lags (ethereum/go-ethereum#27353). */
  STALE(".*");

  private final String methods;

  Loss(String methods) {
    this.methods = methods;
  }

  @Override
  public boolean keepsMeaning() {
    return false;
  }

  @Override
  public JsonObject apply(RpcCall call, JsonObject response, long earlier, RpcCall.Upstream chain) {
    if (!call.is(methods)) {
      return response;
    }
    return switch (this) {
      case NO_LOGS -> JsonObject.of("result", new JsonArray());
      case ONE_LOG_MISSING -> {
        if (response.getValue("result") instanceof JsonArray logs && logs.size() > 1) {
          logs.remove(logs.size() / 2);
        }
        yield response;
      }
      case RECEIPT_WITHOUT_LOGS, RECEIPT_WITHOUT_GAS -> {
        if (response.getValue("result") instanceof JsonObject receipt) {
          var _ =
              this == RECEIPT_WITHOUT_GAS
                  ? receipt.remove("gasUsed")
                  : receipt.put("logs", new JsonArray());
        }
        yield response;
      }
      case NULL -> new JsonObject().putNull("result");
      case NO_RETURN_DATA -> JsonObject.of("result", "0x");
      case ZERO_BALANCE -> JsonObject.of("result", "0x0");
      case FALSE_REVERT -> error(-32000, "execution reverted");
      case CRASHED_HANDLER -> error(-32000, "method handler crashed");
      case STILL_INDEXING -> error(-32000, "transaction indexing is in progress");
      case PRUNED_HISTORY -> error(4444, "pruned history unavailable");
      case PRUNED_STATE -> error(-32603, "state at block #7 is pruned");
      case TOO_MANY_LOGS -> error(-32602, "Query returned more than 10000 results.");
      case STALE -> new LaggingBackend(earlier, chain).respond(call);
    };
  }
}
