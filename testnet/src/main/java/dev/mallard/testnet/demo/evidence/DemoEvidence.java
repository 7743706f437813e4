package dev.mallard.testnet.demo.evidence;

import java.util.List;

/**
 * The observations of a demo run, on which the checks operate.
 *
 * @param faultWindow the period of faults and validator set changes; only within it do the checks
 *     tolerate a delivery that fails because another node delivered the same entries first
 */
public record DemoEvidence(
    List<TransferResult> transfers,
    List<StreamEvidence> streams,
    List<SupplyEvidence> supplies,
    List<NodeEvidence> nodes,
    FaultFreePhase faultFree,
    BundleCounts all,
    FaultWindow faultWindow,
    ValidatorChange change) {
  public DemoEvidence {
    transfers = List.copyOf(transfers);
    streams = List.copyOf(streams);
    supplies = List.copyOf(supplies);
    nodes = List.copyOf(nodes);
  }

  /**
   * The period in which faults were active, with both bounds included, in Unix seconds; {@link
   * #NONE} if no fault was injected.
   *
   * @param fromSeconds the time of the first fault
   * @param toSeconds the time at which all nodes had recovered and the validator sets had stopped
   *     changing. Until then two nodes may submit the same entries, which costs one of them a fee
   *     ([DLV-2])
   */
  public record FaultWindow(long fromSeconds, long toSeconds) {
    /** The empty window, which contains no time. */
    public static final FaultWindow NONE = new FaultWindow(Long.MAX_VALUE, Long.MIN_VALUE);

    /**
     * Returns whether a block with the given timestamp falls into the window. The window's end is
     * extended by one second, because block timestamps can be that far ahead of the wall clock.
     */
    public boolean contains(long seconds) {
      return seconds >= fromSeconds && seconds - 1 <= toSeconds;
    }
  }
}
