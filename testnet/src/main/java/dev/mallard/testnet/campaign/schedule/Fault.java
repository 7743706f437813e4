package dev.mallard.testnet.campaign.schedule;

import java.util.Locale;

/**
 * One fault of a schedule: a component fails in a given mode during a time interval.
 *
 * @param side the index of the chain, 0 or 1
 * @param node the index of the validator on that chain; unused for a chain-wide fault
 * @param endpoint the position in the node's RPC URLs; unused for a fault of the chain or the node
 * @param percent the share of the endpoint's requests that are affected; a value below 100 models a
 *     load balancer with only some faulty servers
 * @param amount the lag or clock step in milliseconds; it also selects the fault's exact behaviour
 *     (see {@link #variant})
 */
public record Fault(
    Part part,
    Mode mode,
    int side,
    int node,
    int endpoint,
    long fromMillis,
    long untilMillis,
    int percent,
    long amount) {

  /** The component that a fault affects. */
  public enum Part {
    HEAD,
    FINALITY,
    LOGS,
    STATE,
    POOL,
    CHAIN_ID,
    /** The connection to an RPC endpoint. A fault in it affects all JSON-RPC methods. */
    TRANSPORT,
    /** Up to 20 % of requests fail at random, and 10 % of log results are empty. */
    NOISE,
    /** The endpoint begins to prune old state, and keeps doing so after the fault's interval. */
    PRUNING,
    /**
     * The endpoint has lost blocks. With {@code LAG} or {@code STALL} these are the newest ones,
     * which it then syncs again, and otherwise the old ones.
     */
    HISTORY,
    /** The URL leads to another network that has the same chain id. */
    NETWORK,
    /** The endpoint serves a self-consistent chain that is forged from some block on. */
    FORGERY,
    FEES,
    GAS_RULES,
    /** The minimum gas price rises permanently when the fault begins. */
    MIN_PRICE,
    /** The minimum gas limit rises permanently, at a moment within the fault's interval. */
    MIN_GAS,
    CADENCE,
    HALT,
    /** The chain itself replaces finalized blocks. */
    REORG,
    CLOCK,
    RESTART,
    /** The remote signer is slow, silent or unreachable, or gives no valid signature. */
    SIGNER,
    /**
     * A deliberate bug, which no generated schedule has: one request of the chain follower ignores
     * timeouts and interrupts for {@code amount} milliseconds. The fault's interval is the time
     * within which the node's watchdog must have rebuilt the follower.
     */
    STUCK_FOLLOWER,
    /** As {@link #STUCK_FOLLOWER}, for the submitter's simulation of a delivery. */
    STUCK_SUBMITTER;

    /** Returns whether faults of this part affect a single RPC endpoint. */
    public boolean isOfEndpoint() {
      return compareTo(FORGERY) <= 0;
    }

    /** Returns whether faults of this part affect all nodes of a chain. */
    public boolean isOfChain() {
      return compareTo(FEES) >= 0 && compareTo(REORG) <= 0;
    }
  }

  /** The way in which a part of an endpoint fails. */
  public enum Mode {
    LAG,
    STALL,
    ERROR,
    WRONG
  }

  /**
   * Returns whether this fault is active at any time from {@code from} to {@code to} inclusive,
   * both in virtual milliseconds.
   */
  public boolean overlaps(long from, long to) {
    return fromMillis <= to && untilMillis > from;
  }

  /** Returns whether this fault has the given part and mode. */
  public boolean is(Part otherPart, Mode otherMode) {
    return part == otherPart && mode == otherMode;
  }

  /**
   * Chooses one of {@code count} ways in which this fault can behave, and returns its number, from
   * 0 to {@code count - 1}. The choice is {@code amount} modulo {@code count}, so it is the same on
   * every call.
   */
  public int variant(int count) {
    return Math.floorMod(amount, count);
  }

  @Override
  public String toString() {
    String where = (char) ('a' + side) + (part.isOfChain() ? "" : Integer.toString(node));
    String what = part.isOfEndpoint() ? "/" + endpoint + " " + part + " " + mode : " " + part;
    what += part == Part.SIGNER ? " " + mode : "";
    return String.format(
        Locale.ROOT,
        "%d..%d s: %s%s, %d %%, amount %d",
        fromMillis / 1000,
        untilMillis / 1000,
        where,
        what,
        percent,
        amount);
  }
}
