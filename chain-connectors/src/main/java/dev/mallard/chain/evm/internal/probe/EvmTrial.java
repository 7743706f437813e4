package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tests an EVM's features by running a few opcodes as creation code in {@code eth_call}, which
 * needs no deployed contract and costs nothing.
 */
public final class EvmTrial {
  /** Bytecode that returns the word on top of the stack. */
  private static final String RETURN_TOP = "60005260206000f3";

  private static final String PUSH_ONE = "6001";
  private static final String GAS = "5a";
  private static final long TRIAL_GAS = 100_000;

  /**
   * An upper bound on the gas spent before the first opcode: 53,000 for a contract creation, plus
   * the cost of its bytes.
   */
  private static final long INTRINSIC_GAS_MAX = 54_000;

  private static final int WORD_BYTES = 32;

  private EvmTrial() {}

  /** Returns whether the endpoint runs creation code in {@code eth_call} at all. */
  static boolean isPossible(RpcEndpoint endpoint) throws EndpointFaultException {
    return runs(endpoint, "");
  }

  /**
   * Returns the newest EVM version whose opcodes run, or empty if even those of the oldest version
   * fail.
   */
  static Optional<EvmVersion> version(RpcEndpoint endpoint) throws EndpointFaultException {
    for (EvmVersion version : List.of(EvmVersion.values()).reversed()) {
      String opcodes =
          switch (version) {
            case CANCUN -> "5f5f5f5e5f5f5d5f5c"; // MCOPY, TSTORE, TLOAD
            case SHANGHAI -> "5f"; // PUSH0
            case LONDON -> "48"; // BASEFEE
            case ISTANBUL -> "46"; // CHAINID
          };
      if (runs(endpoint, opcodes)) {
        return Optional.of(version);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the chain runs the Osaka hard fork, which caps a transaction's gas (EIP-7825).
   * Osaka is recognized by its opcode CLZ.
   */
  static boolean isOsaka(RpcEndpoint endpoint) throws EndpointFaultException {
    return runs(endpoint, PUSH_ONE + "1e");
  }

  /** Returns whether the endpoint gives an {@code eth_call} less than the requested gas. */
  public static boolean isGasCapped(RpcEndpoint endpoint, long gas) throws EndpointFaultException {
    Optional<BigInteger> left = run(endpoint, GAS, gas);
    return left.isPresent()
        ? left.get().longValue() < gas - INTRINSIC_GAS_MAX
        : isPossible(endpoint);
  }

  private static boolean runs(RpcEndpoint endpoint, String opcodes) throws EndpointFaultException {
    return run(endpoint, opcodes + PUSH_ONE, TRIAL_GAS).equals(Optional.of(BigInteger.ONE));
  }

  private static Optional<BigInteger> run(RpcEndpoint endpoint, String opcodes, long gas)
      throws EndpointFaultException {
    Map<String, String> creation =
        Map.of("data", "0x" + opcodes + RETURN_TOP, "gas", RpcCall.quantity(gas));
    RpcResponse response =
        RpcRetry.run(() ->
            RpcRetry.sendOptional(endpoint, new RpcCall("eth_call", List.of(creation, "latest"))));
    if (response instanceof RpcResponse.Failure) {
      return Optional.empty();
    }
    byte[] word = response.object("the result of a call").asData();
    return word.length == WORD_BYTES ? Optional.of(new BigInteger(1, word)) : Optional.empty();
  }
}
