package dev.mallard.operations.evm.stake;

import static dev.mallard.operations.evm.client.ContractViews.tryRead;

import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.chain.evm.internal.contracts.StakingReader.CosmosValidator;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.evm.client.RpcErrorException;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;

/** The staking module of a cosmos/evm chain, which is read through its precompile. */
public record CosmosSource(ChainClient chain) implements Source {
  private static final StakingReader STAKING =
      new StakingReader(BridgeAddress.fromHex("0x" + "0".repeat(36) + "0800"));
  private static final StakingReader DISTRIBUTION =
      new StakingReader(BridgeAddress.fromHex("0x" + "0".repeat(36) + "0801"));

  private static final int PAGE_SIZE = 100;
  private static final int PAGES_MAX = 10;
  private static final int SAMPLES = 3;

  /**
   * Matches the message with which cosmos/evm reports a call that ran and failed without a revert.
   * It does not match a failure of the query itself, whose message starts with another gRPC code
   * (possibly wrapping this one) or names a timeout.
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
      // This view gives the addresses in the form that undelegate takes.
      List<String> validators =
          tryRead(chain, DISTRIBUTION.cosmosDelegations(operator)).orElse(List.of());
      if (validators.isEmpty()) {
        continue;
      }
      var undelegate =
          STAKING.number(
              "undelegate",
              new Address(operator.toHex()),
              new Utf8String(validators.getFirst()),
              new Uint256(1));
      Optional<BigInteger> completion = tryRead(chain, operator, undelegate).flatMap(time -> time);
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
    for (CosmosValidator validator : bonded(0, SAMPLES).orElse(List.of())) {
      String operator = validator.operator();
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
      Optional<List<CosmosValidator>> validators = bonded(page * PAGE_SIZE, PAGE_SIZE);
      if (validators.isEmpty()) {
        break;
      }
      for (CosmosValidator validator : validators.get()) {
        total = total.add(validator.tokens());
      }
      if (validators.get().size() < PAGE_SIZE) {
        return Optional.of(total);
      }
    }
    return Optional.empty();
  }

  /** Returns a page of the bonded validators, or empty if the precompile does not answer. */
  private Optional<List<CosmosValidator>> bonded(int offset, int limit) throws IOException {
    return tryRead(chain, STAKING.cosmosValidators(offset, limit));
  }
}
