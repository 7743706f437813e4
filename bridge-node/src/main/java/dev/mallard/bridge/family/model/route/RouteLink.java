package dev.mallard.bridge.family.model.route;

import dev.mallard.stake.BridgeAddress;

/**
 * A route's link with its contract on another chain.
 *
 * @param decimals those of the token there, as the issuer has declared them
 * @param isLocking whether that contract locks the token, as the issuer has declared
 * @param isPaused whether transfers to that chain, and the payouts that it causes, are paused here
 * @param arrivalGas the gas that a transfer to that chain gets there
 */
public record RouteLink(
    BridgeAddress peer, int decimals, boolean isLocking, boolean isPaused, long arrivalGas) {
  /** Returns whether the link names that contract, and describes it correctly. */
  public boolean matches(BridgeAddress route, RouteCustody custody) {
    return peer.equals(route)
        && decimals == custody.decimals()
        && isLocking == (custody.mode() == RouteMode.LOCK);
  }
}
