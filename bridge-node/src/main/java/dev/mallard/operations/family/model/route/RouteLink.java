package dev.mallard.operations.family.model.route;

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
    BridgeAddress peer,
    int decimals,
    boolean isLocking,
    boolean isPaused,
    long arrivalGas,
    Stage stage) {
  /** The values of {@code RouteLinks.Stage}, in order. A link of release 0.5.0 is always used. */
  public enum Stage {
    /** It carries nothing, and can be corrected. */
    CLOSED,
    /** It can be corrected until its first transfer. */
    OPEN,
    /** It is open and permanent. */
    USED,
    /** It is permanent and takes no new transfer, but still pays and refunds. */
    DRAINING
  }

  /** Returns whether the link takes new transfers while it is not paused. */
  public boolean isOpen() {
    return stage == Stage.OPEN || stage == Stage.USED;
  }

  /** Returns whether the link can no longer be corrected. */
  public boolean isPermanent() {
    return stage == Stage.USED || stage == Stage.DRAINING;
  }

  /** Returns whether the link names that contract, and describes it correctly. */
  public boolean matches(BridgeAddress route, RouteCustody custody) {
    return peer.equals(route)
        && decimals == custody.decimals()
        && isLocking == (custody.mode() == RouteMode.LOCK);
  }
}
