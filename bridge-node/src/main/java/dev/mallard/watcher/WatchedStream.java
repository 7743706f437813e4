package dev.mallard.watcher;

import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.key.Administrator;
import dev.mallard.watcher.key.Guardian;
import dev.mallard.watcher.route.ListedRoutes;
import dev.mallard.watcher.view.ChainView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One direction between two connected chains, with the endpoints and keys that watch it.
 *
 * @param administrators the watcher's key on each of the two chains on which it has one
 * @param hasRecovery whether {@code mallard recover} supports both chains
 * @param routes the token routes that the destination's chain file lists
 */
record WatchedStream(
    StreamId id,
    List<ChainView> source,
    List<ChainView> destination,
    Optional<Guardian> guardian,
    Map<RsmId, Administrator> administrators,
    boolean hasRecovery,
    ListedRoutes routes) {
  /** Returns whether the watcher's key is expected to pause the destination's TokenBridge. */
  boolean isGuarded() {
    return guardian.filter(Guardian::isExpectedToPause).isPresent();
  }

  boolean hasInboxSwitch() {
    return destination.getFirst().hasInboxSwitch();
  }
}
