package dev.mallard.testnet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.plan.PlanFileTest;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how long bundles take to cross between two clusters of four replicas when some are down.
 */
class DownReplicasTest {
  /**
   * Returns, for each bundle, the virtual milliseconds from its first certificate until the first
   * destination replica holds it.
   */
  private static Map<String, Long> crossings(SimPlan plan) {
    Simulation.Result result = Simulation.run(plan, Mutant.NONE, true);
    assertEquals(Optional.empty(), result.violation());
    Map<String, Long> certifiedAt = new HashMap<>();
    Map<String, Long> crossings = new HashMap<>();
    for (Trace.Event event : result.trace().events()) {
      if (event.kind() == Trace.Kind.CERTIFIED) {
        certifiedAt.putIfAbsent(name(plan.sideOf(event.node()), event), event.at());
      } else if (event.kind() == Trace.Kind.HELD) {
        String bundle = name(1 - plan.sideOf(event.node()), event);
        crossings.computeIfAbsent(bundle, b -> event.at() - certifiedAt.getOrDefault(b, 0L));
      }
    }
    return crossings;
  }

  private static String name(int source, Trace.Event event) {
    return (source == 0 ? "a-b " : "b-a ") + event.sequence();
  }

  @Test
  @Tag("DLV-5")
  void bundlesDoNotWaitForAReplicaKnownToBeDown() {
    Map<String, Long> crossings = crossings(PlanFileTest.plan("two-down.json"));
    assertTrue(crossings.size() >= 30, crossings::toString);
    crossings.forEach((bundle, millis) -> assertTrue(millis <= 800, bundle + ": " + crossings));
  }

  /**
   * A partition drops the stream's last bundle. The loss must be detected even though no later
   * message, such as an announcement from a Byzantine replica, prompts the receivers to send acks.
   */
  @Test
  @Tag("LOSS-1")
  void aLostLastBundleIsDetectedWithinTheUsualTime() {
    SimPlan lost =
        PlanFileTest.plan("two-down.json", "\"transfers\": 24", "\"transfers\": 1")
            .with(draft -> {
              draft.faults.clear();
              draft.faults.add(new Fault.Partition(Set.of(1), true, 700, 1_300));
            });
    long millis = crossings(lost).getOrDefault("a-b 1", 0L);
    assertTrue(millis > 500 && millis <= 2_500, "took " + millis + " ms");
  }
}
