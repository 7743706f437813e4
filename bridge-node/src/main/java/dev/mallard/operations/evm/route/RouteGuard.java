package dev.mallard.operations.evm.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans the transactions of a token route's guardian, which pauses, and of its verifier, which
 * confirms payouts. They concern the route's transfers with one other chain.
 */
public final class RouteGuard {

  private final WritableChain chain;
  private final BridgeAddress route;

  private final RsmId remote;

  public RouteGuard(WritableChain chain, BridgeAddress route, RsmId remote) {
    this.chain = chain;
    this.route = route;

    this.remote = remote;
  }

  /**
   * Plans to pause the route's transfers to and from the remote chain; no step if they are paused.
   */
  public Plan planPause() throws IOException {
    BigInteger other = BigInteger.valueOf(remote.value());
    Step.Check isPaused = () -> chain.read(new TokenRouteReader(route).isPaused(other));
    return plan(
        "pause route " + route.toHex() + " for " + chainLabel(remote),
        EncodedCall.toRoute(route, contract -> contract.setPaused(other, true)),
        isPaused);
  }

  /**
   * Plans the verifier's confirmation of those given payouts that still await it; no step if there
   * is none.
   */
  public Plan planConfirmation(List<Payout> genuine) throws IOException {
    List<Payout> open = unconfirmed(genuine);
    return plan(
        ("confirm payouts " + open.stream().map(Payout::id).toList())
            + (" of route " + route.toHex()),
        EncodedCall.toRoute(
            route,
            contract ->
                contract.confirm(
                    open.stream().map(Payout::key).toList(),
                    open.stream().map(payout -> payout.cause().toBytes()).toList())),
        () -> unconfirmed(open).isEmpty());
  }

  private List<Payout> unconfirmed(List<Payout> payouts) throws IOException {
    RouteContract contract = new RouteContract(chain, route);
    List<Payout> open = new ArrayList<>();
    for (Payout payout : payouts) {
      if (contract
          .held(remote, payout.id())
          .filter(now -> now.awaitsVerifier() && now.cause().equals(payout.cause()))
          .isPresent()) {
        open.add(payout);
      }
    }
    return open;
  }

  private Plan plan(String description, EncodedCall call, Step.Check isDone) throws IOException {
    Work work = chain.wallet().confirmedTransaction(call, Contention.REPEATABLE, isDone);
    return chain.plan(List.of(new Step(description, isDone, work))).remaining();
  }
}
