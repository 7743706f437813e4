package dev.mallard.chain;

/**
 * The state of one RPC URL of a chain.
 *
 * @param url without credentials
 * @param isInUse whether reads go to this endpoint first
 * @param detail what the node observed; empty for a healthy or unchecked endpoint
 */
public record EndpointStatus(String url, State state, boolean isInUse, String detail) {

  /** What a node has observed of an endpoint. Selection, failover and health follow from it. */
  public enum State {
    /** It has not responded to a request yet, and none has failed. */
    UNCHECKED,
    /** It passed its last check. */
    HEALTHY,
    /** It serves reads, but refused a transaction that another endpoint accepted. */
    REFUSING,
    /** Its newest or finalized block lags behind what this node has seen elsewhere or earlier. */
    BEHIND,
    /** It is unreachable, or responds with errors. */
    FAILING,
    /** Its blocks, logs and contract state contradict each other, or those of a quorum. */
    INCONSISTENT,
    /** It has the right chain id, but lacks a finalized block that this node knows. */
    FORKED,
    /** It reports another chain id. */
    WRONG_CHAIN;

    /** Whether the node has found no fault. */
    public boolean isSound() {
      return this == UNCHECKED || this == HEALTHY;
    }
  }
}
