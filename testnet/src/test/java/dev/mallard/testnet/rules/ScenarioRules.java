package dev.mallard.testnet.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for demos, attacks and benchmarks. They run as part of {@link ArchitectureTest}. */
interface ScenarioRules {
  /** Returns the production classes of all modules. */
  JavaClasses all();

  /**
   * Only a {@code TemporaryFolder} is deleted on Ctrl-C, so any other temporary folder would be
   * left behind. {@code PackageBench.unpack} is allowed because it creates its folder inside a
   * {@code TemporaryFolder}.
   */
  @Test
  default void oneClassCreatesTheTemporaryFoldersOfScenarios() {
    List<String> creators =
        all().stream()
            .filter(resideInAnyPackage("dev.mallard.testnet.."))
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(use -> use.getName().equals("createTempDirectory"))
            .map(use -> use.getOriginOwner().getSimpleName() + "." + use.getOrigin().getName())
            .sorted()
            .toList();
    assertEquals(List.of("PackageBench.unpack", "TemporaryFolder.<init>"), creators);
  }
}
