package dev.mallard.testnet.sim.chain;

/** What can be wrong with a replica's RPC. Several may be at once. */
public enum RpcFault {
  /** No call is answered. */
  DOWN,
  /** It knows the chain as it was some blocks ago; the strength is their number. */
  STALE,
  /** Logs are missing from a reading; the strength is the chance of each, in thousandths. */
  DROPS_LOGS,
  /**
   * Calls fail, half of the submissions after the chain took them; the strength is the chance of
   * each, in thousandths.
   */
  ERRORS,
  /** It is on a wrong fork: it contradicts what it called final. */
  BREAKS_FINALITY
}
