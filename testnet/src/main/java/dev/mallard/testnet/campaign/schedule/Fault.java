package dev.mallard.testnet.campaign.schedule;

import java.util.Locale;

/**
 * One fault of a schedule: something goes wrong in some way, for a while.
 *
 * @param side the chain, 0 or 1
 * @param node the validator on that chain; unused for a fault of the chain
 * @param endpoint the position in the node's RPC URLs; unused for a fault of the chain or the node
 * @param percent of the endpoint's requests that it affects; below 100 for a load balancer
 * @param amount how far it lags or steps in milliseconds, and which of several variants applies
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
    /** The connection, whatever is requested. */
    TRANSPORT,
    /** Up to 20 % of requests fail at random, and 10 % of log results are empty. */
    NOISE,
    /** The URL leads to another network that has the same chain id. */
    NETWORK,
    /** The endpoint serves a consistent chain that is false from some block on. */
    FORGERY,
    FEES,
    GAS_RULES,
    CADENCE,
    HALT,
    /** The chain really replaces finalized blocks. */
    REORG,
    CLOCK,
    RESTART;

    /** Whether it is a part of one RPC endpoint. */
    public boolean isOfEndpoint() {
      return compareTo(FORGERY) <= 0;
    }

    /** Whether it affects all nodes of a chain. */
    public boolean isOfChain() {
      return compareTo(FEES) >= 0 && compareTo(REORG) <= 0;
    }
  }

  /** How a part of an endpoint goes wrong. */
  public enum Mode {
    LAG,
    STALL,
    ERROR,
    WRONG
  }

  /** Whether it is active at some moment of an interval. */
  public boolean overlaps(long from, long to) {
    return fromMillis <= to && untilMillis > from;
  }

  /** Whether it is this kind of fault. */
  public boolean is(Part otherPart, Mode otherMode) {
    return part == otherPart && mode == otherMode;
  }

  /** Which of so many variants applies. */
  public int variant(int count) {
    return Math.floorMod(amount, count);
  }

  @Override
  public String toString() {
    String where = (char) ('a' + side) + (part.isOfChain() ? "" : Integer.toString(node));
    String what = part.isOfEndpoint() ? "/" + endpoint + " " + part + " " + mode : " " + part;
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
