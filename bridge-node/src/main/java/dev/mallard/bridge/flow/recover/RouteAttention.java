package dev.mallard.bridge.flow.recover;

import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.RoutePort;
import dev.mallard.bridge.family.model.claim.Payout;
import dev.mallard.bridge.family.model.route.HeldPayout;
import dev.mallard.bridge.family.model.route.RouteLink;
import dev.mallard.bridge.flow.audit.SourceCheck;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A listed route whose issuer must act after a forgery. The bridge's own steps neither include nor
 * wait for that.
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

  /** The default of the watcher's {@code --clock-margin}. */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  /**
   * Returns the routes on a stream's destination that need their issuer. A route that cannot be
   * read is named too.
   *
   * @param isForged whether the stream has a forgery that no rewind has undone
   */
  public static List<RouteAttention> find(
      Deployment source, Deployment destination, boolean isForged) {
    List<RouteAttention> found = new ArrayList<>();
    for (RoutePort route : destination.routes()) {
      String name = "Route " + route.address().toHex() + " on " + destination.label();
      List<Long> forged = List.of();
      boolean isSafe = false;
      List<String> steps;
      try {
        Optional<RouteLink> link =
            route.custody().isEmpty() ? Optional.empty() : route.link(source.id());
        if (link.isEmpty()
            || (!isForged && destination.history().replacementsAtLastRewind(source.id()) == 0)) {
          continue;
        }
        forged = forgedPayouts(route, source, destination.id(), isForged);
        steps = steps(link.get().isPaused(), forged, isForged, source.label());
        isSafe = !isForged && forged.isEmpty();
      } catch (IOException unreadable) {
        steps = List.of("check it, because it could not be read (" + unreadable.getMessage() + ")");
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

  private static List<Long> forgedPayouts(
      RoutePort route, Deployment source, RsmId destination, boolean isForged) throws IOException {
    Map<Long, HeldPayout> held = new TreeMap<>();
    for (Payout payout : route.payoutsOf(Payout.Selection.from(source.id()))) {
      route.held(source.id(), payout.key().longValue()).ifPresent(one -> held.put(one.id(), one));
    }
    route
        .deliveriesOf(source.id(), held.keySet(), Long.MAX_VALUE)
        .forEach((id, delivery) ->
            held.computeIfPresent(id, (_, one) -> one.with(Optional.of(delivery))));
    Map<HeldPayout, SourceCheck.Outcome> outcomes =
        new SourceCheck(source, destination)
            .checkCauses(
                held.values().stream().filter(one -> one.delivery().isPresent()).toList(),
                CLOCK_MARGIN);
    return held.values().stream()
        .filter(one -> {
          SourceCheck.Outcome outcome = outcomes.getOrDefault(one, SourceCheck.Outcome.UNREADABLE);
          return isForged ? outcome != SourceCheck.Outcome.GENUINE : outcome.isProof();
        })
        .map(HeldPayout::id)
        .toList();
  }
}
