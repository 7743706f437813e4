package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard route pause} command. */
@Command(
    name = "pause",
    description = {
      "Stop a route's transfers and payouts, as its issuer or guardian.",
      "The pause lasts until the issuer resumes. Transfers that arrive meanwhile wait."
    })
final class RoutePauseCommand extends BaseCommand implements TransactionOptions.Urgent {
  @Option(
      names = "--with",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "Only the transfers to and from this chain, by name or ID.")
  private @Nullable Long with;

  @Mixin private RouteOptions route = new RouteOptions();

  /**
   * Pauses the route one chain at a time, so that a failure on one chain does not keep the others
   * from being paused.
   */
  @Override
  public Integer call() throws IOException {
    route.requireLink("--with", with);
    BridgeAddress account = route.key().evmAddress();
    int code = ExitCode.OK;
    for (RouteEnd end : route.ends()) {
      try {
        code = Math.max(code, pause(end, account));
      } catch (IOException failure) {
        route.fail(chainLabel(end.id()) + ": " + failure.getMessage());
      }
    }
    return route.exitCode(code);
  }

  private int pause(RouteEnd end, BridgeAddress account) throws IOException {
    List<RsmId> remotes = end.remotes(with);
    if (remotes.isEmpty()) {
      return ExitCode.OK;
    }
    Wallet wallet = route.wallet(end);
    Plan plan =
        wallet
            .plan(remotes.stream().map(remote -> end.setPaused(wallet, remote, true)).toList())
            .remaining();
    if (plan.steps().isEmpty()) {
      println("The route is paused on " + chainLabel(end.id()) + ".");
      return ExitCode.OK;
    }
    if (!end.isGuardian(account)) {
      throw new Refusal(
          "only the route's issuer or guardian can pause it; it has "
              + RouteEnd.describe(end.roles()));
    }
    return ChainPlans.execute(route.transactions(), List.of(plan));
  }
}
