package dev.mallard.testnet.scenarios.demo.evidence;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The demo script's observations of nodes and faults, whatever its traffic.
 *
 * @param faultWindow the period of faults and validator set changes; only within it do the checks
 *     tolerate a delivery that fails because another node delivered the same entries first
 * @param killed the names of the nodes that were killed
 * @param phaseMillis the duration of each phase, in order
 */
public record ScriptEvidence(
    List<NodeEvidence> nodes,
    FaultFreePhase faultFree,
    BundleCounts all,
    FaultWindow faultWindow,
    ValidatorChange change,
    List<String> killed,
    Map<String, Long> phaseMillis) {
  public ScriptEvidence {
    nodes = List.copyOf(nodes);
    killed = List.copyOf(killed);
    phaseMillis = Collections.unmodifiableMap(new LinkedHashMap<>(phaseMillis));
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
