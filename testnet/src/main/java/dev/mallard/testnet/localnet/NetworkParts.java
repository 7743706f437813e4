package dev.mallard.testnet.localnet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The processes of a running network by their names, as {@code mallard status} shows them. */
public final class NetworkParts {
  private final Map<String, Part> parts = new LinkedHashMap<>();

  /** All of a network. */
  public NetworkParts(LocalNetwork network) {
    List<NetworkState.Side> sides = network.state().sides();
    for (int i = 0; i < sides.size(); i++) {
      int side = i;
      for (int j = 0; j < sides.get(side).nodes().size(); j++) {
        int index = j;
        parts.put(
            sides.get(side).nodes().get(index).name(),
            new Part(() -> network.killNode(side, index), () -> network.restartNode(side, index)));
      }
      for (int j = 0; j < sides.get(side).chainNodes().size(); j++) {
        int index = j;
        parts.put(
            sides.get(side).chainNodes().get(index).process().name(),
            new Part(
                () -> network.killChainNode(side, index),
                () -> network.restartChainNode(side, index)));
      }
    }
  }

  /**
   * What can be done with a process.
   *
   * @param kill ends it as a power cut would
   * @param restart starts it again
   */
  public record Part(Action kill, Action restart) {}

  /** The one of that name; IllegalArgumentException names all there are. */
  public Part find(String name) {
    Part part = parts.get(name);
    if (part == null) {
      throw new IllegalArgumentException(
          "there is no '"
              + name
              + "' in this network; it has "
              + String.join(", ", parts.keySet()));
    }
    return part;
  }
}
