package dev.mallard.operations.flow.node;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.GasPoolPort;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.family.model.transfer.Carrier.Kind;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Checks that payouts get enough gas on a stream's destination. Each contract that sends them,
 * whether the TokenBridge, a listed token route or a listed gas pool, sets that gas, called its
 * arrival gas.
 *
 * @param needs the destination's {@link GasNeeds#raisedArrivalGas}
 */
public record ArrivalGasCheck(StreamId stream, Map<Kind, Long> needs) {
  /**
   * The gas that one sending contract gives its payouts, and the gas that they need.
   *
   * @param isFromEntry whether it is the gas of the newest payout that has arrived, so that the
   *     setting may have changed since
   */
  public record Reading(Carrier carrier, long gas, long needed, boolean isFromEntry) {
    public boolean isShort() {
      return gas < needed;
    }

    private String text() {
      return String.format(
          Locale.ROOT,
          isFromEntry
              ? "%s gave its newest payout %,d gas, and payouts need up to %,d"
              : "%s gives a payout %,d gas, and payouts need up to %,d",
          carrier.name(),
          gas,
          needed);
    }
  }

  /**
   * Finds the gas of the newest payout from a sending contract that has reached the destination's
   * nodes.
   */
  public interface Arrivals {
    /**
     * Returns the gas of the contract's newest payout, or empty if none is known.
     *
     * @param recipient the sending contract's counterpart on the destination
     */
    OptionalLong newestGas(Carrier carrier, BridgeAddress recipient) throws IOException;
  }

  /**
   * Returns the finding on whether payouts from {@code source} get enough gas on {@code
   * destination}. The list is empty if the contracts' default gas suffices there.
   */
  public static List<Finding> check(Deployment source, Deployment destination) throws IOException {
    ArrivalGasCheck check =
        new ArrivalGasCheck(
            new StreamId(source.id(), destination.id()),
            destination.inbox().gasNeedsAhead().raisedArrivalGas());
    return finding(check.stream(), check.onSource(source)).stream().toList();
  }

  /**
   * Reads the arrival gas that each sending contract on the source gives its payouts. It sends no
   * request if every contract's default gas suffices on the destination.
   */
  public List<Reading> onSource(Deployment source) throws IOException {
    List<Reading> readings = new ArrayList<>();
    if (needs.containsKey(Kind.TOKEN_BRIDGE)
        && hasTokenBridge(source)
        && source.tokenBridge().peer(stream.destination()).isPresent()) {
      Carrier bridge = new Carrier(Kind.TOKEN_BRIDGE, stream, source.tokenBridge().address());
      readings.add(reading(bridge, source.tokenBridge().arrivalGas(stream.destination()), false));
    }
    for (RoutePort route : routes(source)) {
      Carrier carrier = new Carrier(Kind.ROUTE, stream, route.address());
      route
          .link(stream.destination())
          .ifPresent(link -> readings.add(reading(carrier, link.arrivalGas(), false)));
    }
    for (GasPoolPort pool : gasPools(source)) {
      if (pool.peer(stream.destination()).isEmpty()) {
        continue;
      }
      Carrier carrier =
          new Carrier(Kind.GAS_POOL, stream, pool.address(), pool.hasFixedArrivalGas());
      Reading reading = reading(carrier, pool.arrivalGas(stream.destination()), false);
      // A gas pool that has never made an offer only pays out the other chain's purchases. It sends
      // none, so its gas setting does not matter.
      if (!reading.isShort() || pool.terms(stream.destination()).expiresAt().getEpochSecond() > 0) {
        readings.add(reading);
      }
    }
    return readings;
  }

