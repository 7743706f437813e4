package dev.mallard.operations.family.model.route;

import dev.mallard.stake.BridgeAddress;

/**
 * The token of a token route on one chain, and how the route takes and pays it. None of these
 * values can change.
 *
 * @param token zero for the native token
 */
public record RouteCustody(RouteMode mode, BridgeAddress token, int decimals) {
  public boolean isNative() {
    return token.equals(BridgeAddress.ZERO);
  }

  public boolean isNativeLock() {
    return isNative() && mode == RouteMode.LOCK;
  }

  /** Returns whether a sender must give the route an ERC-20 allowance. */
  public boolean needsApproval() {
    return !isNative() && mode != RouteMode.ERC7802;
  }
}
