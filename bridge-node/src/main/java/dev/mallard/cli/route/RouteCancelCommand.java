package dev.mallard.cli.route;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.RouteCancellation;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code mallard route cancel} command. */
@Command(
    name = "cancel",
    description = {
      "Cancel waiting payouts, as the route's issuer or guardian. On a route of 0.5.0, any account may cancel one that a rewind has made void.",
      "The sender of a genuine transfer gets its refund with `mallard claim`."
    })
final class RouteCancelCommand extends BaseCommand {

  @Parameters(arity = "0..1", paramLabel = "ID", description = "The transfer, as in 31337-31338-7.")
  private @Nullable String id;

  @Option(
      names = "--all-from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "In place of ID: all payouts and refunds that this chain has caused, by name or ID.")
  private @Nullable Long from;

  @Mixin private RouteOptions route = new RouteOptions();

  @Override
  public Integer call() throws IOException {
    require((id == null) != (from == null), "give either the ID of a transfer or --all-from");
    Optional<MessageId> transfer = Optional.ofNullable(id).map(this::messageId);
    if (from != null) {
      route.requireLink("--all-from", from);
    }
    var cancellation = new RouteCancellation(transfer, Optional.ofNullable(from), route::fail);
    List<Plan> plans = new ArrayList<>();
    boolean hasEarlierRun = false;
    for (RouteEnd end : route.ends()) {
      Wallet wallet = route.wallet(end);
      hasEarlierRun |= RouteCancellation.hasEarlierRun(wallet);
      List<Step> steps = cancellation.plan(end, wallet, route.key().evmAddress());
      if (!steps.isEmpty()) {
        plans.add(wallet.plan(steps));
      }
    }
    if (plans.isEmpty() && route.exitCode(ExitCode.OK) == ExitCode.OK) {
      if (transfer.isPresent() && !hasEarlierRun) {
        throw new Refusal(
            "no payout of "
                + transfer.get()
                + " waits in this route; see `mallard message "
                + transfer.get()
                + "`");
      }
      println("No such payout waits now.");
    }
    return route.exitCode(ChainPlans.execute(route.transactions(), plans));
  }
}
