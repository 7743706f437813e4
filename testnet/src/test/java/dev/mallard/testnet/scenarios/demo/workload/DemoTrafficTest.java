package dev.mallard.testnet.scenarios.demo.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DemoTrafficTest {
  private static final List<Integer> SIZES = List.of(8, 9, 10, 11, 12, 20, 40, 41, 500, 2000);

  @Test
  void everyPlanHasAllPhasesAndBothFailures() {
    for (int size : SIZES) {
      List<TransferOrder> orders = DemoTraffic.of(size, 2, 3);
      assertEquals(size, orders.size());
      for (Phase phase : Phase.values()) {
        assertTrue(orders.stream().anyMatch(o -> o.phase() == phase), size + " " + phase);
      }
      assertEquals(1, orders.stream().filter(o -> o.purpose() == Purpose.REVERT).count());
      assertEquals(1, orders.stream().filter(o -> o.purpose() == Purpose.EXPIRE).count());
    }
  }

  @Test
  void theDefaultPlanCarriesEveryAssetBothWays() {
    Set<String> seen = new HashSet<>();
    DemoTraffic.of(40, 2, 1).forEach(order -> seen.add(order.route() + " " + order.asset()));
    assertEquals(2 * Asset.values().length, seen.size(), seen::toString);
  }

  @Test
  void nothingIsSentFromAHaltedChain() {
    assertTrue(
        DemoTraffic.of(40, 2, 1).stream()
            .filter(order -> order.phase() == Phase.CHAIN_HALTED)
            .allMatch(order -> order.route().from() == DemoTraffic.LIVE_CHAIN));
  }

  @Test
  void threeChainsSendInAllSixDirectionsAndOnlyTheHaltedChainPauses() {
    List<TransferOrder> orders = DemoTraffic.of(40, 3, 1);
    for (Phase phase : List.of(Phase.FAULT_FREE, Phase.NODES_DOWN)) {
      assertEquals(
          Set.copyOf(Route.all(3)),
          orders.stream()
              .filter(order -> order.phase() == phase)
              .map(TransferOrder::route)
              .collect(Collectors.toSet()));
    }
    Set<Route> halted =
        orders.stream()
            .filter(order -> order.phase() == Phase.CHAIN_HALTED)
            .map(TransferOrder::route)
            .collect(Collectors.toSet());
    assertTrue(halted.containsAll(Set.of(new Route(0, 1), new Route(1, 0))), halted::toString);
    assertTrue(halted.stream().noneMatch(route -> route.from() == 2), halted::toString);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void returningAmountsNeverExceedTheBridgedAmounts(int chains) {
    for (int size : SIZES) {
      Map<String, BigInteger> balances = new HashMap<>();
      for (TransferOrder order : DemoTraffic.of(size, chains, 5)) {
        Route route = order.route();
        String sourceKey = route.from() + " of " + route.to() + " ";
        switch (order.asset()) {
          case NATIVE -> arrive(balances, Asset.WRAPPED_NATIVE, order);
          case TOKEN -> arrive(balances, Asset.WRAPPED_TOKEN, order);
          case WRAPPED_NATIVE, WRAPPED_TOKEN -> {
            BigInteger left =
                balances
                    .getOrDefault(sourceKey + order.asset(), BigInteger.ZERO)
                    .subtract(order.amount());
            assertTrue(left.signum() >= 0, size + " transfers: " + order);
            balances.put(sourceKey + order.asset(), left);
          }
        }
      }
    }
  }

  private static void arrive(Map<String, BigInteger> balances, Asset asset, TransferOrder order) {
    // A transfer sent during faults may not have arrived by the time its tokens are needed.
    if (order.purpose() == Purpose.SUCCEED && order.phase() == Phase.FAULT_FREE) {
      String destinationKey = order.route().to() + " of " + order.route().from() + " ";
      balances.merge(destinationKey + asset, order.amount(), BigInteger::add);
    }
  }

  @Test
  void theSameSeedGivesTheSameOrders() {
    assertEquals(DemoTraffic.of(40, 2, 9), DemoTraffic.of(40, 2, 9));
  }

  @Test
  void transferCountsOutOfRangeAreRejected() {
    assertThrows(IllegalArgumentException.class, () -> DemoTraffic.of(7, 2, 1));
    assertThrows(IllegalArgumentException.class, () -> DemoTraffic.of(2001, 2, 1));
  }
}
