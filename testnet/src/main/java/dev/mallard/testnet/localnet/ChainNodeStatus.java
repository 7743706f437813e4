package dev.mallard.testnet.localnet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A chain's process, looked at.
 *
 * @param condition a word for tables
 * @param block the newest that it has; empty if it makes none
 */
public record ChainNodeStatus(NetworkState.ChainNode node, String condition, OptionalLong block) {

  /** Looks at all of a network at once: a node that hangs takes seconds. */
  public static List<ChainNodeStatus> of(NetworkState state) {
    return state.sides().stream()
        .flatMap(side -> side.chainNodes().stream().map(node -> Map.entry(side, node)))
        .toList()
        .parallelStream()
        .map(each -> of(each.getKey(), each.getValue()))
        .toList();
  }

  private static ChainNodeStatus of(NetworkState.Side side, NetworkState.ChainNode node) {
    Optional<ChildProcess> process = node.process().attach();
    if (process.isEmpty()) {
      return new ChainNodeStatus(node, "DOWN", OptionalLong.empty());
    }
    if (process.get().isPaused()) {
      return new ChainNodeStatus(node, "HALTED", OptionalLong.empty());
    }
    OptionalLong block = side.height(node);
    return new ChainNodeStatus(node, block.isPresent() ? "runs" : "SILENT", block);
  }
}
