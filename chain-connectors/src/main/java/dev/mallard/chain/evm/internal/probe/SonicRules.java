package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.evm.internal.rpc.RpcCall;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Computes the highest gas limit of a transaction on Sonic. A transaction must fit into one event,
 * a vertex of Sonic's consensus DAG. The limit therefore follows from the event parameters that
 * {@code eth_getRules} returns, and is far below the gas limit in block headers.
 */
final class SonicRules {
  /** The RPC call that returns Sonic's current network parameters, including its gas limits. */
  static final RpcCall CALL = new RpcCall("eth_getRules", List.of("latest"));

  private SonicRules() {}

  /** Returns whether a {@code web3_clientVersion} string identifies a Sonic node. */
  static boolean isClient(String version) {
    return version.toLowerCase(Locale.ROOT).startsWith("sonic/");
  }

  /**
   * Returns the highest gas limit of a transaction on Sonic: the gas limit of one event in its
   * consensus DAG, minus the largest overhead that an event can have. Returns empty if the response
   * to {@link #CALL} is not in Sonic's format.
   */
  static Optional<Long> transactionGasMax(JsonNode rules) {
    JsonNode gas = rules.path("Economy").path("Gas");
    JsonNode dag = rules.path("Dag");
    try {
      long paidParents = Math.max(0, number(dag, "MaxParents") - number(dag, "MaxFreeParents"));
      long parents = Math.multiplyExact(paidParents, number(gas, "ParentGas"));
      long extraData = Math.multiplyExact(number(dag, "MaxExtraData"), number(gas, "ExtraDataGas"));
      long emptyEvent = Math.addExact(number(gas, "EventGas"), Math.addExact(parents, extraData));
      return Optional.of(Math.max(0, number(gas, "MaxEventGas") - emptyEvent));
    } catch (ArithmeticException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static long number(JsonNode parent, String name) {
    JsonNode value = parent.path(name);
    if (!value.isIntegralNumber() || !value.canConvertToLong() || value.longValue() < 0) {
      throw new IllegalArgumentException(name + " is not a non-negative integer");
    }
    return value.longValue();
  }
}
