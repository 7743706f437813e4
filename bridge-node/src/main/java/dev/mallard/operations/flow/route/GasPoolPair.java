package dev.mallard.operations.flow.route;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.GasPoolPort;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Two gas pools that sell each other's native token, one on each chain. Both are listed in their
 * chain files, have the code of a Mallard release, and name each other as their counterpart.
 */
public record GasPoolPair(GasPoolPort source, GasPoolPort destination) {
  /** Returns the pools between two chains. It sends no request unless both files list a pool. */
  public static List<GasPoolPair> between(Deployment source, Deployment destination)
      throws IOException {
    List<GasPoolPair> pairs = new ArrayList<>();
    for (GasPoolPort pool : source.gasPools()) {
      of(pool, source, destination).ifPresent(pairs::add);
    }
    return pairs;
  }

  /** Returns the pair that one of the source's pools forms with a pool of the destination. */
  public static Optional<GasPoolPair> of(
      GasPoolPort pool, Deployment source, Deployment destination) throws IOException {
    if (destination.gasPools().isEmpty() || !pool.isGenuine()) {
      return Optional.empty();
    }
    Optional<BridgeAddress> peer = pool.peer(destination.id());
    for (GasPoolPort other : destination.gasPools()) {
      if (peer.equals(Optional.of(other.address()))
          && other.isGenuine()
          && other.peer(source.id()).equals(Optional.of(pool.address()))) {
        return Optional.of(new GasPoolPair(pool, other));
      }
    }
    return Optional.empty();
  }
}
