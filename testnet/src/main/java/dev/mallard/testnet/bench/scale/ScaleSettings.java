package dev.mallard.testnet.bench.scale;

import java.util.stream.IntStream;

/**
 * What one run does.
 *
 * @param validators of each chain, with equal stake
 * @param remotes chains connected to the first one
 * @param bundles of each paced phase, over all streams
 * @param blockMillis between blocks; each block of a paced phase has one bundle
 * @param backlogMiB that each stream gets at once in the load phase
 */
public record ScaleSettings(
    int validators, int remotes, int bundles, int blockMillis, int backlogMiB) {
  /** Nodes of all chains. */
  public int nodes() {
    return validators * (remotes + 1);
  }

  /** Peers of a node; those of the first chain, the hub, come first and have the most. */
  int peers(int node) {
    return (node < validators ? nodes() : 2 * validators) - 1;
  }

  /** Connections of the whole network. */
  public long connections() {
    return IntStream.range(0, nodes()).mapToLong(this::peers).sum() / 2;
  }

  /** The hub's node that has a process to itself; it both dials and accepts. */
  int alone() {
    return validators / 2;
  }

  /** Silent validators of each chain: as many as it tolerates. */
  int silent() {
    return (validators - 1) / 3;
  }
}
