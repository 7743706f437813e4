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
   * How far the token route's connection to the other chain is in use. These are the values of
   * {@code RouteLinks.Stage}, in order. A connection of release 0.5.0 is always {@link #USED}.
   */
  public enum Stage {
    /**
     * The route carries no transfers to the other chain, and its settings for that chain can still
     * be corrected.
     */
    CLOSED,
    /**
     * The route takes transfers to the other chain. Its settings for that chain can be corrected
     * until the first transfer.
     */
    OPEN,
    /**
     * The route takes transfers to the other chain, and its settings for that chain can no longer
     * be corrected.
     */
    USED,
    /**
     * The route takes no new transfer to the other chain, but still pays and refunds earlier
     * transfers. Its settings for that chain can no longer be corrected.
     */
    DRAINING
  }

  /** Returns whether the route takes new transfers to the other chain while it is not paused. */
  public boolean isOpen() {
    return stage == Stage.OPEN || stage == Stage.USED;
  }

  /** Returns whether the route's settings for the other chain can no longer be corrected. */
  public boolean isPermanent() {
    return stage == Stage.USED || stage == Stage.DRAINING;
  }

  /**
   * Returns whether these settings name the given remote contract as the route's counterpart, and
   * correctly state that contract's decimals and whether it locks the token.
   */
  public boolean matches(BridgeAddress route, RouteCustody custody) {
    return peer.equals(route)
        && decimals == custody.decimals()
        && isLocking == (custody.mode() == RouteMode.LOCK);
  }
}
