package dev.mallard.watcher.key;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The roles that the watcher's key has been found to hold, on any of its chains. Thread-safe. */
public final class KeyRoles {
  private final boolean hasPausePolicy;

  /**
   * For each chain, whether the key is the TokenBridge's guardian, or has been at any time since
   * the watcher started.
   */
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
   * Creates a record without any role.
   *
   * @param hasPausePolicy whether the operator has chosen if unverifiable entries cause a pause,
   *     and so expects the key to act as a guardian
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

  /**
   * Returns whether the key is a guardian, although the operator has not chosen with {@code
   * --pause-unchecked} whether unverifiable entries cause a pause.
   */
  public boolean lacksPausePolicy() {
    return !hasPausePolicy
        && (tokenBridges.containsValue(true) || routes.containsValue(RouteRole.GUARDIAN));
  }

  /**
   * Returns whether a key that the operator gave without a guardian's options, and so meant as a
   * token route's verifier, is known to have no role at all.
   */
  public boolean isUnused() {
    return !hasPausePolicy
        && !tokenBridges.isEmpty()
        && !tokenBridges.containsValue(true)
        && routes.isEmpty();
  }
}
