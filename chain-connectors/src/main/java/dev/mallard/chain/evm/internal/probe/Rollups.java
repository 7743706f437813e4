package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.stake.BridgeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Detects whether a chain is a rollup that charges for a transaction's data, either as a separate
 * fee or as extra gas.
 */
final class Rollups {
  /** The contracts that quote the data fee on OP Stack chains and on Scroll. */
  private static final List<BridgeAddress> FEE_ORACLES =
      List.of(
          BridgeAddress.fromHex("0x420000000000000000000000000000000000000f"),
          BridgeAddress.fromHex("0x5300000000000000000000000000000000000002"));

  /**
   * The highest gas estimate for a native token transfer that shows no charge for data. Such a
   * transfer needs 21,000 gas, and some clients add a margin to their estimates.
   */
  private static final long TRANSFER_GAS_USUAL_MAX = 26_250;

  private static final String ACCOUNT = "0x" + "5a".repeat(20);

  private Rollups() {}

  /**
   * Returns a warning if the chain charges a separate data fee, and one if it charges for data in
   * gas. A check whose request fails gives no warning.
   */
  static List<String> warnings(RpcEndpoint endpoint) {
    List<String> warnings = new ArrayList<>();
    if (FEE_ORACLES.stream().anyMatch(oracle -> hasCode(endpoint, oracle))) {
      warnings.add(
          "this rollup charges a data fee besides gas. `mallard price` counts it, but plans and"
              + " the first message price do not: fund accounts with a margin, and run `mallard"
              + " price` after the first deliveries");
    }
    long gas = transferGas(endpoint);
    if (gas > TRANSFER_GAS_USUAL_MAX) {
      warnings.add(
          "a plain transfer needs "
              + gas
              + " gas, as on a rollup that charges data as gas. Plans and the first message price"
              + " may be too low");
    }
    return warnings;
  }

  private static boolean hasCode(RpcEndpoint endpoint, BridgeAddress contract) {
    try {
      RpcCall call = RpcCall.code(contract, "latest");
      return send(endpoint, call).object("the code").asData().length > 0;
    } catch (EndpointFaultException refused) {
      return false;
    }
  }

  private static long transferGas(RpcEndpoint endpoint) {
    try {
      RpcCall call =
          new RpcCall("eth_estimateGas", List.of(Map.of("from", ACCOUNT, "to", ACCOUNT)));
      return send(endpoint, call).object("the gas estimate").asNumber();
    } catch (EndpointFaultException refused) {
      return 0;
    }
  }

  private static RpcResponse send(RpcEndpoint endpoint, RpcCall call)
      throws EndpointFaultException {
    return RpcRetry.run(() -> RpcRetry.sendOptional(endpoint, call));
  }
}
