package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks and plans an issuer's changes to one of a route's contracts. */
public record RouteChanges(RouteEnd end, Consumer<String> warnings) {
  /** Fails if it is unsafe to let the contract pay out more for a remote chain's messages. */
  @FunctionalInterface
  public interface LooseningCheck {
    void check(RsmId remote) throws IOException;
  }

  /** Fails if the contract's pause for a remote chain must not end. */
  @FunctionalInterface
  public interface ResumeCheck {
    void check(RouteContract contract, RsmId remote) throws IOException;
  }

  /** Plans to end the pause for one linked chain, or for all if {@code with} is null. */
  public List<Step> resume(Wallet wallet, @Nullable Long with, ResumeCheck guard)
      throws IOException {
    List<Step> steps = new ArrayList<>();
    for (RsmId remote : end.remotes(with)) {
      Step step = end.setPaused(wallet, remote, false);
      if (!step.isDone().holds()) {
        guard.check(end.contract(), remote);
        warnOfPayouts(remote);
        steps.add(step);
      }
    }
    return steps;
  }

  private void warnOfPayouts(RsmId remote) throws IOException {
    int waiting = end.contract().payoutsOf(Payout.Selection.from(remote)).size();
    if (waiting > 0) {
      warnings.accept(
          ("this lets "
                  + chainLabel(end.id())
                  + " release "
                  + Plural.of(waiting, "waiting payout")
                  + " from "
                  + chainLabel(remote))
              + " when due; `mallard route status` lists them");
    }
  }

  /**
   * Plans to set the rate limit on the payouts from each connected chain for which {@code limits}
   * has a capacity.
   */
  public List<Step> setLimits(Wallet wallet, RouteRequest.Limits limits, LooseningCheck guard)
      throws IOException {
    List<Step> steps = new ArrayList<>();
    for (RsmId remote : end.links().keySet()) {
      if (limits.capacities().on(remote).isPresent()) {
        Rate rate = limits.rate(end.id(), end.custody().decimals(), end.roles(), remote);
        if (end.isLoosenedBy(remote, rate)) {
          guard.check(remote);
        }
        steps.add(end.setLimit(wallet, remote, rate));
      }
    }
    return steps;
  }

  /**
   * Plans to set the gas limit with which transfers execute on one of the route's other chains, or
   * on all of them if {@code to} is null.
   *
   * @param chosen empty for the gas that each destination needs
   * @param onFailure receives the reason for each chain that is left out
   */
  public List<Step> setArrivalGas(
      Wallet wallet,
      LinkedRoute route,
      @Nullable Long to,
      Optional<ArrivalTarget> chosen,
      Consumer<String> onFailure)
      throws IOException {
    List<Step> steps = new ArrayList<>();
    for (RsmId remote : end.remotes(to)) {
      RouteEnd peer = route.byChain().get(remote);
      if (chosen.isPresent()) {
        long needed = peer == null ? 0 : RouteEnd.neededOn(peer.chain()).gas();
        if (chosen.get().gas() < needed) {
          warnings.accept(
              chainLabel(remote) + " needs " + needed + " gas, so some transfers will fail");
        }
        steps.add(end.setArrivalGas(wallet, remote, chosen.get()));
      } else if (peer != null) {
        steps.add(end.setArrivalGas(wallet, remote, RouteEnd.neededOn(peer.chain())));
      } else {
        onFailure.accept(
            "cannot tell what "
                + chainLabel(remote)
                + " needs: give its file and a working RPC, or GAS");
      }
    }
    return steps;
  }

  /**
   * Checks a change of roles if it removes the verifier, which confirms large payouts. Afterwards
   * only the rate limits bound the payouts.
   */
  public void checkRoles(RouteRoles wanted, LooseningCheck guard) throws IOException {
    if (wanted.verifier().isPresent() || end.roles().verifier().isEmpty()) {
      return;
    }
    for (RsmId remote : end.links().keySet()) {
      if (end.rate(remote).capacity().signum() == 0) {
        throw new Refusal(
            (chainLabel(end.id()) + " has a limit of zero for " + chainLabel(remote))
                + ", so every transfer would fail without a verifier: first raise it with `mallard route limit`");
      }
      guard.check(remote);
    }
    int waiting = end.contract().payoutsOf(Payout.Selection.ALL).size();
    if (waiting > 0) {
      warnings.accept(
          (chainLabel(end.id()) + " has " + Plural.of(waiting, "waiting payout"))
              + ". Without a verifier, those above the limit can only be cancelled, and the others need no confirmation");
    }
  }
}
