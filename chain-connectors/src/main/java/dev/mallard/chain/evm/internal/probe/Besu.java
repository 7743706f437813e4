package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.stake.BridgeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Detects whether a chain node is Besu, and reads the validators of its consensus. The methods
 * throw if a request fails for a reason other than a refused RPC method.
 */
public final class Besu {
  static final String QBFT_VALIDATORS = "qbft_getValidatorsByBlockNumber";
  static final String IBFT_VALIDATORS = "ibft_getValidatorsByBlockNumber";
  static final RpcCall CLIENT_VERSION = new RpcCall("web3_clientVersion", List.of());

  private Besu() {}

  /** Recognizes Besu by its name, its error code for a disabled API, or its consensus methods. */
  public static boolean isAt(RpcEndpoint endpoint) throws EndpointFaultException {
    RpcResponse version;
    try {
      version = send(endpoint, CLIENT_VERSION);
    } catch (EndpointFaultException failed) {
      if (servesConsensus(endpoint)) {
        return true;
      }
      throw failed;
    }
    if (version instanceof RpcResponse.Failure refusal) {
      return refusal.code() == RpcResponse.METHOD_NOT_ENABLED || servesConsensus(endpoint);
    }
    String name = version.value().asString("");
    return name.isEmpty() ? servesConsensus(endpoint) : name.startsWith("besu/");
  }

  /** Returns the newest block's QBFT validators, or empty if the endpoint refuses the method. */
  public static Optional<Set<BridgeAddress>> qbftValidators(RpcEndpoint endpoint)
      throws EndpointFaultException {
    return validators(endpoint, QBFT_VALIDATORS);
  }

  private static boolean servesConsensus(RpcEndpoint endpoint) throws EndpointFaultException {
    return qbftValidators(endpoint).isPresent()
        || validators(endpoint, IBFT_VALIDATORS).isPresent();
  }

  private static Optional<Set<BridgeAddress>> validators(RpcEndpoint endpoint, String method)
      throws EndpointFaultException {
    try {
      if (!(send(endpoint, new RpcCall(method, List.of("latest")))
          instanceof RpcResponse.Result list)) {
        return Optional.empty();
      }
      if (!list.value().isArray() || list.value().isEmpty()) {
        throw new EndpointFaultException("it lists no validators");
      }
      Set<BridgeAddress> validators = new HashSet<>();
      for (JsonNode address : list.value()) {
        validators.add(new RpcObject(address).asAddress());
      }
      return Optional.of(Set.copyOf(validators));
    } catch (EndpointFaultException failed) {
      throw new EndpointFaultException(method + " failed (" + failed.getMessage() + ")", failed);
    }
  }

  private static RpcResponse send(RpcEndpoint endpoint, RpcCall call)
      throws EndpointFaultException {
    return RpcRetry.run(() -> OptionalMethod.send(() -> endpoint.send(call)));
  }
}
