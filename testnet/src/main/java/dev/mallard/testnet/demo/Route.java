package dev.mallard.testnet.demo;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.localnet.NetworkState;
import java.util.ArrayList;
import java.util.List;

/**
 * From which chain to which: by their places in the network.
 *
 * @param from 0 for the first chain, 1 for the second …
 */
public record Route(int from, int to) {
  /**
   * All ways between so many chains: first round them, then back, so that neighbours in the list
   * begin elsewhere.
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

  /** Its stream in a network. */
  StreamId stream(NetworkState state) {
    return new StreamId(state.sides().get(from).id(), state.sides().get(to).id());
  }
}
