package dev.mallard.testnet.harness;

import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.state.NetworkState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks up the processes of a running network by the names that {@code mallard testnet status}
 * shows.
 */
public final class NetworkProcesses {
  private final Map<String, Controls> controlsByName = new LinkedHashMap<>();

  /** Indexes all bridge nodes and chain nodes of the network. */
  public NetworkProcesses(LocalNetwork network) {
    List<NetworkState.Side> sides = network.state().sides();
    for (int i = 0; i < sides.size(); i++) {
      int side = i;
      for (int j = 0; j < sides.get(side).nodes().size(); j++) {
        int index = j;
        controlsByName.put(
            sides.get(side).nodes().get(index).name(),
            new Controls(
                () -> network.killNode(side, index), () -> network.restartNode(side, index)));
      }
      for (int j = 0; j < sides.get(side).chainNodes().size(); j++) {
        int index = j;
        controlsByName.put(
            sides.get(side).chainNodes().get(index).process().name(),
            new Controls(
                () -> network.killChainNode(side, index),
                () -> network.restartChainNode(side, index)));
      }
    }
  }

  /**
   * The controls of one process.
   *
   * @param kill kills the process without a graceful shutdown
   * @param restart starts the process again
   */
  public record Controls(Action kill, Action restart) {}

  /**
   * Returns the controls of the named process.
   *
   * @throws IllegalArgumentException if there is no such process; the message lists the valid names
   */
  public Controls find(String name) {
    Controls controls = controlsByName.get(name);
    if (controls == null) {
      throw new IllegalArgumentException(
          "no process named '"
              + name
              + "' in this network; available: "
              + String.join(", ", controlsByName.keySet()));
    }
    return controls;
  }
}
