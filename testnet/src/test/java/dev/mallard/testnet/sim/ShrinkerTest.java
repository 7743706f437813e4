package dev.mallard.testnet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.plan.PlanException;
import dev.mallard.testnet.sim.plan.PlanFile;
import dev.mallard.testnet.sim.plan.PlanGenerator;
import dev.mallard.testnet.sim.plan.PlanRules;
import dev.mallard.testnet.sim.plan.Reduction;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
@Tag("compute")
class ShrinkerTest {
  private static final int RUNS_MAX = 600;

  /**
   * A mutant in which a source replica assumes that no destination replica fails or is Byzantine.
   */
  private static final Mutant TRUSTING =
      new Mutant() {
        @Override
        public ReplicaValues values(SimReplica replica, ReplicaValues original) {
          StakeTable remote = original.topology().remoteTable();
          StakeTable trusted =
              new StakeTable(
                  remote.rsm(),
                  remote.epoch(),
                  remote.validators(),
                  new FaultModel(Stake.ZERO, Stake.ZERO));
          return Altered.of(
              original,
              "topology",
              new Topology(
                  original.topology().locals(),
                  new EpochTables(trusted),
                  original.topology().key()));
        }
      };

  @Test
  void aBugThatNeedsNoFaultShrinksToATrivialPlan() {
    SimPlan plan = busyPlan();
    Shrinker.Shrunk shrunk =
        Shrinker.of(EarlyJournal.MUTANT, RUNS_MAX, line -> {}).shrink(plan).orElseThrow();
    assertEquals("CERT-1", shrunk.violation().clause());
    assertTrue(shrunk.isMinimal());
    assertEquals(List.of(), shrunk.plan().faults());
    assertTrue(shrunk.plan().nodes() <= 3, shrunk.plan().describe());
    assertEquals(0, shrunk.plan().traffic().transfers());
  }

  @Test
  void aBugThatNeedsAByzantineReplicaKeepsOne() {
    SimPlan plan = busyByzantinePlan();
    String clause = Simulation.run(plan, TRUSTING, false).violation().orElseThrow().clause();
    Shrinker.Shrunk shrunk = Shrinker.of(TRUSTING, RUNS_MAX, line -> {}).shrink(plan).orElseThrow();
    assertEquals(clause, shrunk.violation().clause());
    assertEquals("QUACK-1", clause);
    assertEquals(1, shrunk.plan().byzantine().size());
    assertTrue(shrunk.plan().nodes() < plan.nodes());
    assertTrue(shrunk.plan().faults().size() < plan.faults().size() || plan.faults().isEmpty());
    assertTrue(shrunk.runs() <= RUNS_MAX);
  }

  @Test
  void aSavedPlanFailsAgainAndOnlyWithTheMutant() throws PlanException {
    Shrinker.Shrunk shrunk =
        Shrinker.of(EarlyJournal.MUTANT, RUNS_MAX, line -> {}).shrink(busyPlan()).orElseThrow();
    SimPlan saved = PlanFile.read(PlanFile.write(shrunk.plan()));
    assertEquals(
        Optional.of(shrunk.violation().getMessage()),
        Simulation.run(saved, EarlyJournal.MUTANT, false).violation().map(Violation::getMessage));
    assertEquals(Optional.empty(), Simulation.run(saved, Mutant.NONE, false).violation());
  }

  @Test
  void aPassingPlanIsNotShrunk() {
    assertTrue(
        Shrinker.of(Mutant.NONE, RUNS_MAX, line -> {}).shrink(PlanGenerator.draw(1)).isEmpty());
  }

  @Test
  void aReductionThatViolatesAnotherClauseIsRejected() {
    SimPlan plan = busyPlan();
    Shrinker shrinker =
        new Shrinker(
            tried ->
                Optional.of(new Violation(tried.nodes() < plan.nodes() ? "G-2" : "G-1", "planted")),
            RUNS_MAX,
            line -> {});
    Shrinker.Shrunk shrunk = shrinker.shrink(plan).orElseThrow();
    assertEquals("G-1", shrunk.violation().clause());
    assertEquals(plan.nodes(), shrunk.plan().nodes());
    assertEquals(List.of(), shrunk.plan().faults());
  }

  @Test
  void runsAreBoundedAndProgressIsReported() {
    List<String> reported = new ArrayList<>();
    Shrinker shrinker =
        new Shrinker(plan -> Optional.of(new Violation("G-1", "planted")), 5, reported::add);
    Shrinker.Shrunk shrunk = shrinker.shrink(busyPlan()).orElseThrow();
    assertEquals(5, shrunk.runs());
    assertFalse(shrunk.isMinimal());
    assertTrue(reported.getFirst().startsWith("run 1: [G-1] with "), reported.getFirst());
    assertTrue(reported.size() > 1);
  }

  @Test
  void everyValidProposalRoundTripsThroughAPlanFile() throws PlanException {
    for (long seed = 0; seed < 60; seed++) {
      SimPlan plan = PlanGenerator.draw(seed);
      for (Reduction reduction : Reduction.values()) {
        for (SimPlan proposal : reduction.candidates(plan)) {
          if (PlanRules.validationError(proposal).isEmpty()) {
            assertEquals(proposal, PlanFile.read(PlanFile.write(proposal)), reduction.name());
          }
        }
      }
    }
  }

  private static SimPlan busyPlan() {
    return LongStream.range(0, 3_000)
        .mapToObj(PlanGenerator::draw)
        .filter(plan -> plan.faults().size() > 5 && plan.nodes() > 6)
        .filter(plan -> violates("CERT-1", plan, EarlyJournal.MUTANT))
        .findFirst()
        .orElseThrow();
  }

  private static SimPlan busyByzantinePlan() {
    return LongStream.range(0, 3_000)
        .mapToObj(PlanGenerator::draw)
        .filter(plan -> !plan.byzantine().isEmpty() && plan.nodes() < 12)
        .filter(plan -> violates("QUACK-1", plan, TRUSTING))
        .findFirst()
        .orElseThrow();
  }

  private static boolean violates(String clause, SimPlan plan, Mutant mutant) {
    return Simulation.run(plan, mutant, false)
        .violation()
        .filter(found -> found.clause().equals(clause))
        .isPresent();
  }
}
