package dev.mallard.testnet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.testnet.sim.plan.PlanBuilder;
import dev.mallard.testnet.sim.plan.PlanFileTest;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how often bundles are resent in fixed scenarios with one fault each. */
@Tag("system")
@Tag("compute")
final class NamedRunsTest {
  private static final int TRANSFERS = 400;

  /**
   * Only this first fraction of a stream's bundles may be resent. By then, the senders must have
   * adapted their loss timeouts to the network delays.
   */
  private static final double SETTLED_FRACTION = 0.6;

  /**
   * The maximum number of needless resends, in both directions together, while the senders adapt
   * their loss timeouts to a long delay. Each sender adapts separately, and until it sees a bundle
   * arrive late, it may take any delayed bundle for lost.
   */
  private static final int LEARNING_RESENDS_MAX = 50;

  /**
   * Runs the plan {@code calm.json} with the given changes. Returns one value per resend: the
   * resent bundle's number divided by the number of its stream's last bundle.
   */
  private static List<Double> resends(Consumer<PlanBuilder> customizer) {
    SimPlan plan = PlanFileTest.plan("calm.json").with(customizer);
    Simulation.Result result = Simulation.run(plan, Mutant.NONE, true);
    assertEquals(Optional.empty(), result.violation());
    List<TreeMap<Long, Integer>> crossings = List.of(new TreeMap<>(), new TreeMap<>());
    for (Trace.Event event : result.trace().events()) {
      boolean isSent = event.fate() != Trace.Fate.ENDED && event.fate() != Trace.Fate.WITHHELD;
      if (event.kind() == Trace.Kind.CROSSING && isSent) {
        int side = result.plan().sideOf(event.node());
        crossings.get(side).merge(event.sequence(), 1, Integer::sum);
      }
    }
    List<Double> resends = new ArrayList<>();
    for (TreeMap<Long, Integer> stream : crossings) {
      assertTrue(stream.size() > TRANSFERS / 3, stream::toString);
      stream.forEach((sequence, times) -> {
        for (int again = 1; again < times; again++) {
          resends.add((double) sequence / stream.lastKey());
        }
      });
    }
    return resends;
  }

  @ParameterizedTest
  @EnumSource(names = {"ACKS_LOW", "ACKS_HIGH", "ACKS_RANDOM", "NO_ACKS"})
  @Tag("LOSS-1")
  void aByzantineReplicaThatComplainsAboutEverythingCausesNoResend(Misbehaviour misbehaviour) {
    assertEquals(List.of(), resends(draft -> draft.byzantine.put(6, Set.of(misbehaviour))));
  }

  /**
   * Scenarios with delays but no loss. Nodes 0 to 3 are the senders of one stream, and nodes 4 to 7
   * its receivers.
   */
  enum Delays {
    BECOME_LONG(slow(900, 5_000, 59_000, 0, 1, 2, 3)),
    TAKE_TURNS(
        Stream.of(slow(900, 5_000, 10_000, 0, 1, 2, 3), slow(900, 15_000, 20_000, 0, 1, 2, 3))
            .flatMap(List::stream)
            .toList()),
    OF_ONE_SENDER(slow(2_000, 0, 59_000, 1)),
    OF_ONE_SENDER_GROW(slow(2_000, 5_000, 59_000, 1)),
    OF_ONE_SENDER_NEAR_THE_LIMIT(slow(2_600, 0, 59_000, 1)),
    OF_ONE_RECEIVER(slow(2_000, 0, 59_000, 5)),
    OF_ONE_RECEIVER_GROW(slow(2_000, 5_000, 59_000, 5)),
    OF_A_SENDER_AND_A_RECEIVER(slow(1_000, 0, 59_000, 1, 5));

    @SuppressWarnings("ImmutableEnumChecker") // The lists come from toList() and are immutable.
    final List<Fault> faults;

    Delays(List<Fault> faults) {
      this.faults = faults;
    }

    private static List<Fault> slow(int millis, int from, int to, int... nodes) {
      return Arrays.stream(nodes)
          .<Fault>mapToObj(node -> new Fault.SlowLinks(node, millis, from, to))
          .toList();
    }
  }

  /**
   * Senders measure how long bundles take to reach each replica, including bundles that arrive
   * after the loss timeout. They then lengthen the timeout and stop resending.
   */
  @ParameterizedTest
  @EnumSource
  @Tag("LOSS-1")
  @Tag("G-5")
  void aLongDelayIsNoLoss(Delays delays) {
    List<Double> resends = resends(draft -> draft.faults.addAll(delays.faults));
    assertTrue(resends.size() <= LEARNING_RESENDS_MAX, resends::toString);
    assertTrue(
        resends.stream().allMatch(position -> position < SETTLED_FRACTION), resends::toString);
  }

  private static SimPlan.Side thirdChain(SimPlan.Side template) {
    return new SimPlan.Side(
        SimPlan.newTable(3, template.table().stakes(), _ -> template.table().faultModel()),
        template.chain());
  }

  /**
   * Simulates three chains with the given faults, and returns the longest gap, in milliseconds,
   * between deliveries on the streams that connect the first two.
   */
  private static long longestPause(List<Fault> faults) {
    SimPlan plan =
        PlanFileTest.plan("calm.json", "\"gapMillis\": 100", "\"gapMillis\": 1000")
            .with(draft -> {
              draft.sides.add(thirdChain(draft.sides.getFirst()));
              draft.faults.addAll(faults);
              draft.healAtMillis = 610_000;
            });
    Simulation.Result result = Simulation.run(plan, Mutant.NONE, true);
    assertEquals(Optional.empty(), result.violation());
    long last = 0;
    long longest = 0;
    for (Trace.Event event : result.trace().events()) {
      if (event.kind() == Trace.Kind.DELIVERED) {
        longest = Math.max(longest, event.at() - last);
        last = event.at();
      }
    }
    return longest;
  }

  @Test
  @Tag("G-2")
  void aChainHaltedForTenMinutesDoesNotDelayOtherStreams() {
    long usual = longestPause(List.of());
    long pause = longestPause(List.of(new Fault.ChainHalt(2, 5_000, 605_000)));
    assertTrue(usual < 10_000, "usually " + usual + " ms");
    assertTrue(pause <= usual + 400, pause + " ms instead of " + usual);
  }
}
