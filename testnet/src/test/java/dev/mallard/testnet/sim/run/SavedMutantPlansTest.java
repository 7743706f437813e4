package dev.mallard.testnet.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.mutants.Mutants;
import dev.mallard.testnet.sim.mutants.Planted;
import dev.mallard.testnet.sim.plan.PlanException;
import dev.mallard.testnet.sim.plan.PlanFile;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Each mutant is caught by one saved plan, which the unchanged code passes. */
@Tag("compute")
final class SavedMutantPlansTest {
  private static final Path PLANS = Path.of("src/test/resources/sim/mutants");

  @TestFactory
  Stream<DynamicTest> eachMutantIsCaught() {
    return forEachMutant(planted ->
        assertTrue(
            Simulation.run(plan(planted), planted.mutant(), false).violation().isPresent(),
            () -> remedy(planted)));
  }

  @TestFactory
  @Tag("system")
  Stream<DynamicTest> eachPlanPassesWithoutItsMutant() {
    return forEachMutant(planted ->
        assertEquals(
            Optional.empty(), Simulation.run(plan(planted), Mutant.NONE, false).violation()));
  }

  private static Stream<DynamicTest> forEachMutant(ThrowingConsumer<Planted> test) {
    return DynamicTest.stream(Mutants.all().stream(), Planted::name, test);
  }

  private static SimPlan plan(Planted planted) throws IOException, PlanException {
    assertTrue(Files.exists(file(planted)), () -> remedy(planted));
    return PlanFile.read(Files.readString(file(planted)));
  }

  private static Path file(Planted planted) {
    return PLANS.resolve(planted.name() + ".json");
  }

  private static String remedy(Planted planted) {
    return "find a seed with `./mallard sim --mutants`, and save its plan as " + file(planted);
  }
}
