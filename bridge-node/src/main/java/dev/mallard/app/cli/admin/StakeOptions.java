package dev.mallard.app.cli.admin;

import dev.mallard.app.cli.CommandSupport;
import dev.mallard.app.cli.Converters;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.deploy.DeployedSettings;
import dev.mallard.evm.deploy.RegistryRules;
import dev.mallard.evm.stake.CosmosSource;
import dev.mallard.evm.stake.CustomSource;
import dev.mallard.evm.stake.QbftContractSource;
import dev.mallard.evm.stake.Source;
import dev.mallard.evm.stake.SourceTrial;
import dev.mallard.evm.stake.Sources;
import dev.mallard.evm.stake.StakeTrust;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code mallard deploy} that choose the source of the validators' weights. */
final class StakeOptions extends CommandSupport {
  @Option(
      names = "--stake",
      paramLabel = "PLACE",
      converter = PlaceConverter.class,
      description =
          "Where the validators' stake is held: 'bonds' in the StakeRegistry (default), the 'chain'"
              + " itself, as `mallard probe` detects it, or the 'staking-module' of a Cosmos"
              + " chain.")
  private Place place = Place.BONDS;

  @Option(
      names = "--validator-contract",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "With --stake chain: the validator contract of a QBFT chain, from its genesis file.")
  private @Nullable BridgeAddress validatorContract;

  @Option(
      names = "--stake-module",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "In place of --stake: a deployed adapter of your own that reports the stake.")
  private @Nullable BridgeAddress module;

  @Option(
      names = "--validator",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "With --stake-module: an operator that has stake, with which to test the adapter"
              + " (default: the paying account).")
  private @Nullable BridgeAddress validator;

  @Option(
      names = "--unbonding-days",
      paramLabel = "DAYS",
      description =
          "The chain's unbonding period, or a shorter one (default: read from the chain; if a"
              + " Cosmos chain does not reveal it, 21).")
  private @Nullable Integer unbondingDays;

  @Option(
      names = "--test-network",
      description =
          "Allow an unbonding period under 14 days or longer than the chain's, and --epoch-seconds."
              + " `check --live` and `audit` warn of short periods.")
  private boolean isTestNetwork;

  @Option(
      names = "--epoch-seconds",
      paramLabel = "SECONDS",
      description = "With --test-network: the minimum length of an epoch (default: 6 hours).")
  private @Nullable Integer epochSeconds;

  enum Place {
    BONDS,
    STAKING_MODULE,
    CHAIN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Parses a place. Picocli's own error would list the constants' names beside the values. */
  static final class PlaceConverter implements ITypeConverter<Place> {
    @Override
    public Place convert(String text) {
      for (Place each : Place.values()) {
        if (each.toString().equalsIgnoreCase(text.replace('_', '-'))) {
          return each;
        }
      }
      throw new TypeConversionException(
          "'" + text + "' is not one of bonds, staking-module, chain");
    }
  }

  boolean usesBonds() {
    return place == Place.BONDS && module == null;
  }

  /** Throws a usage error if the options contradict each other. It needs no chain. */
  void validate() {
    require(module == null || !isGiven("--stake"), "give --stake or --stake-module, not both");
    require(
        validatorContract == null || place == Place.CHAIN,
        "--validator-contract requires --stake chain");
    require(validator == null || module != null, "--validator requires --stake-module");
    require(
        module == null || !module.equals(BridgeAddress.ZERO),
        "--stake-module must not be the zero address");
    require(epochSeconds == null || isTestNetwork, "--epoch-seconds requires --test-network");
    require(epochSeconds == null || epochSeconds > 0, "--epoch-seconds must be greater than 0");
    if (unbondingDays != null) {
      require(
          !usesBonds(),
          "--unbonding-days requires --stake staking-module, --stake chain or --stake-module");
    }
    // Another source may have no unbonding period at all, which only its chain can tell.
    if (place == Place.STAKING_MODULE) {
      requireUsableUnbondingDays();
    }
  }

  private void requireUsableUnbondingDays() {
    if (unbondingDays != null) {
      try {
        RegistryRules _ = rulesFor(BigInteger.ONE, Duration.ofDays(unbondingDays));
      } catch (IllegalArgumentException tooShort) {
        throw usageError("--unbonding-days: " + tooShort.getMessage());
      }
    }
  }

  /** Returns the chosen source, or empty for bonds. */
  Optional<Source> source(Wallet payer) throws IOException {
    ChainClient chain = payer.chain();
    if (module != null) {
      requireContract(chain, "--stake-module", module);
      BridgeAddress sample = validator == null ? BridgeAddress.fromHex(payer.address()) : validator;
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
          option + ": there is no contract at " + address.toHex() + " on chain " + chain.chainId());
    }
  }

