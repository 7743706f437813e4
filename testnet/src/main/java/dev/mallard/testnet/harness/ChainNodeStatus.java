package dev.mallard.testnet.harness;

import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The observed status of one chain process.
 *
 * @param condition a one-word state for status tables
 * @param block the node's newest block number; empty if the node is down, halted or unresponsive
 */
public record ChainNodeStatus(NetworkState.ChainNode node, String condition, OptionalLong block) {

  /**
   * Returns the status of every chain node of a network. The nodes are queried in parallel, because
   * a hung node takes seconds to time out.
   */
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
    OptionalLong block = height(side, node);
    return new ChainNodeStatus(node, block.isPresent() ? "runs" : "SILENT", block);
  }

  /** Returns a chain node's latest block number, or empty if the node does not respond. */
  static OptionalLong height(NetworkState.Side side, NetworkState.ChainNode node) {
    if (side.isAlgorand()) {
      return AlgodChain.round(node);
    }
    if (side.isComet()) {
      return CometChain.height(node);
    }
    return side.hasContracts() ? node.blockNumber() : node.ledgerHeight();
  }
}
