package dev.mallard.operations.family.model.route;

import dev.mallard.stake.BridgeAddress;

/**
 * A token route's connection, or link, from its contract on this chain to its contract on one other
 * chain.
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
  /**
   * How far the link is in use. These are the values of {@code RouteLinks.Stage}, in order. A link
   * of release 0.5.0 is always {@link #USED}.
   */
  public enum Stage {
    /** The link carries no transfers, and its settings can still be corrected. */
    CLOSED,
    /** The link takes transfers, and its settings can be corrected until the first one. */
    OPEN,
    /** The link takes transfers, and can no longer be corrected. */
    USED,
    /** The link is permanent and takes no new transfer, but still pays and refunds earlier ones. */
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

  /**
   * Returns whether this link names the given remote contract, and states correctly its decimals
   * and whether it locks the token.
   */
  public boolean matches(BridgeAddress route, RouteCustody custody) {
    return peer.equals(route)
        && decimals == custody.decimals()
        && isLocking == (custody.mode() == RouteMode.LOCK);
  }
}
