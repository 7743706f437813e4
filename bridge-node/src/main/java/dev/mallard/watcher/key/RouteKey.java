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
 * Pauses a route's link with one source, and confirms its payouts.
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

  // These figures are for Prague's costs, and Plan.Payer.reserve converts them.

  /** The gas that a guardian's confirmations leave unspent, for several pauses. */
  private static final long PAUSE_RESERVE_GAS = 1_000_000;

  /**
   * The gas that a route's pauses leave for the TokenBridge's. An issuer that keeps resuming could
   * otherwise empty the account.
   */
  private static final long TOKEN_BRIDGE_RESERVE_GAS = 250_000;

  /** About the gas of a full batch of confirmations. */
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

  /** Fails if this pause and those ahead of it would spend what the TokenBridge's may need. */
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
          // A later run replaces a guarded step's open transaction, and never sends it again.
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