  private static Source detected(ChainClient chain) throws IOException {
    Sources.Detection found = Sources.detect(chain);
    return found.source().orElseThrow(() -> new IOException("--stake chain: " + found.describe()));
  }

  /**
   * Tests the source before the StakeRegistry is bound to it, and says so if the chain has another.
   */
  void test(Optional<Source> source, DeployedChain planned, BigInteger stakeMin)
      throws IOException {
    Sources.Detection found = Sources.detect(planned.chain());
    if (found.failure().isPresent()) {
      println("Note: " + found.describe() + ".");
    } else if (found.kind().isPresent() && !found.kind().equals(source.map(Source::kind))) {
      println("Note: " + found.advise(RegistryRules.UNBONDING_MIN) + ". This choice is permanent.");
    }
    if (source.isPresent()) {
      SourceTrial.require(source.get(), planned.file().registry(), stakeMin);
      println("Permanent: " + StakeTrust.describe(source.get()) + ".");
    } else {
      println(
          "Permanent: " + new StakeCoverage(StakeSource.BONDS, Optional.empty()).describe() + ".");
    }
  }

  /**
   * Returns the registry's rules, with a trusting period that suits the source.
   *
   * @param isDeployed whether the registry exists. Its periods are then fixed, so the chain's
   *     unbonding period, which may have changed since, is not read
   */
  RegistryRules rules(Optional<Source> source, BigInteger stakeMin, boolean isDeployed)
      throws IOException {
    RegistryRules rules;
    if (source.isEmpty()) {
      rules = RegistryRules.defaults(stakeMin);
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
    if (epochSeconds == null) {
      return rules;
    }
    require(
        epochSeconds <= rules.epochMax().toSeconds(),
        "--epoch-seconds is more than the longest epoch, " + rules.epochMax().toSeconds() + " s");
    return rules.withEpochMin(Duration.ofSeconds(epochSeconds));
  }

  private RegistryRules rules(Source source, BigInteger stakeMin) throws IOException {
    Optional<Duration> real = unbondingOf(source);
    if (real.filter(Duration::isZero).isPresent()) {
      require(
          unbondingDays == null,
          "--unbonding-days: nothing is staked on this chain, so it has no unbonding period");
      return RegistryRules.permissioned(stakeMin);
    }
    requireUsableUnbondingDays();
    Duration unbonding;
    if (unbondingDays != null) {
      unbonding = Duration.ofDays(unbondingDays);
      if (!isTestNetwork && real.isPresent() && real.get().compareTo(unbonding) < 0) {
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
          isTestNetwork
              ? Collections.max(List.of(real.get(), RegistryRules.TEST_UNBONDING_MIN))
              : real.get();
    } else if (source.kind() == StakeSource.COSMOS_STAKING) {
      unbonding = RegistryRules.UNBONDING_USUAL;
      warn(
          "the chain does not reveal its unbonding period, so 21 days are assumed: compare its"
              + " parameter unbonding_time, and give --unbonding-days if it differs");
    } else {
      throw new IOException(
          source.describe() + " does not reveal the unbonding period: give --unbonding-days");
    }
    try {
      return rulesFor(stakeMin, unbonding);
    } catch (IllegalArgumentException tooShort) {
      throw new IOException(
          "chain " + source.chain().chainId() + ": " + tooShort.getMessage(), tooShort);
    }
  }

  /**
   * Reads the chain's unbonding period. The user's period may replace a failed read only if a
   * Cosmos precompile has failed, because the simulated undelegation can fail permanently.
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
      warn(problem + ", so --unbonding-days is not checked");
      return Optional.empty();
    }
  }

  private RegistryRules rulesFor(BigInteger stakeMin, Duration unbonding) {
    return isTestNetwork
        ? RegistryRules.forTestNetwork(stakeMin, unbonding)
        : RegistryRules.withStakingModule(stakeMin, unbonding);
  }

  /** Fails if these options contradict a StakeRegistry that an earlier run has deployed. */
  void requireUnchanged(DeployedSettings deployed, RegistryRules rules, Optional<Source> source)
      throws IOException {
    if (isGiven("--stake") || module != null) {
      deployed.requireSource(source);
    } else {
      deployed.requireNoMissingAdapter();
    }
    if (unbondingDays != null) {
      deployed.requireTrustingPeriod(rules.trustingPeriod());
    }
    if (epochSeconds != null) {
      deployed.requireEpochMin(rules.epochMin());
    }
  }
}
