package dev.mallard.testnet.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.mutants.Mutants;
import dev.mallard.testnet.sim.plan.PlanFile;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.Mutant;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a stateful mutant gives the same result whether or not it has run before. */
@Tag("compute")
final class MutantReuseTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "broadcast-passed-on",
        "other-epoch-taken",
        "serves-unlimited",
        "serves-everything"
      })
  void aSecondRunOfAPlanHasTheSameResult(String name) throws Exception {
    SimPlan plan =
        PlanFile.read(Files.readString(Path.of("src/test/resources/sim/mutants", name + ".json")));
    Mutant mutant =
        Mutants.all().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow()
            .mutant();
    Simulation.Result first = Simulation.run(plan, mutant, false);
    Simulation.Result second = Simulation.run(plan, mutant, false);
    assertTrue(first.violation().isPresent());
    assertEquals(first.violation().toString(), second.violation().toString());
    assertEquals(first.events(), second.events());
  }
}
