package dev.mallard.operations.evm.issuer;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Plans to cancel a route's waiting payouts: those of one transfer, or else all from one chain.
 *
 * @param onFailure receives the reason for each payout that is not cancelled
 */
public record RouteCancellation(
    Optional<MessageId> transfer, Optional<Long> from, Consumer<String> onFailure) {
  /** The stored label of the steps. */
  private static final String LABEL = "cancel";

  /** Returns whether an earlier run of this command has sent a cancellation from the wallet. */
  public static boolean hasEarlierRun(Wallet wallet) {
    return wallet.history().newest(LABEL).isPresent();
  }

  /** Returns the steps for one of the route's contracts. */
  public List<Step> plan(RouteEnd end, Wallet wallet, BridgeAddress account) throws IOException {
    return cancel(end, wallet, account, select(end)).stream()
        .map(step -> step.labelled(LABEL))
        .toList();
  }

  private List<Step> cancel(
      RouteEnd end, Wallet wallet, BridgeAddress account, List<Payout> payouts) throws IOException {
    if (from.isPresent()
        && !payouts.isEmpty()
        && !end.contract().isOf050()
        && end.isGuardian(account)) {
      return List.of(end.cancelAll(wallet, new RsmId(from.get()), payouts));
    }
    List<Step> steps = new ArrayList<>();
    for (Payout payout : payouts) {
      Optional<String> obstacle = end.cancellationObstacle(wallet, payout);
      obstacle.ifPresent(reason ->
          onFailure.accept("the payout of " + payout.name() + " cannot be cancelled: " + reason));
      if (obstacle.isEmpty()) {
        steps.add(tolerant(end.cancel(wallet, payout)));
      }
    }
    return List.copyOf(steps);
  }

  private List<Payout> select(RouteEnd end) throws IOException {
    if (transfer.isPresent()) {
      StreamId stream = transfer.get().stream();
      return List.of(stream.source(), stream.destination()).contains(end.id())
          ? end.contract().payoutsOf(Payout.Selection.of(end.id(), transfer.get()))
          : List.of();
    }
    List<RsmId> remotes = end.remotes(from.orElseThrow());
    return remotes.isEmpty()
        ? List.of()
        : end.contract().payoutsOf(Payout.Selection.from(remotes.getFirst()));
  }

  /**
   * Lets a cancellation step be skipped if its payout was released or cancelled meanwhile, so that
   * the later payouts are still cancelled.
   */
  private Step tolerant(Step step) {
    return step.with(
        step.isDone(),
        step.work()
            .unlessPreempted(() -> {
              boolean hasEnded = step.isDone().holds();
              if (hasEnded) {
                onFailure.accept(
                    "another account released or cancelled it first, so this command could not "
                        + step.description());
              }
              return hasEnded;
            }));
  }
}
