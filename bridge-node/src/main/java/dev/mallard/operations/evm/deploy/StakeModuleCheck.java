package dev.mallard.operations.evm.deploy;

import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.SourceTrial;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the contract from which a StakeRegistry reads the validators' weights. It warns if that
 * module is unverified, weak or stale, or if its validator sets are trusted for too long.
 */
final class StakeModuleCheck {
  private static final String AVOID = "do not bridge assets of value";
  private static final int SAMPLES = 4;
  private static final Duration PERMISSIONED_TRUST =
      RegistryRules.permissioned(BigInteger.ONE).trustingPeriod();

  /** The component name that each finding of this check carries. */
  private final String name;

  StakeModuleCheck(String name) {
    this.name = name;
  }

  @FunctionalInterface
  private interface Check {
    Optional<Finding> run() throws IOException;
  }

  /** Returns the warnings; none if the validators post bonds. */
  List<Finding> run(DeployedChain deployment) throws IOException {
    StakeRegistryReader registry = deployment.registryReader();
    Optional<StakeModule> module = StakeModule.of(deployment, registry);
    if (module.isEmpty()) {
      return List.of();
    }
    Source source = module.get().source();
    List<Finding> warnings = new ArrayList<>();
    if (source.kind() == StakeSource.CUSTOM) {
      warnings.add(
          warning(
              "the validators' weights come from " + source.describe(),
              "read its source code, and find out who can change it"));
    }
    if (module.get().countsCompromisedKeys()) {
      warnings.add(
          warning(
              "with the Sonic adapter of release 0.3.0, a key that the SFC marks as compromised"
                  + " keeps its validator's weight",
              "deploy a new bridge, and see `mallard migrate`"));
    }
    Duration trusting = DeploymentCheck.seconds(deployment.read(registry.tableSeconds()));
    Duration evidence = DeploymentCheck.seconds(deployment.read(registry.evidenceSeconds()));
    if (trusting.compareTo(PERMISSIONED_TRUST) < 0) {
      warnings.add(
          warning(
              "the trusting period is only "
                  + RuleText.duration(trusting)
                  + ", as for an unbonding period under "
                  + RegistryRules.UNBONDING_MIN.toDays()
                  + " days"
                  + Safeguards.NEEDS_TEST_FLAG,
              AVOID));
    }
    Duration liable = trusting.plus(evidence);
    attempt("the answers of " + source.describe(), () -> silence(module.get(), deployment))
        .ifPresent(warnings::add);
    attempt("that the stake module follows the chain's validators", () -> staleness(module.get()))
        .ifPresent(warnings::add);
    attempt(
            "the chain's unbonding period",
            () ->
                source
                    .unbonding()
                    .flatMap(period ->
                        period.isZero() ? longTrust(trusting) : shortUnbonding(period, liable)))
        .ifPresent(warnings::add);
    return List.copyOf(warnings);
  }

  /**
   * Runs a check, and turns its failure into a warning. The checks only advise, so a failure must
   * stop neither the other checks nor the command.
   */
  private Optional<Finding> attempt(String subject, Check check) {
    try {
      return check.run();
    } catch (IOException failed) {
      return Optional.of(
          warning(
              "could not check " + subject + ": " + failed.getMessage(),
              "try again, or with another RPC"));
    }
  }

  /**
   * Warns if the module does not answer a query for a few validators' stake. The query needs real
   * operator addresses, because an adapter answers for an unknown address without reading the
   * chain's staking data.
   */
  private Optional<Finding> silence(StakeModule module, DeployedChain deployment)
      throws IOException {
    List<BridgeAddress> operators = new ArrayList<>();
    for (var member : deployment.validators().stream().limit(SAMPLES).toList()) {
      operators.add(deployment.read(deployment.registryReader().ownerOf(member.key())));
    }
    for (BridgeAddress operator : operators.isEmpty() ? List.of(BridgeAddress.ZERO) : operators) {
      Optional<String> failure = SourceTrial.failureOf(module, operator);
      if (failure.isPresent()) {
        return Optional.of(
            warning(
                module.source().describe()
                    + " does not answer a query with 190,000 gas ("
                    + failure.get()
                    + "), so validators may keep their last recorded weight",
                "if that lasts, deploy a new bridge, and see `mallard migrate`"));
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> staleness(StakeModule module) throws IOException {
    Optional<String> discrepancy = module.source().discrepancy(module.address());
    if (discrepancy.isEmpty()) {
      return module
          .source()
          .caveat()
          .map(doubt -> warning(doubt, "compare with the genesis file and its `transitions`"));
    }
    return discrepancy.map(problem ->
        warning(
            problem,
            "if that lasts for more than a few blocks, the bridge no longer follows the"
                + " chain's validators: see docs/operate/STAKE.md"));
  }

  /**
   * Warns if other chains trust the validator set of a permissioned chain, whose validators have no
   * stake to lose, for longer than the default.
   */
  private Optional<Finding> longTrust(Duration trusting) {
    if (trusting.compareTo(PERMISSIONED_TRUST) <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        warning(
            ("other chains trust a set of its permissioned validators for up to "
                    + RuleText.duration(trusting))
                + ", longer than the default, so removed validators, who have no stake to lose, can"
                + " forge payouts from those chains' escrows for longer",
            "set rate limits on the other chains accordingly: see docs/operate/STAKE.md"));
  }

  /**
   * Warns of an unbonding period that is too short.
   *
   * @param liable the sum of the trusting and evidence periods
   */
  private Optional<Finding> shortUnbonding(Duration period, Duration liable) {
    boolean endsEarly = period.compareTo(liable) <= 0;
    if (!endsEarly && period.compareTo(RegistryRules.UNBONDING_MIN) >= 0) {
      return Optional.empty();
    }
    return Optional.of(
        warning(
            "the chain's unbonding period is only "
                + RuleText.duration(period)
                + (endsEarly
                    ? ", no longer than the trusting and evidence periods, so a trusted validator"
                        + " may have withdrawn its stake"
                    : RuleText.TESTS_ONLY),
            AVOID));
  }

  private Finding warning(String detail, String remedy) {
    return Finding.warning(Finding.Code.STAKE_MODULE, name, detail, remedy);
  }
}
