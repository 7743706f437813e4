package dev.mallard.operations.flow.recover;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.flow.audit.Containment;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A listed token route whose issuer must act after a forgery. The bridge's own recovery steps
 * neither include the issuer's, nor wait for them.
 *
 * @param route its address on the stream's destination
 * @param forgedPayouts the ids of its waiting payouts whose entries were not found on the source
 * @param isSafe whether the route can pay no forger, and only awaits its resumption
 */
public record RouteAttention(
    RsmId source,
    RsmId destination,
    BridgeAddress route,
    List<Long> forgedPayouts,
    boolean isSafe,
    String text) {

  /**
   * Returns the token routes on a stream's destination whose issuer must act because of a forgery.
   * A route that cannot be read is included too.
   *
   * @param isForged whether the stream has forged entries that have not been undone by setting the
   *     Inbox back
   */
  public static List<RouteAttention> find(
      Deployment source, Deployment destination, boolean isForged) {
    List<RouteAttention> found = new ArrayList<>();
    for (RoutePort route : destination.routes()) {
      String name = "Route " + route.address().toHex() + " on " + destination.label();
      List<Long> forged = List.of();
      boolean isSafe = false;
      List<String> steps = List.of();
      List<String> failures = new ArrayList<>();
      try {
        Optional<RouteLink> link =
            route.custody().isEmpty() ? Optional.empty() : route.link(source.id());
        if (link.isEmpty()
            || route.successor().isPresent()
            || (!isForged && destination.history().replacementsAtLastRewind(source.id()) == 0)) {
          continue;
        }
        forged =
            new Containment(destination, source.id(), Optional.of(source), failures::add)
                .forgedPayouts(route, isForged);
        steps = steps(link.get().isPaused(), forged, isForged, source.label());
        isSafe = !isForged && forged.isEmpty() && failures.isEmpty();
      } catch (IOException unreadable) {
        failures.add("it could not be read (" + unreadable.getMessage() + ")");
      }
      if (!failures.isEmpty()) {
        steps = List.of("check it, because " + failures.getFirst());
      }
      if (!steps.isEmpty()) {
        found.add(
            new RouteAttention(
                source.id(),
                destination.id(),
                route.address(),
                forged,
                isSafe,
                name + " needs its issuer: " + String.join("; ", steps)));
      }
    }
    return found;
  }

  private static List<String> steps(
      boolean isPaused, List<Long> forged, boolean isForged, String source) {
    List<String> steps = new ArrayList<>();
    if (isForged) {
      steps.add(
          isPaused
              ? "keep its link with " + source + " paused while the forgers' set is trusted"
              : "pause its link with " + source + ", which the bridge's pause does not cover");
    }
    if (!forged.isEmpty()) {
      steps.add(
          "cancel " + Plural.of(forged.size(), "forged payout") + ", which `mallard audit` lists");
    }
    if (!isForged && isPaused) {
      steps.add("resume its link with " + source + ", unless that pause has another reason");
    }
    return steps;
  }
}
