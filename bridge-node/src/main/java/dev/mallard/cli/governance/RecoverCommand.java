package dev.mallard.cli.governance;

import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.governance.StreamOptions.Route;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.recovery.Divergence;
import dev.mallard.operations.evm.recovery.FalseCertificates;
import dev.mallard.operations.evm.recovery.Rewind;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Execution;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard recover}: the recovery after a forgery. */
@Command(
    name = "recover",
    description = "Find a forgery, and recover from it.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Each command needs both chain files, and up-to-date RPCs that have all logs since the",
      "deployment. Start with `mallard recover status`; docs/operate/RECOVERY.md has the details."
    })
public final class RecoverCommand extends CommandGroup {
  /** Plans the work of a subcommand for one stream. */
  @FunctionalInterface
  private interface StreamPlanner {
    Plan plan(Route route, EvmDeployment source, EvmDeployment destination) throws IOException;
  }

  @Override
  public CommandLine withSubcommands() {
    return new CommandLine(this)
        .addSubcommand(new RecoverRunCommand())
        .addSubcommand(new DismissCommand());
  }

  @Command(
      name = "status",
      description = {
        "Compare each Inbox with the Outbox that sends to it, and list the next steps.",
        "Exits with 1 while a recovery is unfinished, a token route may still pay forgers, or a validator set has expired."
      },
      mixinStandardHelpOptions = true)
  int status(@Mixin StreamOptions streams, @Mixin EvidenceOptions evidence, @Mixin JsonOption json)
      throws IOException {
    Optional<Consumer<String>> text =
        json.isChosen() ? Optional.empty() : Optional.of(json::printText);
    RecoveryOverview overview = new RecoveryOverview();
    for (Route route : streams.routes()) {
      StreamStatus.read(openChains(), route, evidence).ifPresent(one -> overview.add(one, text));
    }
    if (overview.isEmpty()) {
      throw streams.notConnected();
    }
    return json.render(overview.report(streams.skipped()));
  }

  @Command(
      name = "report",
      description = {
        "Slash the signers of the false certificates that an Inbox accepted.",
        "Any account on the signers' chain may do this; it earns 5 percent of their bonds.",
        "It first asks a node of that chain for a reorg, which leaves the same evidence."
      },
      mixinStandardHelpOptions = true)
  int report(
      @Mixin StreamOptions streams, @Mixin SlashGuard guard, @Mixin TransactionOptions options)
      throws IOException {
    AccountKey key = options.open();
    return execute(
        streams,
        options,
        "no signer to slash",
        (route, source, destination) -> {
          Wallet wallet = source.as(key).chain().wallet();
          Plan plan =
              FalseCertificates.read(Divergence.read(source.chain(), destination.chain()))
                  .planReport(wallet);
          if (!plan.steps().isEmpty()) {
            guard.check(route, streams.folder());
          }
          return plan;
        });
  }

  @Command(
      name = "unwind",
      description = {
        "Finish the rewind that Inbox.reanchor began, and cancel the forged payouts that are void.",
        "Any account on the Inbox's chain may do this. If interrupted, run it again."
      },
      mixinStandardHelpOptions = true)
  int unwind(@Mixin StreamOptions streams, @Mixin TransactionOptions options) throws IOException {
    AccountKey key = options.open();
    return execute(
        streams,
        options,
        "nothing to unwind",
        (_, source, destination) -> {
          Wallet wallet = destination.as(key).chain().wallet();
          return Rewind.planCompletion(
              Divergence.read(source.chain(), destination.chain()), wallet);
        });
  }

  private int execute(
      StreamOptions streams, TransactionOptions options, String ifEmpty, StreamPlanner planner)
      throws IOException {
    boolean hasStream = false;
    boolean isRefused = false;
    for (Route route : streams.routes()) {
      EvmDeployment source = EvmDeployment.in(openChains(), route.source());
      EvmDeployment destination = EvmDeployment.in(openChains(), route.destination());
      if (destination.chain().receivesFrom(source.chain())) {
        hasStream = true;
        Plan plan = planner.plan(route, source, destination);
        if (plan.steps().isEmpty()) {
          println(route.name() + ": " + ifEmpty);
        } else {
          Execution end = options.executor().execute(plan);
          if (end instanceof Execution.Exported) {
            return ExitCode.of(end);
          }
          isRefused |= end instanceof Execution.Declined;
        }
      }
    }
    if (!hasStream) {
      throw streams.notConnected();
    }
    return isRefused ? ExitCode.FAILED : ExitCode.OK;
  }
}
