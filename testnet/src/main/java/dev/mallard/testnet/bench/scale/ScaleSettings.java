package dev.mallard.testnet.bench.scale;

import java.util.stream.IntStream;

/**
 * The parameters of one run of the scale benchmark.
 *
 * @param validators the number of validators on each chain, all with equal stake
 * @param remotes the number of chains connected to the first chain, the hub
 * @param bundles the number of bundles in the fault-free phase, and again in the phase with silent
 *     validators, over all streams
 * @param blockMillis the block interval; each block of those two phases has one bundle
 * @param backlogMiB the amount of data that each stream gets at once in the backlog phase
 */
public record ScaleSettings(
    int validators, int remotes, int bundles, int blockMillis, int backlogMiB) {
  /** Returns the number of nodes on all chains. */
  public int nodes() {
    return validators * (remotes + 1);
  }

  /**
   * Returns the number of peers of the given node. The hub's nodes are numbered first and have the
   * most peers.
   */
  int peers(int node) {
    return (node < validators ? nodes() : 2 * validators) - 1;
  }

  /** Returns the number of peer connections in the whole network. */
  public long connections() {
    return IntStream.range(0, nodes()).mapToLong(this::peers).sum() / 2;
  }

  /**
   * Returns the number of the hub node that has a process to itself. It is in the middle of its
   * set, so it both dials and accepts connections.
   */
  int isolatedNode() {
    return validators / 2;
  }

  /** Returns the number of silent validators on each chain: the most that the chain tolerates. */
  int silent() {
    return (validators - 1) / 3;
  }
}
