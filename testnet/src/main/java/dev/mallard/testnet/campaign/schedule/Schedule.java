package dev.mallard.testnet.campaign.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that is decided before a run.
 *
 * @param chains the two chains
 * @param messageMillis the mean time between two messages from each chain
 * @param endMillis when the last fault has ended
 */
public record Schedule(
    long seed, List<Chain> chains, int messageMillis, List<Fault> faults, long endMillis) {

  /** The nodes' {@code chain.head-age-seconds-max}, at its default. */
  public static final int HEAD_AGE_SECONDS = 60;

  /** When a chain produces blocks. */
  public enum Cadence {
    /** At a fixed interval. */
    PERIODIC,
    /** For each transaction, and an empty one now and then, as GoQuorum does. */
    RARE_EMPTY,
    /** Only for transactions, as Avalanche does. */
    NO_EMPTY
  }

  /**
   * A chain and its validators.
   *
   * @param blockMillis the time between two blocks; between empty ones for {@code RARE_EMPTY}
   * @param finalityDepth blocks that follow one before it is final
   * @param isFree whether gas and messages cost nothing
   */
  public record Chain(
      Cadence cadence, int blockMillis, int finalityDepth, boolean isFree, List<Node> nodes) {}

  /** A validator's RPC endpoints, and its {@code chain.rpc-quorum}. */
  public record Node(List<Endpoint> endpoints, int quorum) {}

  /** The lasting limits of an endpoint, which are no faults. */
  public record Endpoint(int latencyMillis, int batchCallsMax, int logRangeMax) {}

  /** The faults that match and are active at some moment of an interval. */
  public Stream<Fault> during(long fromMillis, long toMillis, Predicate<Fault> which) {
    return faults.stream().filter(fault -> fault.overlaps(fromMillis, toMillis)).filter(which);
  }

  /** Whether there is such a fault. */
  public boolean any(long fromMillis, long toMillis, Predicate<Fault> which) {
    return during(fromMillis, toMillis, which).findAny().isPresent();
  }

  /** The same chains and traffic with other faults. */
  public Schedule with(List<Fault> others) {
    return new Schedule(seed, chains, messageMillis, others, endMillis);
  }

  /** One line for each chain, node and fault. */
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
