package dev.mallard.testnet.sim.plan;

import dev.mallard.certify.Routing;
import dev.mallard.wire.WireFormat;

/**
 * Which control traffic the replicas of a run exchange.
 *
 * @param releasedEvery every replica whose index is a multiple of this acts as a released node: it
 *     sends and understands nothing of {@link WireFormat#VERSION_LINEAR}. 0 for none, 1 for all
 * @param allToAllMax the largest validator set in which attestations go to everybody
 */
public record WirePlan(int releasedEvery, int allToAllMax) {
  /** Only current nodes, set as they ship. */
  public static final WirePlan CURRENT = new WirePlan(0, Routing.ALL_TO_ALL_MAX);

  public WirePlan {
    if (releasedEvery < 0 || allToAllMax < 0) {
      throw new IllegalArgumentException("releasedEvery and allToAllMax must be 0 or more");
    }
  }

  /** The highest wire version of the replica with this index in its side's first stake table. */
  public int versionOf(int index) {
    boolean isReleased = releasedEvery > 0 && index % releasedEvery == 0;
    return isReleased ? WireFormat.VERSION_LINEAR - 1 : WireFormat.VERSION_MAX;
  }
}
