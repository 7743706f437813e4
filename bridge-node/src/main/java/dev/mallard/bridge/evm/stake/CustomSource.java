package dev.mallard.bridge.evm.stake;

import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Creation;
import dev.mallard.bridge.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A stake module that someone else has written and deployed.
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
    return ViewResult.call(chain, module, "unbondingSeconds").flatMap(ViewResult::asDuration);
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
