package dev.mallard.watcher.route;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.watcher.key.RouteSigner;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A listed route's contract on the destination of a watched stream.
 *
 * @param destination the contract, once for each RPC endpoint
 * @param source the source's Outbox, once for each RPC endpoint
 * @param watched all of the watcher's chains
 */
public record WatchedRoute(
    BridgeAddress address,
    List<RouteView> destination,
    List<RouteView.Source> source,
    Optional<RouteSigner> key,
    Set<RsmId> watched) {}
