package dev.mallard.testnet.sim.chain;

/** A fault of a replica's RPC endpoint. Several can be active at once. */
public enum RpcFault {
  /** Every call fails. */
  DOWN,
  /**
   * The endpoint lags behind the chain. The {@code strength} passed to {@link RpcFaults#inject} is
   * the lag in blocks.
   */
  STALE,
  /**
   * Responses omit event logs. The {@code strength} passed to {@link RpcFaults#inject} is the
   * probability, in thousandths, that a log is omitted.
   */
  DROPS_LOGS,
  /**
   * Calls fail at random; half of the failed submissions still reach the chain. The {@code
   * strength} passed to {@link RpcFaults#inject} is the probability, in thousandths, that a call
   * fails.
   */
  ERRORS,
  /** The endpoint is on a wrong fork, and contradicts blocks that it reported as final. */
  BREAKS_FINALITY
}
