package dev.mallard.operations.evm.stake;

import dev.mallard.chain.TypedData;
import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.contracts.StakeTrial;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.utils.Numeric;

/**
 * Tests a {@link Source} of validator weights before a StakeRegistry is permanently bound to it. It
 * runs the real adapter's code in a simulated call, with slightly less gas than the registry would
 * give it.
 */
public final class SourceTrial {
  /** An address with no known private key, so that it cannot be a validator. */
  private static final BridgeAddress NON_VALIDATOR =
      BridgeAddress.of(TypedData.hash("Mallard: not a validator").toBytes(), 0);

  private SourceTrial() {}

  /**
   * Checks that the source answers, knows a validator with at least the minimum stake, and gives a
   * non-validator none.
   *
   * @param registry the address that the StakeRegistry will have
   * @throws IOException if the source fails a check
   */
  public static void require(
      Source source, BridgeAddress registry, BigInteger stakeMin, Currency currency)
      throws IOException {
    if (weight(source, registry, NON_VALIDATOR).signum() != 0) {
      throw refusal(
          source, "reports stake for an address that is no validator, so any account could join");
    }
    BigInteger largest = largestWeight(source, registry);
    if (largest.signum() == 0) {
      throw refusal(
          source,
          "knows no validator"
              + (source instanceof CustomSource
                  ? ": name one that has stake with --validator"
                  : ""));
    }
    if (largest.compareTo(stakeMin) < 0) {
      throw refusal(
          source,
          "gives the tested validators a stake of at most "
              + source.format(largest, currency)
              + ", less than the minimum of "
              + source.format(stakeMin, currency)
              + ": lower --bond-min");
    }
    Optional<String> discrepancy = source.discrepancy(BridgeAddress.ZERO);
    if (discrepancy.isPresent()) {
      throw refusal(source, "does not hold the chain's validators: " + discrepancy.get());
    }
  }

  /**
   * Returns warnings if the RPC cannot confirm that the chain's consensus uses the source, or if
   * the source reports figures that the registry would accept but that are probably wrong.
   *
   * @param registry the address that the StakeRegistry will have
   * @param weightMax the weight at which the registry caps a validator
   * @param stakeFloor the minimum total weight of an epoch; zero if the user gave none
   */
  public static List<String> warnings(
      Source source,
      BridgeAddress registry,
      BigInteger weightMax,
      BigInteger stakeFloor,
      Currency currency)
      throws IOException {
    List<String> warnings = new ArrayList<>();
    source.caveat().ifPresent(warnings::add);
    BigInteger largest = largestWeight(source, registry);
    String reported =
        source.describe() + " gives a validator a weight of " + source.format(largest, currency);
    if (largest.compareTo(weightMax) > 0) {
      warnings.add(
          reported
              + ", but the registry records at most "
              + source.format(weightMax, currency)
              + ", so all validators above that weigh the same");
    }
    Optional<BigInteger> total =
        source instanceof CustomSource || stakeFloor.signum() > 0
            ? totalWeight(source, registry)
            : Optional.empty();
    if (total.isPresent() && largest.compareTo(total.get()) > 0) {
      warnings.add(
          reported
              + ", more than its totalStake() of "
              + source.format(total.get(), currency)
              + ", so the weights or the coverage will be wrong");
    }
    if (total.isPresent() && stakeFloor.compareTo(total.get()) > 0) {
      warnings.add(
          "the --stake-floor of "
              + source.format(stakeFloor, currency)
              + " is more than the chain's total weight of "
              + source.format(total.get(), currency)
              + ", so no epoch can begin: give a lower --stake-floor");
    }
    return warnings;
  }

  private static BigInteger largestWeight(Source source, BridgeAddress registry)
      throws IOException {
    BigInteger largest = BigInteger.ZERO;
    for (BridgeAddress validator : source.sampleValidators()) {
      largest = largest.max(weight(source, registry, validator));
    }
    return largest;
  }

  /** Returns the weight of all validators, or empty if the source does not report it. */
  private static Optional<BigInteger> totalWeight(Source source, BridgeAddress registry)
      throws IOException {
    // These two sources are asked directly, without simulating an adapter's deployment: the Cosmos
    // adapter has no totalStake(), and a custom adapter is already deployed.
    if (source instanceof CosmosSource || source instanceof CustomSource) {
      return source.totalStake(moduleOf(source));
    }
    Function view = new Function("totalStake", List.of(), List.of());
    try {
      return Optional.of(
          query(source.chain(), creation(source, registry), BridgeAddress.ZERO, view));
    } catch (RefusedException reverted) {
      return Optional.empty();
    }
  }

  /**
   * Queries a deployed module for an operator's stake with 190,000 gas. Returns why the module does
   * not answer, or empty if it does. The registry gives 200,000 gas, so it may still get an answer.
   */
  public static Optional<String> failureOf(StakeModule module, BridgeAddress operator)
      throws IOException {
    try {
      BigInteger _ =
          query(module.source().chain(), "", module.address(), view("stakeOf", operator));
      return Optional.empty();
    } catch (RefusedException reverted) {
      return Optional.of(String.valueOf(reverted.getMessage()));
    }
  }

  private static BigInteger weight(Source source, BridgeAddress registry, BridgeAddress validator)
      throws IOException {
    String creation = creation(source, registry);
    try {
      return query(
          source.chain(), creation, moduleOf(source), view(source.weightView(), validator));
    } catch (RefusedException reverted) {
      throw refusal(source, "does not answer on this chain (" + reverted.getMessage() + ")");
    }
  }

  /** Returns the adapter's creation code with its arguments; empty if the source needs none. */
  private static String creation(Source source, BridgeAddress registry) throws IOException {
    Optional<Creation> adapter = source.adapter();
    if (adapter.isEmpty()) {
      return "";
    }
    EvmVersion version = source.chain().profile().evmVersion();
    return ContractBuild.code(version, adapter.get().binary())
        + FunctionEncoder.encodeConstructor(
            adapter.get().arguments().apply(new Address(registry.toHex())));
  }

  private static BridgeAddress moduleOf(Source source) {
    return source instanceof CustomSource custom ? custom.module() : BridgeAddress.ZERO;
  }

  private static Function view(String name, BridgeAddress subject) {
    return new Function(name, List.of(new Address(subject.toHex())), List.of());
  }

  /**
   * Calls a view of the contract that {@code creation} makes, or of {@code module} if that is
   * empty.
   */
  private static BigInteger query(
      ChainClient chain, String creation, BridgeAddress module, Function view) throws IOException {
    String call = FunctionEncoder.encode(view);
    String arguments =
        FunctionEncoder.encodeConstructor(
            List.of(bytes(creation), new Address(module.toHex()), bytes(call)));
    String trial = ContractBuild.code(chain.profile().evmVersion(), StakeTrial.BINARY);
    return Numeric.toBigInt(chain.simulateCreation(trial + arguments));
  }

  private static DynamicBytes bytes(String hex) {
    return new DynamicBytes(Numeric.hexStringToByteArray(hex));
  }

  private static IOException refusal(Source source, String problem) {
    return new IOException(source.describe() + " " + problem + ". Nothing was sent");
  }
}
