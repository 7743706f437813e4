package dev.mallard.operations.evm.install;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.DeployedSettings;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.stake.CosmosSource;
import dev.mallard.operations.evm.stake.CustomSource;
import dev.mallard.operations.evm.stake.QbftContractSource;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.SourceTrial;
import dev.mallard.operations.evm.stake.Sources;
import dev.mallard.operations.evm.stake.StakeTrust;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.operations.family.model.deploy.StakeChoice;
import dev.mallard.operations.family.model.deploy.StakeChoice.Place;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds and tests the chosen source of the validators' weights, and derives the registry's rules.
 */
public final class StakeSelection {
  private final StakeChoice choice;
  private final Feedback feedback;
  private final Place place;
  private final @Nullable BridgeAddress validatorContract;
  private final @Nullable BridgeAddress module;
  private final @Nullable Integer unbondingDays;

  public StakeSelection(StakeChoice choice, Feedback feedback) {
    this.choice = choice;
    this.feedback = feedback;
    this.place = choice.place().orElse(Place.BONDS);
    this.validatorContract = choice.validatorContract().orElse(null);
    this.module = choice.module().orElse(null);
    this.unbondingDays = choice.unbondingDays().orElse(null);
  }

  /** Throws a usage error if the stake options are invalid on any chain. It reads no chain. */
  public void validate() {
    // The unbonding period is checked here only if the options select a staking module. With any
    // other source of stake, only the chain can show whether it has an unbonding period.
    if (place == Place.STAKING_MODULE) {
      requireUsableUnbondingDays();
    }
    requireUsableTrustingDays();
  }

  private void requireUsableTrustingDays() {
    RegistryRules _ = permissioned(BigInteger.ONE);
  }

  /** Returns the rules of a chain on which nothing is staked, with the chosen trusting period. */
  private RegistryRules permissioned(BigInteger stakeMin) {
    RegistryRules usual = RegistryRules.permissioned(stakeMin);
    try {
      return choice.trustingPeriod().map(usual::withTrustingPeriod).orElse(usual);
    } catch (IllegalArgumentException outOfRange) {
      throw feedback.usageError("--trusting-days " + outOfRange.getMessage());
    }
  }

  private void requireNoTrustingDays(Source staked) {
    feedback.require(
        choice.trustingPeriod().isEmpty(),
        "--trusting-days is for permissioned chains, on which nothing is staked. With "
            + staked.describe()
            + ", the trusting period follows from the unbonding period: leave the option out");
  }

  private void warnOfLongTrust(Duration period) {
    feedback.warn(
        ("with --trusting-days, other chains trust a validator set for "
                + RuleText.duration(period))
            + ", unless its successor reaches them first. Until then, over 2/3 of its validators can forge"
            + " messages, also after they were voted out, and they have no stake to lose");
  }

  private void requireUsableUnbondingDays() {
    if (unbondingDays != null) {
      try {
        RegistryRules _ = rulesFor(BigInteger.ONE, Duration.ofDays(unbondingDays));
      } catch (IllegalArgumentException tooShort) {
        throw feedback.usageError("--unbonding-days: " + tooShort.getMessage());
      }
    }
  }

  /** Returns the chosen source of the validators' weights, or empty if they post bonds. */
  Optional<Source> source(Wallet payer) throws IOException {
    ChainClient chain = payer.chain();
    if (module != null) {
      requireContract(chain, "--stake-module", module);
      BridgeAddress sample = choice.validator().orElse(BridgeAddress.fromHex(payer.address()));
      return Optional.of(new CustomSource(chain, module, List.of(sample)));
    }
    if (validatorContract != null) {
      requireContract(chain, "--validator-contract", validatorContract);
    }
    return switch (place) {
      case BONDS -> Optional.empty();
      case STAKING_MODULE -> Optional.of(new CosmosSource(chain));
      case CHAIN ->
          Optional.of(
              validatorContract == null
                  ? detected(chain)
                  : new QbftContractSource(chain, validatorContract));
    };
  }

  private static void requireContract(ChainClient chain, String option, BridgeAddress address)
      throws IOException {
    if (!chain.hasCode(address.toHex())) {
      throw new IOException(
          option
              + ": there is no contract at "
              + address.toHex()
              + " on "
              + chainLabel(chain.chainId()));
    }
  }

  private static Source detected(ChainClient chain) throws IOException {
    Sources.Detection found = Sources.detect(chain);
    return found.source().orElseThrow(() -> new IOException("--stake chain: " + found.describe()));
  }

  /**
   * Tests the chosen source of stake before the StakeRegistry is permanently bound to it. Prints a
   * note if the chain seems to have a different source.
   */
  void test(Optional<Source> source, DeployedChain planned, BigInteger stakeMin)
      throws IOException {
    Sources.Detection found = Sources.detect(planned.chain());
    if (found.failure().isPresent()) {
      feedback.println("Note: " + found.describe() + ".");
    } else if (found.kind().isPresent() && !found.kind().equals(source.map(Source::kind))) {
      feedback.println(
          "Note: " + found.advise(RegistryRules.UNBONDING_MIN) + ". This choice is permanent.");
    }
    if (source.isPresent()) {
      SourceTrial.require(source.get(), planned.file().registry(), stakeMin, planned.currency());
      feedback.println("Permanent: " + StakeTrust.describe(source.get()) + ".");
    } else {
      feedback.println(
          "Permanent: " + new StakeCoverage(StakeSource.BONDS, Optional.empty()).describe() + ".");
    }
  }

