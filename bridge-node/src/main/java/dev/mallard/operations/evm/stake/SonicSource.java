package dev.mallard.operations.evm.stake;

import static dev.mallard.operations.evm.client.ContractViews.tryRead;

import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.contracts.SonicStake;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Address;

/**
 * Sonic's staking contract, the SFC. A validator is identified by the account that holds its
 * self-stake.
 */
record SonicSource(ChainClient chain) implements Source {
  private static final BridgeAddress SFC = BridgeAddress.fromHex("0xfc00face" + "0".repeat(32));

  /** The contract through which its owner can replace the code of any contract on the chain. */
  private static final BridgeAddress NODE_DRIVER_AUTH =
      BridgeAddress.fromHex("0xd100ae" + "0".repeat(34));

  private static final int SAMPLES = 3;

  private static final StakingReader READER = new StakingReader(SFC);

  /** Returns the source if the chain has an SFC contract. */
  static Optional<Source> detect(ChainClient chain) throws IOException {
    return tryRead(chain, READER.number("totalActiveStake")).map(stake -> new SonicSource(chain));
  }

  @Override
  public StakeSource kind() {
    return StakeSource.SONIC_SFC;
  }

  @Override
  public String controllers() throws IOException {
    return "the owners of the SFC ("
        + owner(SFC)
        + ") and of NodeDriverAuth ("
        + owner(NODE_DRIVER_AUTH)
        + "), each of whom can replace the SFC's code, and the holders of the chain's stake, who"
        + " delegate it";
  }

  private String owner(BridgeAddress contract) throws IOException {
    return tryRead(chain, new StakingReader(contract).address("owner"))
        .map(BridgeAddress::toHex)
        .orElse("unknown");
  }

  @Override
  public Optional<Duration> unbonding() throws IOException {
    Optional<BridgeAddress> constants = tryRead(chain, READER.address("constsAddress"));
    return constants.isEmpty()
        ? Optional.empty()
        : tryRead(chain, new StakingReader(constants.get()).duration("withdrawalPeriodTime"))
            .flatMap(period -> period);
  }

  @Override
  public List<BridgeAddress> sampleValidators() throws IOException {
    Optional<BigInteger> epoch =
        tryRead(chain, READER.number("currentEpoch")).flatMap(number -> number);
    if (epoch.isEmpty()) {
      return List.of();
    }
    List<BigInteger> ids = tryRead(chain, READER.sonicValidatorIds(epoch.get())).orElse(List.of());
    List<BridgeAddress> validators = new ArrayList<>();
    for (BigInteger id : ids.stream().limit(SAMPLES).toList()) {
      tryRead(chain, READER.sonicValidator(id)).ifPresent(validators::add);
    }
    return List.copyOf(validators);
  }

  /** Returns where the SFC pays a validator whose key it marks as compromised. */
  Optional<BridgeAddress> redirectionOf(BridgeAddress validator) throws IOException {
    return tryRead(chain, READER.address("getRedirection", new Address(validator.toHex())))
        .filter(to -> !to.equals(BridgeAddress.ZERO));
  }

  @Override
  public Optional<Creation> adapter() {
    return Optional.of(new Creation("SonicStake", SonicStake.BINARY, List::of));
  }
}
