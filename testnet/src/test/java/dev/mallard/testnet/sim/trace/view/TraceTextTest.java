package dev.mallard.testnet.sim.trace.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Coverage;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("compute")
class TraceTextTest {
  private static final Simulation.Result RUN = Runs.traced(Runs.plan());
  private static final String FOLDED = TraceText.of(RUN, TraceText.Detail.FOLDED);

  @Test
  @Tag("system")
  void tracingChangesNothing() {
    Simulation.Result untraced = Simulation.run(Runs.plan(), Mutant.NONE, false);
    assertEquals(untraced.digest(), RUN.digest());
    assertEquals(untraced.events(), RUN.events());
    assertEquals(List.of(), untraced.trace().events());
    for (long seed = 1; seed <= 10; seed++) {
      Simulation.Result once = Simulation.run(seed);
      assertEquals(once.digest(), Runs.traced(once.plan()).digest(), "seed " + seed);
    }
  }

  @Test
  void everyStageOfABundleIsListed() {
    assertHasLine("chain a +block \\d+ is final: bundle a-b 2, \\d entr");
    assertHasLine("a0 a1 a2 a3 +bundle a-b 2 certificate on disk");
    assertHasLine("a2 -> b2 +bundle a-b 2 crosses, \\d+ ms");
    assertHasLine("b0 b2 b3 +bundle a-b 2 held");
    assertHasLine("a\\d.* +quack: a-b up to 3");
    assertHasLine("b2 +its delivery is executed: a-b up to 7");
  }

  @Test
  void faultsAndTheirEffectsAreListed() {
    assertHasLine("2\\.300 +a0 +is killed");
    assertHasLine("4\\.300 +a0 +starts");
    assertHasLine("\\*\\*\\* a partition begins: \\[b3\\] and the others");
    assertHasLine("\\*\\*\\* a partition ends");
    assertHasLine("in 1 s: .* acks .*\\d cut off by a partition");
    assertHasLine("in 1 s: .* acks .*\\d not sent: receiver down");
    assertHasLine("bundle b-a \\d crosses: LOST");
    assertHasLine("bundle b-a \\d resent, round 2, \\d+ ms");
    assertHasLine("\\*\\*\\* all faults are over");
  }

  @Test
  void byzantineReplicasAreMarkedAndTheirMisbehaviourCounted() {
    assertHasLine("b1! -> a\\d +bundle b-a \\d crosses");
    assertHasLine("b1! +in 1 s: misbehaviour: \\d+ acks? changed, 3 local copies withheld");
  }

  @Test
  void theTextEndsWithThePlanAndTheVerdict() {
    assertTrue(FOLDED.contains(RUN.plan().describe().indent(2)));
    assertTrue(FOLDED.endsWith("all messages were delivered.\n"), FOLDED);
  }

  @Test
  void aViolatedClauseIsExplained() {
    Simulation.Result broken = with(new Violation("G-3", "b0 acknowledges 3 and has durably 2"));
    String text = TraceText.of(broken, TraceText.Detail.FOLDED);
    assertTrue(
        text.endsWith(
            """
            VIOLATED at 8.591 s
              [G-3] b0 acknowledges 3 and has durably 2
              [G-3] requires: an ack is never ahead of the disk.
            """),
        text);
    String bug = TraceText.of(with(new Violation("BUG", "oops")), TraceText.Detail.FOLDED);
    assertTrue(bug.contains("No clause"), bug);
  }

  private static Simulation.Result with(Violation violation) {
    return new Simulation.Result(
        RUN.plan(),
        Optional.of(violation),
        RUN.digest(),
        RUN.events(),
        RUN.bundles(),
        8_591,
        new Coverage(),
        RUN.traces());
  }

  @Test
  void fullDetailHasALineForEachEvent() {
    String all = TraceText.of(RUN, TraceText.Detail.ALL);
    long counts =
        all.lines()
            .filter(line -> line.contains(" ack ") || line.contains(" attestation "))
            .count();
    assertTrue(counts > 200, "each ack and attestation has its own line");
    assertTrue(all.lines().count() > RUN.trace().events().size());
    assertTrue(all.contains("instead of"), "a changed ack shows its original number");
  }

  @Test
  void dozensOfBundlesFitAFewHundredLines() {
    SimPlan plan = Runs.plan("\"transfers\": 7", "\"transfers\": 30");
    Simulation.Result run = Runs.traced(plan);
    long lines = TraceText.of(run, TraceText.Detail.FOLDED).lines().count();
    assertTrue(run.bundles() >= 40, () -> "bundles " + run.bundles());
    assertTrue(lines <= 450, () -> "lines " + lines);
  }

  @Test
  void everyFateIsSeen() {
    Set<Trace.Fate> seen =
        Runs.traced(
                Runs.plan(
                    """
                    "delayMillis": 40, "jitterMillis": 30, "lossPermille": 60, \
                    "duplicatePermille": 0, "isReordering": false\
                    """,
                    """
                    "delayMillis": 300, "jitterMillis": 30, "lossPermille": 60, \
                    "duplicatePermille": 90, "isReordering": true\
                    """))
            .trace()
            .events()
            .stream()
            .map(Trace.Event::fate)
            .collect(Collectors.toSet());
    assertEquals(EnumSet.allOf(Trace.Fate.class), seen);
  }

  @Test
  void aMessageArrivesAfterItWasSentUnlessItIsLost() {
    for (Trace.Event event : RUN.trace().events()) {
      boolean isInFlight = event.isMessage() && event.fate() == Trace.Fate.ARRIVES;
      assertEquals(isInFlight, event.until() > event.at(), event::toString);
    }
  }

  @Test
  void absurdNumbersOfByzantineReplicasAreNotWrittenOut() {
    assertEquals("(absurd)", Names.number(Long.MAX_VALUE));
    assertEquals("3-5 8", Names.ranges(List.of(8L, 3L, 4L, 5L)));
    assertFalse(FOLDED.contains(Long.toString(Long.MAX_VALUE)));
  }

  private static void assertHasLine(String pattern) {
    boolean hasLine =
        FOLDED.lines().anyMatch(line -> Pattern.compile(pattern).matcher(line).find());
    assertTrue(hasLine, () -> pattern + " in\n" + FOLDED);
  }
}
