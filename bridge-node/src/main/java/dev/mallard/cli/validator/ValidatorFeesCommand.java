package dev.mallard.cli.validator;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.validator.FeeStatement;
import dev.mallard.operations.flow.validator.FeeStatement.Claim;
import dev.mallard.operations.flow.validator.FeeStatement.Claimant;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard validator fees}: shows and claims the fees that a validator has earned on remote
 * chains.
 */
@Command(
    name = "fees",
    description = {
      "Show the fees that a validator has earned on each remote chain, and claim them.",
      "They are paid to the bridge key's account there; --key pays the gas."
    },
    footer = {
      "",
      "Without node.toml, give --bridge-key, and the chains with --chain or --dir.",
      "If one chain fails, the command continues with the others and exits with 1."
    })
final class ValidatorFeesCommand extends BaseCommand {

  @Mixin private ConfigOptions config = new ConfigOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  @Option(
      names = "--bridge-key",
      converter = Converters.Address.class,
      paramLabel = "ADDRESS",
      description =
          "The bridge key that earned the fees, for example a former one (default: this node's).")
  private Optional<BridgeAddress> chosenKey = Optional.empty();

  @Option(
      names = "--to-epoch",
      paramLabel = "EPOCH",
      description =
          "The last of the "
              + FeeStatement.EPOCHS_MAX
              + " epochs that are read (default: the newest).")
  private Optional<Long> toEpoch = Optional.empty();

  @Option(
      names = "--claim",
      description = "Claim the fees that are due, with one transaction per epoch.")
  private boolean claims;

  @Option(
      names = "--include-small",
      description = "Also claim amounts that are below the gas cost of their claim.")
  private boolean includesSmall;

  @Mixin private TransactionOptions options = new TransactionOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    Optional<BridgeAddress> key = chosenKey;
    require(toEpoch.orElse(1L) >= 1, "--to-epoch: the first epoch is 1");
    boolean hasNodeConfig =
        isGiven("--config")
            || (Files.exists(config.file()) && (key.isEmpty() || !bridge.isChosen()));
    if (!claims) {
      warnOfUnused("without --claim", TransactionOptions.NAMES);
      warnOfUnused("without --claim", "--include-small");
    }
    if (!hasNodeConfig) {
      warnOfUnused("without a node.toml", "--set");
      FeeStatement statement =
          statement(
              key.orElseThrow(() ->
                  new IOException(
                      "there is no node.toml here: name one with --config, or a validator with"
                          + " --bridge-key")));
      return run(statement, statement.select(bridge.findDescriptors()));
    }
    Optional<NodeConfig> node = config.load();
    if (node.isEmpty()) {
      return ExitCode.CONFIG;
    }
    FeeStatement statement =
        statement(
            key.isPresent()
                ? key.get()
                : node.get().identity().key().open(SignatureSchemes.fastest()).address());
    List<ChainDescriptor> chosen = bridge.isChosen() ? bridge.findDescriptors() : List.of();
    return run(statement, statement.selectRemotes(node.get(), chosen));
  }

  private FeeStatement statement(BridgeAddress key) {
    return new FeeStatement(openChains(), key, toEpoch, this::printLine);
  }

  /**
   * With {@code --json}, the text goes to standard error if fees are claimed, and is dropped
   * otherwise.
   */
  private void printLine(String line) {
    (claims ? options.progressWriter() : json.text()).println(line);
  }

  private int run(FeeStatement statement, List<NodeChain> chains) throws IOException {
    checkToEpoch(chains);
    Optional<Claimant> claimant =
        claims ? Optional.of(new Claimant(options.openAccount(), includesSmall)) : Optional.empty();
    printLine(statement.heading());
    for (NodeChain chain : chains) {
      printLine("");
      try {
        Deployment paying = statement.open(chain);
        if (claimant.isPresent() && options.isExporting()) {
          // Opening the account detects whether a claim that an earlier run exported has executed,
          // even if no fees are due any more.
          var _ = paying.as(claimant.get().payer());
        }
        for (RsmId validatorChain : statement.earners(paying)) {
          Optional<Claim> claim = statement.read(paying, validatorChain, claimant);
          if (claim.isPresent()) {
            statement.addOutcome(claim.get(), options.executor().execute(claim.get().plan()));
          }
          if (options.executor().exportedFile().isPresent()) {
            return ExitCode.UNFINISHED;
          }
        }
      } catch (IOException failed) {
        statement.addFailure(chain, failed);
        err().println(chain.label() + ": " + failed.getMessage());
      }
    }
    return json.render(statement.report());
  }

  /**
   * Refuses {@code --to-epoch} if no chain records the fees of earlier epochs separately. If only
   * some chains do, it warns that the option has no effect on the others.
   */
  private void checkToEpoch(List<NodeChain> chains) {
    List<NodeChain> without =
        chains.stream()
            .filter(chain -> FeeStatement.whyNoHistory(chain.family()).isPresent())
            .toList();
    for (NodeChain chain : without) {
      require(
          toEpoch.isEmpty() || without.size() < chains.size(),
          "--to-epoch: " + FeeStatement.whyNoHistory(chain.family()).orElseThrow());
      warnOfUnused("on " + chain.label() + ", which keeps no earlier epochs", "--to-epoch");
    }
  }
}
