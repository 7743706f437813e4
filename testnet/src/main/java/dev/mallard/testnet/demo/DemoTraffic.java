package dev.mallard.testnet.demo;

import dev.mallard.testnet.demo.DemoTransfer.Asset;
import dev.mallard.testnet.demo.DemoTransfer.Phase;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

/**
 * Generates the ordered list of transfers that the demo sends.
 *
 * <p>The largest share is sent before any fault, and includes one transfer that reverts and one
 * that expires. Most of the rest is sent while nodes are down, a chain is halted or validators
 * change. Later transfers return wrapped tokens to their origin chain, so their amounts are smaller
 * than any amount that was bridged before.
 */
public final class DemoTraffic {
  /** The fewest transfers that cover every phase and every purpose. */
  public static final int TRANSFERS_MIN = 8;

  /** The index of a chain that is never halted. The demo halts the last chain. */
  static final int GOING_ON = 0;

  /** The most transfers that the demo accepts. */
  public static final int TRANSFERS_MAX = 2000;

  /** The smallest amount that is sent from a token's origin chain, in units of 10^-18. */
  private static final BigInteger AWAY_MIN = BigInteger.TEN.pow(15);

  private static final int AWAY_SPREAD = 1000;

  private DemoTraffic() {}

  /**
   * Returns the index of the chain that the demo halts. No transfer can be sent from it during the
   * halt.
   */
  static int halted(int chains) {
    return chains - 1;
  }

  /** Returns the transfers to send. The same seed always gives the same list. */
  public static List<Order> of(int transfers, int chains, long seed) {
    if (transfers < TRANSFERS_MIN || transfers > TRANSFERS_MAX) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "--transfers %d is not between %d and %d",
              transfers,
              TRANSFERS_MIN,
              TRANSFERS_MAX));
    }
    List<Route> all = Route.all(chains);
    List<Route> goingOn = all.stream().filter(route -> route.from() != halted(chains)).toList();
    Random random = new Random(seed);
    List<Order> orders = new ArrayList<>();
    Set<String> came = new HashSet<>();
    Parts parts = Parts.of(transfers);
    for (int i = 0; i < transfers; i++) {
      Phase phase = parts.phase(i);
      List<Route> routes = phase == Phase.CHAIN_HALTED ? goingOn : all;
      Route route = routes.get(i % routes.size());
      Purpose purpose = phase == Phase.FAULT_FREE ? purpose(i) : Purpose.SUCCEED;
      Asset asset = purpose == Purpose.SUCCEED ? away(i, all.size()) : Asset.NATIVE;
      boolean home =
          phase != Phase.FAULT_FREE
              && i / all.size() % 2 == 1
              && came.contains(arrival(new Route(route.to(), route.from()), asset));
      if (home) {
        asset = wrapped(asset);
      } else if (phase == Phase.FAULT_FREE && purpose == Purpose.SUCCEED) {
        came.add(arrival(route, asset));
      }
      orders.add(new Order(route, asset, amount(random, home, transfers), purpose, phase));
    }
    return orders;
  }

  /** The cumulative number of transfers at the end of each phase. */
  private record Parts(int faultFree, int down, int halted, int changed) {
    static Parts of(int transfers) {
      int changed = transfers - Math.max(1, transfers / 8);
      int halted = changed - Math.max(1, transfers / 5);
      return new Parts(transfers * 2 / 5, halted - Math.max(1, transfers / 8), halted, changed);
    }

    Phase phase(int i) {
      if (i < faultFree) {
        return Phase.FAULT_FREE;
      }
      if (i < down) {
        return Phase.NODES_DOWN;
      }
      if (i < halted) {
        return Phase.CHAIN_HALTED;
      }
      return i < changed ? Phase.VALIDATORS_CHANGE : Phase.RECOVERED;
    }
  }

  private static Purpose purpose(int i) {
    return switch (i) {
      case 1 -> Purpose.REVERT;
      case 2 -> Purpose.EXPIRE;
      default -> Purpose.SUCCEED;
    };
  }

  /**
   * Returns the unwrapped asset of transfer {@code i}. The route changes with every transfer, and
   * the asset after two rounds over all routes.
   */
  private static Asset away(int i, int routes) {
    return i / (2 * routes) % 2 == 0 ? Asset.NATIVE : Asset.TOKEN;
  }

  private static Asset wrapped(Asset asset) {
    return asset == Asset.NATIVE ? Asset.WRAPPED_NATIVE : Asset.WRAPPED_TOKEN;
  }

  private static String arrival(Route route, Asset asset) {
    return route + " " + asset;
  }

  private static BigInteger amount(Random random, boolean home, int transfers) {
    BigInteger away = AWAY_MIN.multiply(BigInteger.valueOf(1 + random.nextInt(AWAY_SPREAD)));
    if (!home) {
      return away;
    }
    // All returning amounts together must not exceed the smallest amount that was bridged.
    return away.divide(BigInteger.valueOf((long) AWAY_SPREAD * transfers));
  }
}
