package dev.mallard.testnet.sim.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.mallard.picsou.internal.certify.Routing;

/**
 * The validator set size above which attestations go only to collectors, the few replicas that
 * gather them into a bundle's certificate. Plans that release 0.5.0 saved also have the property
 * {@code releasedEvery}, which simulated nodes without collectors, and is ignored.
 *
 * @param allToAllMax the size of the largest validator set in which attestations go to every local
 *     peer; larger sets use collectors
 */
@JsonIgnoreProperties("releasedEvery")
public record WirePlan(int allToAllMax) {
  /** The plan with the threshold of a real node. */
  public static final WirePlan CURRENT = new WirePlan(Routing.ALL_TO_ALL_MAX);

  public WirePlan {
    if (allToAllMax < 0) {
      throw new IllegalArgumentException("allToAllMax must be 0 or more");
    }
  }
}
