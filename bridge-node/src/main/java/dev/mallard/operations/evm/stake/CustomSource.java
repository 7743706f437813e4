package dev.mallard.operations.evm.stake;

import static dev.mallard.operations.evm.client.ContractViews.tryRead;

import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A stake module that a third party has written and deployed.
 *
 * @param sampleValidators operators that the user says have stake in it
 */
public record CustomSource(
    ChainClient chain, BridgeAddress module, List<BridgeAddress> sampleValidators)
    implements Source {
  public CustomSource {
    sampleValidators = List.copyOf(sampleValidators);
  }

  @Override
  public StakeSource kind() {
    return StakeSource.CUSTOM;
  }

  @Override
  public String describe() {
    return "the unverified custom adapter " + module.toHex();
  }

  @Override
  public String controllers() {
    return "whoever controls contract "
        + module.toHex()
        + " or what it reads, which Mallard cannot tell";
  }

  @Override
  public Optional<Duration> unbonding() throws IOException {
    return tryRead(chain, new StakingReader(module).duration("unbondingSeconds"))
        .flatMap(period -> period);
  }

  @Override
  public String weightView() {
    return "stakeOf";
  }

  @Override
  public Optional<Creation> adapter() {
    return Optional.empty();
  }
}
