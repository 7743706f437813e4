package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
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
 * change. Some of the later transfers return wrapped tokens to their origin chain. Their amounts
 * are tiny, so that the wrapped tokens that arrived earlier always cover them.
 */
public final class DemoTraffic {
  /**
   * The fewest transfers that the demo accepts: enough for one in each of its phases, one that
   * reverts, and one that expires.
   */
  public static final int TRANSFERS_MIN = 8;

  /** The index of a chain that is never halted. The demo halts the last chain. */
  public static final int LIVE_CHAIN = 0;

  /** The most transfers that the demo accepts. */
  public static final int TRANSFERS_MAX = 2000;

  /**
   * The smallest amount that is sent from a token's origin chain: 0.001 tokens with 18 decimals.
   */
  private static final BigInteger OUTBOUND_AMOUNT_MIN = BigInteger.TEN.pow(15);

  private static final int OUTBOUND_AMOUNT_SPREAD = 1000;

  private DemoTraffic() {}

  /**
   * Returns the index of the chain that the demo halts. No transfer can be sent from it during the
   * halt.
   */
  public static int haltedChain(int chains) {
    return chains - 1;
  }

  /** Returns the transfers to send. The same seed always gives the same list. */
  public static List<TransferOrder> of(int transfers, int chains, long seed) {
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
    List<Route> liveRoutes =
        all.stream().filter(route -> route.from() != haltedChain(chains)).toList();
    Random random = new Random(seed);
    List<TransferOrder> orders = new ArrayList<>();
    Set<String> bridged = new HashSet<>();
    PhaseBoundaries boundaries = PhaseBoundaries.of(transfers);
    for (int i = 0; i < transfers; i++) {
      Phase phase = boundaries.phase(i);
      List<Route> routes = phase == Phase.CHAIN_HALTED ? liveRoutes : all;
      Route route = routes.get(i % routes.size());
      Purpose purpose = phase == Phase.FAULT_FREE ? purpose(i) : Purpose.SUCCEED;
      Asset asset = purpose == Purpose.SUCCEED ? outboundAsset(i, all.size()) : Asset.NATIVE;
      boolean isReturn =
          phase != Phase.FAULT_FREE
              && i / all.size() % 2 == 1
              && bridged.contains(arrival(new Route(route.to(), route.from()), asset));
      if (isReturn) {
        asset = wrapped(asset);
      } else if (phase == Phase.FAULT_FREE && purpose == Purpose.SUCCEED) {
        bridged.add(arrival(route, asset));
      }
      orders.add(
          new TransferOrder(route, asset, amount(random, isReturn, transfers), purpose, phase));
    }
    return orders;
  }

  /**
   * Returns the demo phase in which the transfer or message with the given index is sent, if {@code
   * count} are sent in all.
   */
  public static Phase phase(int index, int count) {
    return PhaseBoundaries.of(count).phase(index);
  }

  /** The cumulative number of transfers at the end of each phase. */
  private record PhaseBoundaries(int faultFree, int down, int halted, int changed) {
    static PhaseBoundaries of(int transfers) {
      int changed = transfers - Math.max(1, transfers / 8);
      int halted = changed - Math.max(1, transfers / 5);
      return new PhaseBoundaries(
          transfers * 2 / 5, halted - Math.max(1, transfers / 8), halted, changed);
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
   * Chooses the native token or the ERC-20 token for transfer {@code i}. The choice alternates
   * every {@code 2 * routes} transfers, so that each route carries both in a long enough run.
   */
  private static Asset outboundAsset(int i, int routes) {
    return i / (2 * routes) % 2 == 0 ? Asset.NATIVE : Asset.TOKEN;
  }

  private static Asset wrapped(Asset asset) {
    return asset == Asset.NATIVE ? Asset.WRAPPED_NATIVE : Asset.WRAPPED_TOKEN;
  }

  private static String arrival(Route route, Asset asset) {
    return route + " " + asset;
  }

  private static BigInteger amount(Random random, boolean isReturn, int transfers) {
    BigInteger outboundAmount =
        OUTBOUND_AMOUNT_MIN.multiply(
            BigInteger.valueOf(1 + random.nextInt(OUTBOUND_AMOUNT_SPREAD)));
    if (!isReturn) {
      return outboundAmount;
    }
    // Scale the amount down, so that one outbound transfer of the minimum amount provides enough
    // wrapped tokens for all the transfers that send them back.
    return outboundAmount.divide(BigInteger.valueOf((long) OUTBOUND_AMOUNT_SPREAD * transfers));
  }
}
