package dev.mallard.testnet.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.mutants.Mutants;
import dev.mallard.testnet.sim.plan.PlanGenerator;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.Mutant;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the simulator on a fixed range of seeds, with and without mutants. {@code ./mallard sim}
 * does the same for any range.
 */
@Tag("compute")
class SeedRunsTest {
  private static final int SEEDS = 400;
  private static final int JOBS = 2;

  /**
   * The most seeds to try per mutant. It is high because few runs expose some mutants, such as the
   * one that resends a bundle when {@code r} stake, instead of {@code r + 1}, reports it lost.
   */
  private static final int MUTANT_SEEDS_MAX = 8_000;

  private final RunLog log = new RunLog(new PrintWriter(Writer.nullWriter()));

  private static SimPlan plan(long seed) {
    return PlanGenerator.draw(seed);
  }

  @Test
  @Tag("system")
  @Tag("G-1")
  @Tag("G-2")
  @Tag("G-3")
  @Tag("G-4")
  @Tag("G-5")
  @Tag("G-6")
  @Tag("G-7")
  void noSeedBreaksAGuaranteeAndEveryClauseIsExercised() throws InterruptedException {
    SeedRuns.Report report = new SeedRuns(SeedRunsTest::plan, log).run(1, SEEDS, JOBS);
    assertEquals(List.of(), report.failures());
    for (Clause clause : Clause.values()) {
      assertTrue(report.coverage().of(clause) > 0, clause.tag() + " was never exercised");
    }
    JsonNode json = JsonMapper.shared().readTree(RunJson.of(report));
    assertEquals(SEEDS, json.get("seeds").asInt());
    assertEquals(0, json.get("failures").size());
    assertTrue(json.get("clauses").get("QUACK-1").asLong() > 0);
  }

  @Test
  void runsOfTheSameSeedAreIdentical() {
    for (long seed : new long[] {3, 26, 1_026}) {
      Simulation.Result one = Simulation.run(seed);
      Simulation.Result other = Simulation.run(plan(seed), Mutant.NONE, true);
      assertEquals(one.digest(), other.digest());
      assertEquals(one.events(), other.events());
      assertEquals(one.endMillis(), other.endMillis());
    }
  }

  @Test
  @Tag("long")
  void everyMutantIsFound() throws InterruptedException {
    List<MutantRuns.SearchResult> caught =
        new MutantRuns(SeedRunsTest::plan, log).run(Mutants.all(), MUTANT_SEEDS_MAX, JOBS);
    caught.forEach(row -> assertTrue(row.violation().isPresent(), row.describe()));
    assertTrue(caught.size() >= 25, "mutants: " + caught.size());
    assertTrue(MutantRuns.median(caught) <= 200, "median " + MutantRuns.median(caught));
    JsonNode json = JsonMapper.shared().readTree(RunJson.of(caught));
    assertEquals(json.get("mutants").asInt(), json.get("caught").asInt());
  }
}