  /**
   * Returns the gas of each sending contract's newest payout that has arrived. A node can find that
   * without an RPC of the source.
   *
   * @param known the settings that were read on the source, whose contracts are left out
   */
  public List<Reading> onDestination(Deployment destination, List<Reading> known, Arrivals arrivals)
      throws IOException {
    List<Reading> readings = new ArrayList<>();
    for (Map.Entry<Carrier, BridgeAddress> peer : peers(destination, known)) {
      Carrier carrier = peer.getKey();
      if (known.stream().noneMatch(other -> other.carrier().address().equals(carrier.address()))) {
        arrivals
            .newestGas(carrier, peer.getValue())
            .ifPresent(gas -> readings.add(reading(carrier, gas, true)));
      }
    }
    return readings;
  }

  /**
   * Returns each sending contract whose payouts the destination accepts, with the destination's
   * contract that accepts them.
   */
  private List<Map.Entry<Carrier, BridgeAddress>> peers(Deployment destination, List<Reading> known)
      throws IOException {
    List<Map.Entry<Carrier, BridgeAddress>> peers = new ArrayList<>();
    if (needs.containsKey(Kind.TOKEN_BRIDGE)
        && known.stream().noneMatch(reading -> reading.carrier().kind() == Kind.TOKEN_BRIDGE)
        && hasTokenBridge(destination)) {
      BridgeAddress own = destination.tokenBridge().address();
      destination
          .tokenBridge()
          .peer(stream.source())
          .ifPresent(
              peer -> peers.add(Map.entry(new Carrier(Kind.TOKEN_BRIDGE, stream, peer), own)));
    }
    for (RoutePort route : routes(destination)) {
      route
          .link(stream.source())
          .map(RouteLink::peer)
          .ifPresent(
              peer -> peers.add(Map.entry(new Carrier(Kind.ROUTE, stream, peer), route.address())));
    }
    for (GasPoolPort pool : gasPools(destination)) {
      pool.peer(stream.source())
          .ifPresent(peer ->
              peers.add(Map.entry(new Carrier(Kind.GAS_POOL, stream, peer), pool.address())));
    }
    return peers;
  }

  private static boolean hasTokenBridge(Deployment chain) throws IOException {
    return !chain.tokenBridge().address().equals(BridgeAddress.ZERO);
  }

  private List<RoutePort> routes(Deployment chain) throws IOException {
    List<RoutePort> genuine = new ArrayList<>();
    for (RoutePort route : chain.routes()) {
      if (needs.containsKey(Kind.ROUTE) && route.custody().isPresent()) {
        genuine.add(route);
      }
    }
    return genuine;
  }

  private List<GasPoolPort> gasPools(Deployment chain) throws IOException {
    List<GasPoolPort> genuine = new ArrayList<>();
    for (GasPoolPort pool : chain.gasPools()) {
      if (needs.containsKey(Kind.GAS_POOL) && pool.isGenuine()) {
        genuine.add(pool);
      }
    }
    return genuine;
  }

  private Reading reading(Carrier carrier, long gas, boolean isFromEntry) {
    return new Reading(carrier, gas, needs.getOrDefault(carrier.kind(), 0L), isFromEntry);
  }

  /**
   * Joins the gas values of a stream's sending contracts into one finding, which is a warning if
   * any contract gives its payouts less gas than they need.
   */
  public static Optional<Finding> finding(StreamId stream, List<Reading> readings) {
    if (readings.isEmpty()) {
      return Optional.empty();
    }
    String part = "arrival-gas " + stream;
    List<Reading> low = readings.stream().filter(Reading::isShort).toList();
    if (low.isEmpty()) {
      return Optional.of(
          Finding.ok(Finding.Code.ARRIVAL_GAS, part, "covers the destination's costs"));
    }
    return Optional.of(
        Finding.warning(
            Finding.Code.ARRIVAL_GAS,
            part,
            "payouts can run out of gas on the destination, now or after a fork that is scheduled there: "
                + low.stream().map(Reading::text).collect(Collectors.joining("; ")),
            low.stream()
                .map(reading -> reading.carrier().remedy(OptionalLong.empty()))
                .collect(Collectors.joining("; "))));
  }
}
