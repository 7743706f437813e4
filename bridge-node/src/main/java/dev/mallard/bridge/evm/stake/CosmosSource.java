package dev.mallard.bridge.evm.stake;

import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.ChainTime;
import dev.mallard.bridge.evm.client.Creation;
import dev.mallard.bridge.evm.client.RpcErrorException;
import dev.mallard.bridge.family.model.guide.StakeSource;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint64;

/** The staking module of a cosmos/evm chain, which is read through its precompile. */
public record CosmosSource(ChainClient chain) implements Source {
  private static final BridgeAddress STAKING =
      BridgeAddress.fromHex("0x" + "0".repeat(36) + "0800");
  private static final BridgeAddress DISTRIBUTION =
      BridgeAddress.fromHex("0x" + "0".repeat(36) + "0801");

  private static final int PAGE_SIZE = 100;
  private static final int PAGES_MAX = 10;
  private static final int SAMPLES = 3;

  /** The position of the bonded tokens among a validator's fields. */
  private static final int TOKENS = 4;

  /**
   * Matches the message with which cosmos/evm reports a call that ran and failed without a revert.
   * A failed query has another gRPC code, which may wrap this one, or names a timeout.
   */
  private static final Pattern PRECOMPILE_ERROR =
      Pattern.compile("(?i)^rpc error: code = Internal desc = (?!.*(timed? ?out|deadline))");

  /** Returns whether a read failed in a precompile, rather than in the RPC. */
  public static boolean isPrecompileError(IOException failure) {
    return failure instanceof RpcErrorException refused
        && PRECOMPILE_ERROR.matcher(refused.error()).find();
  }

  /** Returns the source if the chain's staking precompile lists a bonded validator. */
  static Optional<Source> detect(ChainClient chain) throws IOException {
    CosmosSource source = new CosmosSource(chain);
    return source.sampleValidators().isEmpty() ? Optional.empty() : Optional.of(source);
  }

  @Override
  public StakeSource kind() {
    return StakeSource.COSMOS_STAKING;
  }

  @Override
  public String controllers() {
    return "the holders of the chain's stake, who delegate it and vote on the chain's upgrades";
  }

  /**
   * The precompile does not report the module's parameters. So this simulates an undelegation by a
   * validator's operator, which returns the time at which it would complete.
   */
  @Override
  public Optional<Duration> unbonding() throws IOException {
    for (BridgeAddress operator : sampleValidators()) {
      Address account = new Address(operator.toHex());
      // This view gives the Bech32 addresses that undelegate takes, with the chain's own prefix.
      Optional<ViewResult> delegations =
          ViewResult.call(chain, DISTRIBUTION, "delegatorValidators", account);
      List<ViewResult> validators =
          delegations.isEmpty() ? List.of() : delegations.get().follow(0).elements();
      if (validators.isEmpty()) {
        continue;
      }
      Utf8String validator = new Utf8String(validators.getFirst().text());
      Optional<BigInteger> completion =
          ViewResult.callFrom(
                  operator, chain, STAKING, "undelegate", account, validator, new Uint256(1))
              .flatMap(ViewResult::asNumber);
      if (completion.isPresent()) {
        Duration period =
            Duration.between(
                ChainTime.instant(ChainTime.newest(chain)), ChainTime.instant(completion.get()));
        // Blocks may have passed since the simulation, so the period is rounded to whole minutes.
        return Optional.of(Duration.ofMinutes(Math.max(1, period.plusSeconds(45).toMinutes())));
      }
    }
    return Optional.empty();
  }

  @Override
  public List<BridgeAddress> sampleValidators() throws IOException {
    List<BridgeAddress> operators = new ArrayList<>();
    for (ViewResult validator : bonded(0, SAMPLES).orElse(List.of())) {
      String operator = validator.follow(0).text();
      if (operator.matches("0x\\p{XDigit}{40}")) {
        operators.add(BridgeAddress.fromHex(operator));
      }
    }
    return operators;
  }

  @Override
  public String weightView() {
    return "stakeOf";
  }

  @Override
  public Optional<Creation> adapter() {
    return Optional.of(new Creation("CosmosStaking", CosmosStaking.BINARY, registry -> List.of()));
  }

  @Override
  public Optional<BigInteger> totalStake(BridgeAddress module) throws IOException {
    try {
      return bondedTokens();
    } catch (IOException failed) {
      if (!isPrecompileError(failed)) {
        throw failed;
      }
      // Some chains' precompiles fail with an RPC error in place of a revert.
      return Optional.empty();
    }
  }

  private Optional<BigInteger> bondedTokens() throws IOException {
    BigInteger total = BigInteger.ZERO;
    for (int page = 0; page < PAGES_MAX; page++) {
      Optional<List<ViewResult>> validators = bonded(page * PAGE_SIZE, PAGE_SIZE);
      if (validators.isEmpty()) {
        break;
      }
      for (ViewResult validator : validators.get()) {
        total = total.add(validator.number(TOKENS));
      }
      if (validators.get().size() < PAGE_SIZE) {
        return Optional.of(total);
      }
    }
    return Optional.empty();
  }

  /** Returns a page of the bonded validators, or empty if the precompile does not answer. */
  private Optional<List<ViewResult>> bonded(int offset, int limit) throws IOException {
    DynamicStruct page =
        new DynamicStruct(
            new DynamicBytes(new byte[0]),
            new Uint64(offset),
            new Uint64(limit),
            new Bool(false),
            new Bool(false));
    Optional<ViewResult> result =
        ViewResult.call(chain, STAKING, "validators", new Utf8String("BOND_STATUS_BONDED"), page);
    return result.isEmpty() ? Optional.empty() : Optional.of(result.get().follow(0).elements());
  }
}
