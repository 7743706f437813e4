package dev.mallard.testnet.bench.scale;

import java.util.stream.IntStream;

/**
 * The parameters of one run of the scale benchmark.
 *
 * @param validators the number of validators on each chain, all with equal stake
 * @param remotes the number of chains connected to the first chain, the hub
 * @param bundles the number of bundles, summed over all streams, that each of two phases sends: the
 *     fault-free phase, and the phase in which some validators send nothing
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
   * Returns the number of peers of the given node. The nodes of the first chain have the lowest
   * numbers and the most peers, because that chain is connected to all others.
   */
  int peers(int node) {
    return (node < validators ? nodes() : 2 * validators) - 1;
  }

  /** Returns the number of peer connections in the whole network. */
  public long connections() {
    return IntStream.range(0, nodes()).mapToLong(this::peers).sum() / 2;
  }

  /**
   * Returns the number of the node that runs in its own process, so that its memory and CPU usage
   * can be measured. It is in the middle of the first chain's validator set, so it dials some peers
   * and is dialed by others.
   */
  int isolatedNode() {
    return validators / 2;
  }

  /**
   * Returns how many validators of each chain stop sending in the phase that simulates failures.
   * This is the most that a chain tolerates.
   */
  int silent() {
    return (validators - 1) / 3;
  }
}
