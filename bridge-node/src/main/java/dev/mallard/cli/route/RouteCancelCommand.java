package dev.mallard.cli.route;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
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
  private static final String LABEL = "cancel";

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
    List<Plan> plans = new ArrayList<>();
    boolean hasEarlierRun = false;
    for (RouteEnd end : route.ends()) {
      Wallet wallet = route.wallet(end);
      hasEarlierRun |= wallet.history().newest(LABEL).isPresent();
      List<Step> steps =
          plan(end, wallet, select(end, transfer)).stream()
              .map(step -> step.labelled(LABEL))
              .toList();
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

  private List<Step> plan(RouteEnd end, Wallet wallet, List<Payout> payouts) throws IOException {
    if (from != null
        && !payouts.isEmpty()
        && !end.contract().isOf050()
        && end.isGuardian(route.key().evmAddress())) {
      return List.of(end.cancelAll(wallet, new RsmId(from), payouts));
    }
    List<Step> steps = new ArrayList<>();
    for (Payout payout : payouts) {
      Optional<String> obstacle = end.cancellationObstacle(wallet, payout);
      obstacle.ifPresent(reason ->
          route.fail("the payout of " + payout.name() + " cannot be cancelled: " + reason));
      if (obstacle.isEmpty()) {
        steps.add(tolerant(end.cancel(wallet, payout)));
      }
    }
    return List.copyOf(steps);
  }

  private List<Payout> select(RouteEnd end, Optional<MessageId> transfer) throws IOException {
    if (transfer.isPresent()) {
      StreamId stream = transfer.get().stream();
      return List.of(stream.source(), stream.destination()).contains(end.id())
          ? end.contract().payoutsOf(Payout.Selection.of(end.id(), transfer.get()))
          : List.of();
    }
    List<RsmId> remotes = RouteOptions.remotes(end, from);
    return remotes.isEmpty()
        ? List.of()
        : end.contract().payoutsOf(Payout.Selection.from(remotes.getFirst()));
  }

  /** A payout that ends meanwhile must not keep the later ones from being cancelled. */
  private Step tolerant(Step step) {
    return step.with(
        step.isDone(),
        step.work()
            .unlessPreempted(() -> {
              boolean hasEnded = step.isDone().holds();
              if (hasEnded) {
                route.fail(
                    "another account released or cancelled it first, so this command could not "
                        + step.description());
              }
              return hasEnded;
            }));
  }
}
