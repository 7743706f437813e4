package dev.mallard.operations.evm.connect;

import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.stake.CoverageReader;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.evm.stake.StakeTrust;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the administrator, before two chains are connected, where a validator set's weights come
 * from and how much of the chain's stake the set has.
 */
public final class ValidatorSourceText {
  private ValidatorSourceText() {}

  /**
   * Returns who is trusted for the validators' weights, and how much of the chain's stake they
   * have.
   *
   * @param excluded the candidates that are left out of the first epoch, if it has not begun
   */
  public static List<String> lines(DeployedChain chain, Set<BridgeAddress> excluded)
      throws IOException {
    String prefix = chain.file().title() + ": ";
    List<ValidatorSet.Member> members = new ArrayList<>(chain.validators());
    if (chain.read(chain.registryReader().epoch()).signum() == 0) {
      members.addAll(chain.read(chain.registryReader().candidates()));
      members.removeIf(member -> excluded.contains(member.key()));
    }
    List<BridgeAddress> keys = members.stream().map(ValidatorSet.Member::key).toList();
    StakeCoverage coverage = CoverageReader.ofKeys(chain, keys);
    Optional<StakeModule> module = StakeModule.of(chain, chain.registryReader());
    if (module.isEmpty()) {
      return List.of(prefix + coverage.describe() + ".");
    }
    String share =
        coverage
            .percentage()
            .map(percent -> "the bridge's validators have " + percent + " of the chain's stake")
            .orElse(coverage.describe());
    return List.of(
        prefix + StakeTrust.describe(module.get().source()) + ".",
        coverage.isBelowTwoThirds()
            ? "Warning, "
                + chain.file().label()
                + ": "
                + share
                + ", less than two thirds, so the bridge is weaker than the chain. More validators"
                + " should join first."
            : prefix + share + ".");
  }
}
