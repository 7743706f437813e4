package dev.mallard.watcher.key;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The roles that the watcher's key has been found to hold, on any of its chains. Thread-safe. */
public final class KeyRoles {
  private final boolean hasPausePolicy;

  /** Whether the key guards each chain's TokenBridge, or has done so since the start. */
  private final Map<ChainKey, Boolean> tokenBridges = new ConcurrentHashMap<>();

  /** The listed routes in which the key has a role, or may have one. */
  private final Map<RouteKey, RouteRole> routes = new ConcurrentHashMap<>();

  /** The key's most important role in a route's contract. */
  public enum RouteRole {
    UNREAD,
    NONE,
    VERIFIER,
    GUARDIAN
  }

  /**
   * Creates an empty record.
   *
   * @param hasPausePolicy whether the operator has chosen what a guardian does with unchecked
   *     entries, and so expects pauses
   */
  public KeyRoles(boolean hasPausePolicy) {
    this.hasPausePolicy = hasPausePolicy;
  }

  void onRoute(RouteKey route, RouteRole role) {
    if (role == RouteRole.NONE) {
      routes.remove(route);
    } else {
      routes.put(route, role);
    }
  }

  void onGuardian(ChainKey chain) {
    tokenBridges.put(chain, true);
  }

  void onNotGuardian(ChainKey chain) {
    tokenBridges.putIfAbsent(chain, false);
  }

  boolean guardsTokenBridge(ChainKey chain) {
    return tokenBridges.getOrDefault(chain, false);
  }

  /** Returns whether the key may have to pause anything on a chain. */
  boolean guards(ChainKey chain) {
    return guardsTokenBridge(chain)
        || routes.entrySet().stream()
            .anyMatch(
                one -> one.getKey().key().equals(chain) && one.getValue() == RouteRole.GUARDIAN);
  }

  boolean mayServeOnlyRoutes() {
    return !hasPausePolicy || !routes.isEmpty();
  }

  /** Returns whether the key is a guardian, although the operator has made no guardian's choice. */
  public boolean lacksPausePolicy() {
    return !hasPausePolicy
        && (tokenBridges.containsValue(true) || routes.containsValue(RouteRole.GUARDIAN));
  }

  /** Returns whether a key that was given as a verifier's is known to have no role at all. */
  public boolean isUnused() {
    return !hasPausePolicy
        && !tokenBridges.isEmpty()
        && !tokenBridges.containsValue(true)
        && routes.isEmpty();
  }
}
