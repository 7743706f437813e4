package dev.mallard.app.cli.governance;

import static dev.mallard.family.chain.ChainNames.chainLabel;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.ChainName;
import dev.mallard.app.cli.CommandGroup;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.evm.admin.RecoveryStatus;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.recovery.Divergence;
import dev.mallard.evm.recovery.FalseCertificates;
import dev.mallard.evm.recovery.Rewind;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.model.Plan;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard recover}: the recovery steps after a forgery that need no administrator. */
@Command(
    name = "recover",
    description = "Find a forgery, slash its signers, and finish the rewind of an Inbox.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Each command needs both chain files, and up-to-date RPCs that have all logs since the",
      "deployment. Start with `mallard recover status`; docs/reference/SECURITY.md has the runbook."
    })
public final class RecoverCommand extends CommandGroup {

  /**
   * The work that a subcommand of {@code mallard recover} does for one stream. It returns false to
   * make the command exit with a failure.
   */
  @FunctionalInterface
  private interface StreamAction {
    boolean run(EvmDeployment source, EvmDeployment destination) throws IOException;
  }

  /** The options that select the streams to process. */
  static final class Streams {
    @Option(
        names = "--from",
        paramLabel = "CHAIN",
        converter = ChainName.class,
        description = "Only the streams from this chain, by name or ID (default: all).")
    private @Nullable Long from;

    @Mixin private BridgeOptions bridge = new BridgeOptions();

    private int forEach(StreamAction action) throws IOException {
      List<EvmDeployment> chains = new ArrayList<>();
      for (ChainFile file : bridge.chains(from, null)) {
        chains.add(EvmDeployment.in(bridge.openChains(), file));
      }
      Long only = from;
      boolean hasStream = false;
      boolean isSuccess = true;
      for (EvmDeployment source : chains) {
        for (EvmDeployment destination : chains) {
          if ((only == null || source.file().id().value() == only)
              && destination.chain().receivesFrom(source.chain())) {
            hasStream = true;
            isSuccess &= action.run(source, destination);
          }
        }
      }
      if (!hasStream) {
        throw new IOException(
            only == null
                ? "these chains are not connected"
                : "none of these chains receives from " + chainLabel(only));
      }
      return isSuccess ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  record Report(
      boolean ok,
      List<RecoveryStatus.Report> streams,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RsmId> skippedChains) {}

  @Command(
      name = "status",
      description = {
        "Compare each Inbox with the Outbox that sends to it, and name the next step.",
        "Exits with 1 while a recovery is unfinished, or a validator set has expired."
      },
      mixinStandardHelpOptions = true)
  int status(@Mixin Streams streams, @Mixin JsonOption json) throws IOException {
    List<RecoveryStatus.Report> rows = new ArrayList<>();
    int code =
        streams.forEach((source, destination) -> {
          RecoveryStatus status = new RecoveryStatus(source, destination);
          if (json.isChosen()) {
            rows.add(status.report());
          } else {
            status.lines().forEach(json::printText);
          }
          return status.isHealthy();
        });
    json.print(
        new Report(
            code == ExitCode.OK,
            rows,
            streams.bridge.skipped().stream().map(ChainDescriptor::id).toList()));
    return code;
  }

  @Command(
      name = "report",
      description = {
        "Slash the signers of the false certificates that an Inbox accepted.",
        "Any account on the signers' chain may do this; it earns 5 percent of their bonds."
      },
      mixinStandardHelpOptions = true)
  int report(@Mixin Streams streams, @Mixin TransactionOptions options) throws IOException {
    AccountKey key = options.open();
    return streams.forEach((source, destination) -> {
      Wallet wallet = source.as(key).chain().wallet();
      Plan plan =
          FalseCertificates.read(Divergence.read(source.chain(), destination.chain()))
              .planReport(wallet);
      return execute(plan, options, name(source, destination) + ": no signer to slash");
    });
  }

  @Command(
      name = "unwind",
      description = {
        "Finish the rewind that Inbox.reanchor began, and cancel the forged payouts that are void.",
        "Any account on the Inbox's chain may do this. If interrupted, run it again."
      },
      mixinStandardHelpOptions = true)
  int unwind(@Mixin Streams streams, @Mixin TransactionOptions options) throws IOException {
    AccountKey key = options.open();
    return streams.forEach((source, destination) -> {
      Wallet wallet = destination.as(key).chain().wallet();
      Plan plan =
          Rewind.planCompletion(Divergence.read(source.chain(), destination.chain()), wallet);
      return execute(plan, options, name(source, destination) + ": nothing to unwind");
    });
  }

  private static String name(EvmDeployment source, EvmDeployment destination) {
    return source.file().title() + " to " + destination.file().label();
  }

  private boolean execute(Plan plan, TransactionOptions options, String ifEmpty)
      throws IOException {
    if (plan.steps().isEmpty()) {
      println(ifEmpty);
      return true;
    }
    return options.execute(plan) != TransactionOptions.Result.REFUSED;
  }
}
