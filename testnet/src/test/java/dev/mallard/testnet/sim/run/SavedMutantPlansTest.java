package dev.mallard.testnet.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.mutants.Mutants;
import dev.mallard.testnet.sim.mutants.NamedMutant;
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

/**
 * Checks that the {@link SimPlan} saved for each mutant detects that mutant, and that the unmutated
 * code passes the same plan.
 */
@Tag("compute")
@Tag("system")
final class SavedMutantPlansTest {
  private static final Path PLANS = Path.of("src/test/resources/sim/mutants");

  @TestFactory
  Stream<DynamicTest> eachMutantIsCaught() {
    return forEachMutant(named ->
        assertTrue(
            Simulation.run(plan(named), named.mutant(), false).violation().isPresent(),
            () -> remedy(named)));
  }

  @TestFactory
  Stream<DynamicTest> eachPlanPassesWithoutItsMutant() {
    return forEachMutant(named ->
        assertEquals(
            Optional.empty(), Simulation.run(plan(named), Mutant.NONE, false).violation()));
  }

  private static Stream<DynamicTest> forEachMutant(ThrowingConsumer<NamedMutant> test) {
    return DynamicTest.stream(Mutants.all().stream(), NamedMutant::name, test);
  }

  private static SimPlan plan(NamedMutant named) throws IOException, PlanException {
    assertTrue(Files.exists(file(named)), () -> remedy(named));
    return PlanFile.read(Files.readString(file(named)));
  }

  private static Path file(NamedMutant named) {
    return PLANS.resolve(named.name() + ".json");
  }

  private static String remedy(NamedMutant named) {
    return "find a seed with `./mallard sim --mutants`, and save its plan as " + file(named);
  }
}
