package dev.mallard.evm.deploy;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.stake.Source;
import dev.mallard.evm.stake.StakeModule;
import dev.mallard.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Warns of a deployed stake module that is unverified, stale, or trusted for too long. */
final class StakeModuleCheck {
  private static final String AVOID = "do not bridge assets of value";

  private StakeModuleCheck() {}

  /** A finding's detail and remedy. */
  record Warning(String detail, String remedy) {}

  /** Returns the warnings; none if the validators post bonds. */
  static List<Warning> run(DeployedChain deployment) throws IOException {
    StakeRegistry registry = deployment.registry();
    Optional<StakeModule> module = StakeModule.of(deployment.chain(), registry);
    if (module.isEmpty()) {
      return List.of();
    }
    Source source = module.get().source();
    List<Warning> warnings = new ArrayList<>();
    if (source.kind() == StakeSource.CUSTOM) {
      warnings.add(
          new Warning(
              "the validators' weights come from " + source.describe(),
              "read its source code, and find out who can change it"));
    }
    if (module.get().stakeOf(BridgeAddress.ZERO.toHex()).isEmpty()
        && source.sampleValidators().isEmpty()) {
      warnings.add(
          new Warning(
              source.describe() + " does not answer",
              "if that lasts, deploy again with another file"));
    }
    source
        .discrepancy(module.get().address())
        .ifPresent(problem ->
            warnings.add(
                new Warning(
                    problem,
                    "if that lasts for more than a few blocks, the bridge no longer follows the"
                        + " chain's validators: see docs/STAKE.md")));
    Duration trusting = DeploymentCheck.seconds(callView(registry.tableSeconds()));
    Duration evidence = DeploymentCheck.seconds(callView(registry.evidenceSeconds()));
    if (trusting.compareTo(RegistryRules.permissioned(BigInteger.ONE).trustingPeriod()) < 0) {
      warnings.add(
          new Warning(
              "the trusting period is only "
                  + Safeguards.formatDuration(trusting)
                  + ", as for an unbonding period under "
                  + RegistryRules.UNBONDING_MIN.toDays()
                  + " days"
                  + Safeguards.TESTS_ONLY,
              AVOID));
    }
    source
        .unbonding()
        .filter(period -> !period.isZero() && period.minus(evidence).compareTo(trusting) <= 0)
        .ifPresent(period ->
            warnings.add(
                new Warning(
                    "the chain's unbonding period, "
                        + Safeguards.formatDuration(period)
                        + ", is not longer than the trusting and evidence periods, so a trusted"
                        + " validator may have withdrawn its stake",
                    AVOID)));
    return warnings;
  }
}
