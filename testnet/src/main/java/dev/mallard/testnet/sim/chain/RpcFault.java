package dev.mallard.testnet.sim.chain;

/** A fault of a replica's RPC endpoint. Several can be active at once. */
public enum RpcFault {
  /** Every call fails. */
  DOWN,
  /** The endpoint lags behind the chain. The strength is the lag in blocks. */
  STALE,
  /** Responses omit logs. The strength is the probability for each log, in thousandths. */
  DROPS_LOGS,
  /**
   * Calls fail at random; half of the failed submissions still reach the chain. The strength is the
   * probability for each call, in thousandths.
   */
  ERRORS,
  /** The endpoint is on a wrong fork, and contradicts blocks that it reported as final. */
  BREAKS_FINALITY
}
