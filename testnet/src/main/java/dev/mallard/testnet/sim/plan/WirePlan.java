package dev.mallard.testnet.sim.plan;

import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.wire.WireFormat;

/**
 * The wire versions of a run's replicas, and the threshold for using collectors.
 *
 * @param releasedEvery every replica whose index is a multiple of this value acts as a node of an
 *     older release, which neither sends nor understands the messages of {@link
 *     WireFormat#VERSION_LINEAR}; 0 selects no replica and 1 selects all
 * @param allToAllMax the size of the largest validator set in which attestations go to every local
 *     peer; larger sets use collectors
 */
public record WirePlan(int releasedEvery, int allToAllMax) {
  /**
   * The plan in which all nodes have the current wire version, and the threshold for using
   * collectors is that of a real node.
   */
  public static final WirePlan CURRENT = new WirePlan(0, Routing.ALL_TO_ALL_MAX);

  public WirePlan {
    if (releasedEvery < 0 || allToAllMax < 0) {
      throw new IllegalArgumentException("releasedEvery and allToAllMax must be 0 or more");
    }
  }

  /**
   * Returns the highest wire version of the replica with this index in its chain's first validator
   * set.
   */
  public int versionOf(int index) {
    boolean isReleased = releasedEvery > 0 && index % releasedEvery == 0;
    return isReleased ? WireFormat.VERSION_LINEAR - 1 : WireFormat.VERSION_MAX;
  }
}
