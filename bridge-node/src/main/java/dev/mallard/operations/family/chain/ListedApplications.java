package dev.mallard.operations.family.chain;

import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The token routes and gas pools that a chain file lists. Any account can deploy one, so programs
 * show and serve only these.
 */
public record ListedApplications(List<BridgeAddress> routes, List<BridgeAddress> gasPools) {
  public static final ListedApplications NONE = new ListedApplications(List.of(), List.of());
  public static final String ROUTES_KEY = "routes";
  public static final String GAS_POOLS_KEY = "gas-pools";

  public ListedApplications {
    routes = routes.stream().distinct().toList();
    gasPools = gasPools.stream().distinct().toList();
  }

  /** Returns whether every token route and gas pool of {@code other} is listed here too. */
  public boolean includes(ListedApplications other) {
    return routes.containsAll(other.routes) && gasPools.containsAll(other.gasPools);
  }

  /** Returns a copy that also lists the route. */
  public ListedApplications withRoute(BridgeAddress route) {
    return new ListedApplications(plus(routes, route), gasPools);
  }

  /** Returns a copy that also lists the gas pool. */
  public ListedApplications withGasPool(BridgeAddress pool) {
    return new ListedApplications(routes, plus(gasPools, pool));
  }

  /** Returns a copy that does not list the route. */
  public ListedApplications withoutRoute(BridgeAddress route) {
    return new ListedApplications(minus(routes, route), gasPools);
  }

  /** Returns a copy that does not list the gas pool. */
  public ListedApplications withoutGasPool(BridgeAddress pool) {
    return new ListedApplications(routes, minus(gasPools, pool));
  }

  /**
   * Returns the two lists as lines of a chain file. An empty list is omitted, because earlier
   * releases reject its key.
   */
  public String toToml() {
    return line(
            ROUTES_KEY,
            routes,
            "The token routes that you trust; `mallard route status` shows them.")
        + line(
            GAS_POOLS_KEY,
            gasPools,
            "The gas pools that you trust; `mallard gas-pool status` shows them.");
  }

  private static String line(String key, List<BridgeAddress> addresses, String comment) {
    return addresses.isEmpty()
        ? ""
        : addresses.stream()
            .map(address -> '"' + address.toHex() + '"')
            .collect(Collectors.joining(", ", "# " + comment + "\n" + key + " = [", "]\n"));
  }

  private static List<BridgeAddress> minus(List<BridgeAddress> listed, BridgeAddress address) {
    return listed.stream().filter(one -> !one.equals(address)).toList();
  }

  private static List<BridgeAddress> plus(List<BridgeAddress> listed, BridgeAddress address) {
    return Stream.concat(listed.stream(), Stream.of(address)).toList();
  }
}
