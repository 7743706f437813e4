package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tests an EVM's features by running a few opcodes as creation code in {@code eth_call}, which
 * needs no deployed contract and costs nothing.
 */
public final class EvmTrial {
  private static final String PUSH_ONE = "6001";
  private static final String GAS = "5a";

  /**
   * The gas limit of a test call, which is enough for any of this class's tests. The test runs as
   * creation code, so the chain charges for its return data as for a new contract's code.
   */
  private static final long TRIAL_GAS = 2_000_000;

  /**
   * An upper bound on the gas that a creation call spends before its first opcode, not counting the
   * cost of creating the new account.
   */
  private static final long INTRINSIC_GAS_MAX = 22_000;

  private static final int SAMPLE_CODE_BYTES = 100;

  /**
   * Bytecode that pushes three measurements: the gas of writing a new storage slot, of creating a
   * contract without code, and of creating a contract with code.
   */
  private static final String STATE_TRIAL =
      measure("6001600055") + measureCreation(0) + measureCreation(SAMPLE_CODE_BYTES);

  // The gas of the auxiliary opcodes that STATE_TRIAL measures along with the storage write and the
  // contract creation. It is subtracted from the results.
  private static final long SLOT_OVERHEAD = 8;
  private static final long CREATION_OVERHEAD = 21;

  /** Block overrides with a time, in the year 2106, at which every scheduled fork is active. */
  private static final Map<String, String> AFTER_ALL_FORKS = Map.of("time", "0xffffffff");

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

  /**
   * Returns whether the chain runs the Amsterdam hard fork, which lifts Osaka's cap (EIP-8037).
   * Amsterdam is recognized by its opcode SLOTNUM.
   */
  static boolean isAmsterdam(RpcEndpoint endpoint) throws EndpointFaultException {
    return runs(endpoint, "4b");
  }

  /**
   * Measures the chain's current gas for new state. No cost is below {@link StateGas#PRAGUE}, which
   * is also the result if the endpoint does not run creation code.
   */
  public static StateGas stateGas(RpcEndpoint endpoint) throws EndpointFaultException {
    return stateGas(endpoint, List.of());
  }

  /**
   * Like {@link #stateGas}, but includes the forks that the chain node has scheduled, if it
   * supports block overrides.
   */
  public static StateGas stateGasAhead(RpcEndpoint endpoint) throws EndpointFaultException {
    return stateGas(endpoint).max(stateGas(endpoint, List.of(Map.of(), AFTER_ALL_FORKS)));
  }

  private static StateGas stateGas(RpcEndpoint endpoint, List<Object> overrides)
      throws EndpointFaultException {
    Optional<long[]> measured = run(endpoint, STATE_TRIAL, 3, TRIAL_GAS, overrides);
    if (measured.isEmpty()) {
      // The failure may be a brief outage. It shows that the endpoint cannot run the test only if
      // another read of state succeeds and the test then fails again.
      RpcCall other = RpcCall.code(BridgeAddress.ZERO, "latest");
      byte[] _ = RpcRetry.send(endpoint, other).object("the code").asData();
      measured = run(endpoint, STATE_TRIAL, 3, TRIAL_GAS, overrides);
    }
    return measured
        .map(gas ->
            new StateGas(
                    gas[0] - SLOT_OVERHEAD,
                    gas[1] - CREATION_OVERHEAD,
                    (gas[2] - gas[1]) / SAMPLE_CODE_BYTES)
                .max(StateGas.PRAGUE))
        .orElse(StateGas.PRAGUE);
  }

  /** Returns bytecode that runs the opcodes, and pushes the gas that they have used. */
  private static String measure(String opcodes) {
    return GAS + opcodes + GAS + "9003"; // SWAP1, SUB
  }

  /** Returns bytecode that pushes the gas of creating a contract with this many bytes of code. */
  private static String measureCreation(int codeBytes) {
    String creationCode = push(codeBytes) + "6000f3";
    return "64" + creationCode + "600052" + measure("6005601b6000f050");
  }

  private static String push(int value) {
    return "60" + HexFormat.of().toHexDigits((byte) value);
  }

  /**
   * Returns whether the endpoint gives an {@code eth_call} less than the requested gas. Under
   * Amsterdam, a cap above {@link StateGas#EXECUTION_GAS_MAX} is not detected, because the gas
   * above that limit is set aside for new state, and no opcode shows it.
   */
  public static boolean isGasCapped(RpcEndpoint endpoint, long gas) throws EndpointFaultException {
    Optional<long[]> left = run(endpoint, GAS, 1, gas, List.of());
    if (left.isEmpty()) {
      return isPossible(endpoint);
    }
    long visible = isAmsterdam(endpoint) ? Math.min(gas, StateGas.EXECUTION_GAS_MAX) : gas;
    return left.get()[0] < visible - INTRINSIC_GAS_MAX - stateGas(endpoint).account();
  }

  private static boolean runs(RpcEndpoint endpoint, String opcodes) throws EndpointFaultException {
    return run(endpoint, opcodes + PUSH_ONE, 1, TRIAL_GAS, List.of())
        .filter(words -> words[0] == 1)
        .isPresent();
  }

  /**
   * Runs opcodes, and returns the top {@code count} words of the stack in the order in which they
   * were pushed. The result is empty if the call fails, or if a returned word is greater than
   * {@code gas}, which no valid result is.
   *
   * @param overrides the parameters of {@code eth_call} that follow the block
   */
  private static Optional<long[]> run(
      RpcEndpoint endpoint, String opcodes, int count, long gas, List<Object> overrides)
      throws EndpointFaultException {
    StringBuilder code = new StringBuilder("0x").append(opcodes);
    for (int word = count - 1; word >= 0; word--) {
      code.append(push(word * WORD_BYTES)).append("52"); // MSTORE
    }
    code.append(push(count * WORD_BYTES)).append("6000f3"); // RETURN
    List<Object> params = new ArrayList<>();
    params.add(Map.of("data", code.toString(), "gas", RpcCall.quantity(gas)));
    params.add("latest");
    params.addAll(overrides);
    RpcResponse response =
        RpcRetry.run(() -> RpcRetry.sendOptional(endpoint, new RpcCall("eth_call", params)));
    if (response instanceof RpcResponse.Failure) {
      return Optional.empty();
    }
    byte[] result = response.object("the result of a call").asData();
    if (result.length != count * WORD_BYTES) {
      return Optional.empty();
    }
    long[] words = new long[count];
    for (int word = 0; word < count; word++) {
      BigInteger value = new BigInteger(1, result, word * WORD_BYTES, WORD_BYTES);
      if (value.compareTo(BigInteger.valueOf(gas)) > 0) {
        return Optional.empty();
      }
      words[word] = value.longValue();
    }
    return Optional.of(words);
  }
}
