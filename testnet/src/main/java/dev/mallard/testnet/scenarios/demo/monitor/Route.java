package dev.mallard.testnet.scenarios.demo.monitor;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.state.NetworkState;
import java.util.ArrayList;
import java.util.List;

/**
 * A direction between two chains, which are identified by their indexes in the network.
 *
 * @param from the index of the source chain, counted from 0
 */
public record Route(int from, int to) {
  /**
   * Returns a route for every ordered pair of chains, such as 0→1, 1→2, 2→0, 0→2, 1→0, 2→1 for
   * three chains. The routes from each chain to the next come first, and consecutive routes have
   * different sources.
   */
  public static List<Route> all(int chains) {
    List<Route> routes = new ArrayList<>();
    for (int step = 1; step < chains; step++) {
      for (int from = 0; from < chains; from++) {
        routes.add(new Route(from, (from + step) % chains));
      }
    }
    return routes;
  }

  /** Returns the id of this route's stream in the given network. */
  public StreamId stream(NetworkState state) {
    return new StreamId(state.sides().get(from).id(), state.sides().get(to).id());
  }
}
