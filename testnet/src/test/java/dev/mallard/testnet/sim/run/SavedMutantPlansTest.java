package dev.mallard.testnet.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.Mutant;
import dev.mallard.testnet.sim.PlanFile;
import dev.mallard.testnet.sim.SimPlan;
import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.mutants.Mutants;
import dev.mallard.testnet.sim.mutants.Planted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Each mutant is caught by one saved plan, which the unchanged code passes. */
final class SavedMutantPlansTest {
  private static final Path PLANS = Path.of("src/test/resources/sim/mutants");

  @TestFactory
  Stream<DynamicTest> eachMutantIsCaught() {
    return DynamicTest.stream(Mutants.all().stream(), Planted::name, SavedMutantPlansTest::replay);
  }

  private static void replay(Planted planted) throws Exception {
    Path file = PLANS.resolve(planted.name() + ".json");
    String remedy = "find a seed with `./mallard sim --mutants`, and save its plan as " + file;
    assertTrue(Files.exists(file), remedy);
    SimPlan plan = PlanFile.read(Files.readString(file));

    assertTrue(Simulation.run(plan, planted.mutant(), false).violation().isPresent(), remedy);
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }
}
