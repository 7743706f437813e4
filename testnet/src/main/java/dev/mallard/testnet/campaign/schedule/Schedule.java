package dev.mallard.testnet.campaign.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The chains, traffic and faults of one campaign run, all fixed before the run starts.
 *
 * @param chains the two chains
 * @param messageMillis the mean time between two messages from each chain
 * @param endMillis the time by which all faults have ended
 * @param stallSecondsMax the nodes' {@code delivery.stall-seconds-max}
 */
public record Schedule(
    long seed,
    List<Chain> chains,
    int messageMillis,
    List<Fault> faults,
    long endMillis,
    int stallSecondsMax) {

  /**
   * Creates a schedule whose nodes run no watchdog. The watchdog rebuilds stalled parts of a node,
   * which would hide the cause of a stall.
   */
  public Schedule(
      long seed, List<Chain> chains, int messageMillis, List<Fault> faults, long endMillis) {
    this(seed, chains, messageMillis, faults, endMillis, 0);
  }

  /**
   * The simulated nodes' {@code chain.head-age-seconds-max}: the age at which they consider a
   * chain's newest block stale. It equals the production default.
   */
  public static final int HEAD_AGE_SECONDS = 60;

  /** The rule by which a chain produces blocks. */
  public enum Cadence {
    /** The chain produces blocks at a fixed interval. */
    PERIODIC,
    /**
     * The chain produces blocks for transactions, and occasionally an empty block, as GoQuorum
     * does.
     */
    RARE_EMPTY,
    /** The chain produces blocks only for transactions, as Avalanche does. */
    NO_EMPTY
  }

  /**
   * A chain and its validators.
   *
   * @param blockMillis the block interval; for {@code RARE_EMPTY}, the interval of empty blocks
   * @param finalityDepth the number of blocks that must follow a block before it is final
   * @param isFree whether gas and messages cost nothing
   */
  public record Chain(
      Cadence cadence, int blockMillis, int finalityDepth, boolean isFree, List<Node> nodes) {}

  /** A validator's RPC endpoints, and its {@code chain.rpc-quorum}. */
  public record Node(List<Endpoint> endpoints, int quorum) {}

  /**
   * The latency and request limits of an endpoint, which hold for the whole run and do not count as
   * faults.
   */
  public record Endpoint(int latencyMillis, int batchCallsMax, int logRangeMax) {}

  /**
   * Returns the faults that match the predicate and are active at any time in the given interval.
   */
  public Stream<Fault> during(long fromMillis, long toMillis, Predicate<Fault> predicate) {
    return faults.stream().filter(fault -> fault.overlaps(fromMillis, toMillis)).filter(predicate);
  }

  /**
   * Returns whether a fault that matches the predicate is active at any time in the given interval.
   */
  public boolean any(long fromMillis, long toMillis, Predicate<Fault> predicate) {
    return during(fromMillis, toMillis, predicate).findAny().isPresent();
  }

  /** Returns a copy of this schedule with the faults replaced. */
  public Schedule with(List<Fault> others) {
    return new Schedule(seed, chains, messageMillis, others, endMillis, stallSecondsMax);
  }

  /** Returns a copy of this schedule in which the nodes run their watchdog. */
  public Schedule withWatchdog(int seconds) {
    return new Schedule(seed, chains, messageMillis, faults, endMillis, seconds);
  }

  /** Returns a text description with one line for each chain, node and fault. */
  public List<String> describe() {
    List<String> lines = new ArrayList<>();
    lines.add("seed " + seed + ": a message every " + messageMillis + " ms from each chain");
    for (int side = 0; side < chains.size(); side++) {
      Chain chain = chains.get(side);
      String name = String.valueOf((char) ('a' + side));
      lines.add(
          String.format(
              Locale.ROOT,
              "%s: %s, %d ms, finality depth %d%s",
              name,
              chain.cadence(),
              chain.blockMillis(),
              chain.finalityDepth(),
              chain.isFree() ? ", free gas" : ""));
      for (int i = 0; i < chain.nodes().size(); i++) {
        Node node = chain.nodes().get(i);
        lines.add("  " + name + i + ": quorum " + node.quorum() + " of " + node.endpoints());
      }
    }
    faults.forEach(fault -> lines.add(fault.toString()));
    return lines;
  }
}
