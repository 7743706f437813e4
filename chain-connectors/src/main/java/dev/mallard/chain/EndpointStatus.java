package dev.mallard.chain;

/**
 * The state of one RPC URL of a chain.
 *
 * @param url the URL without credentials
 * @param isInUse whether reads go to this endpoint first
 * @param detail a description of the observed fault; empty for a healthy or unchecked endpoint
 */
public record EndpointStatus(String url, State state, boolean isInUse, String detail) {

  /**
   * The condition of an endpoint as the node has observed it. It determines endpoint selection,
   * failover and health.
   */
  public enum State {
    /** The endpoint has not responded to a request yet, and no request has failed. */
    UNCHECKED,
    /** The endpoint passed its last check. */
    HEALTHY,
    /** The endpoint serves reads, but refused a transaction that another endpoint accepted. */
    REFUSING,
    /**
     * The endpoint's latest or finalized block lags behind a block that this node has seen
     * elsewhere or earlier.
     */
    BEHIND,
    /** The endpoint is unreachable, or responds with errors. */
    FAILING,
    /**
     * The endpoint's blocks, logs and contract state contradict each other, or differ from those
     * that a quorum of endpoints reports.
     */
    INCONSISTENT,
    /** The endpoint has the right chain id, but lacks a finalized block that this node knows. */
    FORKED,
    /** The endpoint reports another chain id. */
    WRONG_CHAIN;

    /** Returns whether the node has found no fault with the endpoint. */
    public boolean isSound() {
      return this == UNCHECKED || this == HEALTHY;
    }
  }
}
