package dev.mallard.cli.admin;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.operations.family.model.deploy.StakeChoice;
import dev.mallard.operations.family.model.deploy.StakeChoice.Place;
import dev.mallard.stake.BridgeAddress;
import java.time.Duration;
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
          "The chain's unbonding period, or a shorter one (default: read from the chain).")
  private @Nullable Integer unbondingDays;

  @Option(
      names = "--trusting-days",
      paramLabel = "DAYS",
      description =
          "On a permissioned chain (QBFT): how long other chains trust a validator set, from 10 to"
              + " 30 (default: 9 1/3). A longer period outlasts a longer halt, but removed"
              + " validators can stay trusted for longer.")
  private @Nullable Integer trustingDays;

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

  /**
   * Parses the value of {@code --stake}. Picocli's own error would list the enum constants' names
   * beside the values.
   */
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

  StakeChoice choice() {
    return new StakeChoice(
        isGiven("--stake") ? Optional.of(place) : Optional.empty(),
        Optional.ofNullable(validatorContract),
        Optional.ofNullable(module),
        Optional.ofNullable(validator),
        Optional.ofNullable(unbondingDays),
        Optional.ofNullable(trustingDays).map(Duration::ofDays),
        isTestNetwork,
        Optional.ofNullable(epochSeconds).map(Duration::ofSeconds));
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
          !choice().usesBonds(),
          "--unbonding-days requires --stake staking-module, --stake chain or --stake-module");
    }
    if (trustingDays != null) {
      require(
          place == Place.CHAIN || module != null,
          "--trusting-days is for permissioned chains, and requires --stake chain or --stake-module");
      require(unbondingDays == null, "give --trusting-days or --unbonding-days, not both");
    }
  }
}
