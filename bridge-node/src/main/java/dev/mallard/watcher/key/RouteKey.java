package dev.mallard.watcher.key;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.flow.send.StuckNonceCheck;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Pauses and confirms a token route's payouts from one source chain, with the watcher's key.
 *
 * @param records the folder of the pauses' transaction records
 */
public record RouteKey(
    ChainKey key,
    BridgeAddress route,
    RsmId source,
    Path records,
    StuckNonceCheck nonces,
    KeyRoles roles)
    implements RouteSigner {

  // These amounts of gas assume the costs of Ethereum's Prague fork. Plan.Payer.reserve converts
  // them for the chain.

  /**
   * If the key is also a guardian, confirmations of payouts must leave it the funds for this much
   * gas, which covers several pauses.
   */
  private static final long PAUSE_RESERVE_GAS = 1_000_000;

  /**
   * The gas that is set aside for pausing the TokenBridge. The watcher pauses a token route only if
   * the funds for this much gas remain afterwards. An issuer that keeps resuming its route could
   * otherwise make the watcher spend its whole balance on pauses.
   */
  private static final long TOKEN_BRIDGE_RESERVE_GAS = 250_000;

  /**
   * The approximate gas of one transaction that confirms a full batch of a token route's payouts.
   */
  private static final long READY_GAS = 1_000_000;

  @Override
  public boolean is(BridgeAddress account) {
    return key.is(account);
  }

  @Override
  public void onRole(KeyRoles.RouteRole role) {
    roles.onRoute(this, role);
  }

  @Override
  public void pause(Part part, int endpoint) throws IOException {
    String request = "mallard watch " + source + " " + route.toHex();
    key.pauseRoute(
        request,
        records,
        endpoint,
        planner -> {
          Plan plan = planner.pauseRoute(route, source);
          if (!plan.steps().isEmpty() && roles.guardsTokenBridge(key)) {
            requireReserve(plan, key.countRoutePausesBefore(request));
          }
          return plan;
        });
  }

  /**
   * Fails if this pause of a route, and those ahead of it, would spend the funds that a pause of
   * the TokenBridge may need.
   */
  private static void requireReserve(Plan plan, long pausesAhead) throws IOException {
    ChainKey.requireFunds(
        plan.payer(),
        (pausesAhead + 1) * plan.cost() + plan.payer().reserve(TOKEN_BRIDGE_RESERVE_GAS));
  }

  @Override
  public boolean confirm(List<Payout> genuine, int endpoint, CompletionStage<?> stop)
      throws IOException {
    return key.confirm(
        endpoint,
        stop,
        planner -> {
          Plan plan = planner.confirmPayouts(route, source, genuine);
          ChainKey.requireFunds(plan.payer(), plan.cost() + plan.payer().reserve(reserve()));
          // With GUARDED, a later run replaces this transaction if it is still pending, and never
          // broadcasts it again.
          return plan.handled(Plan.Handling.GUARDED);
        });
  }

  @Override
  public void requireReady() throws IOException {
    key.requireReady(
        nonces,
        planner -> new Plan(planner.payer(), BigInteger.ZERO, List.of()),
        READY_GAS + reserve());
  }

  private long reserve() {
    return roles.guards(key) ? PAUSE_RESERVE_GAS : 0;
  }
}