  /**
   * Returns the registry's rules, with a trusting period that suits the source.
   *
   * @param isDeployed whether the registry exists. Its periods are then fixed, so the chain's
   *     unbonding period, which may have changed since, does not determine them
   */
  RegistryRules rules(Optional<Source> source, BigInteger stakeMin, boolean isDeployed)
      throws IOException {
    RegistryRules rules;
    if (source.isEmpty()) {
      rules = RegistryRules.defaults(stakeMin);
    } else if (isDeployed && choice.trustingPeriod().isPresent()) {
      if (source.get().unbonding().filter(Duration::isZero).isEmpty()) {
        requireNoTrustingDays(source.get());
      }
      rules = permissioned(stakeMin);
    } else if (isDeployed) {
      requireUsableUnbondingDays();
      rules =
          rulesFor(
              stakeMin,
              unbondingDays == null
                  ? RegistryRules.UNBONDING_USUAL
                  : Duration.ofDays(unbondingDays));
    } else {
      rules = rules(source.get(), stakeMin);
    }
    choice.requireEpochWithin(rules.epochMax(), feedback);
    return choice.epochMin().map(rules::withEpochMin).orElse(rules);
  }

  private RegistryRules rules(Source source, BigInteger stakeMin) throws IOException {
    Optional<Duration> real = unbondingOf(source);
    if (real.filter(Duration::isZero).isPresent()) {
      feedback.require(
          unbondingDays == null,
          "--unbonding-days: nothing is staked on this chain, so it has no unbonding period");
      choice.trustingPeriod().ifPresent(this::warnOfLongTrust);
      return permissioned(stakeMin);
    }
    requireNoTrustingDays(source);
    requireUsableUnbondingDays();
    Duration unbonding;
    if (unbondingDays != null) {
      unbonding = Duration.ofDays(unbondingDays);
      if (!choice.isTestNetwork() && real.isPresent() && real.get().compareTo(unbonding) < 0) {
        throw new IOException(
            "--unbonding-days "
                + unbondingDays
                + " is longer than the chain's unbonding period of "
                + real.get().toHours()
                + " hours: leave the option out");
      }
    } else if (real.isPresent()) {
      // Some test networks unbond in minutes, which is too short for any trusting period.
      unbonding =
          choice.isTestNetwork()
              ? Collections.max(List.of(real.get(), RegistryRules.TEST_UNBONDING_MIN))
              : real.get();
    } else {
      throw new IOException(
          source.describe() + " does not reveal the unbonding period: give --unbonding-days");
    }
    try {
      return rulesFor(stakeMin, unbonding);
    } catch (IllegalArgumentException tooShort) {
      throw new IOException(
          chainLabel(source.chain().chainId()) + ": " + tooShort.getMessage(), tooShort);
    }
  }

  /**
   * Reads the chain's unbonding period. If that fails, {@code --unbonding-days} may stand in for
   * it, but only after an error of a Cosmos precompile. There the period is read by simulating an
   * undelegation, which can fail permanently.
   */
  private Optional<Duration> unbondingOf(Source source) throws IOException {
    try {
      return source.unbonding();
    } catch (IOException failed) {
      String problem = "could not read the chain's unbonding period (" + failed.getMessage() + ")";
      if (source.kind() != StakeSource.COSMOS_STAKING || !CosmosSource.isPrecompileError(failed)) {
        throw new IOException(problem + ": try again", failed);
      }
      if (unbondingDays == null) {
        throw new IOException(problem + ": try again, or give --unbonding-days", failed);
      }
      feedback.warn(problem + ", so --unbonding-days is not checked");
      return Optional.empty();
    }
  }

  private RegistryRules rulesFor(BigInteger stakeMin, Duration unbonding) {
    return choice.isTestNetwork()
        ? RegistryRules.forTestNetwork(stakeMin, unbonding)
        : RegistryRules.withStakingModule(stakeMin, unbonding);
  }

  /** Fails if these options contradict a StakeRegistry that an earlier run has deployed. */
  void requireUnchanged(DeployedSettings deployed, RegistryRules rules, Optional<Source> source)
      throws IOException {
    if (choice.place().isPresent() || module != null) {
      deployed.requireSource(source);
    } else {
      deployed.requireNoMissingAdapter();
    }
    if (unbondingDays != null) {
      deployed.requireTrustingPeriod(rules.trustingPeriod(), "--unbonding-days");
    }
    if (choice.trustingPeriod().isPresent()) {
      deployed.requireTrustingPeriod(choice.trustingPeriod().get(), "--trusting-days");
    }
    if (choice.epochMin().isPresent()) {
      deployed.requireEpochMin(rules.epochMin());
    }
  }
}
