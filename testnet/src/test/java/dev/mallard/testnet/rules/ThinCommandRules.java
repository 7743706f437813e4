package dev.mallard.testnet.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

/**
 * The rules that keep a command to parsing its options, calling a use case and rendering its report
 * (ADR 44). They run as part of {@link ArchitectureTest}, so that the classes are imported once.
 */
interface ThinCommandRules {
  /** Returns the production classes of all modules. */
  JavaClasses all();

  @Test
  default void onlyTheRendererPrintsJson() {
    // LogEncoder escapes log records. The last two convert a record to a tree, and print nothing.
    Set<String> allowed = Set.of("JsonOption", "LogEncoder", "GatewayOutcome", "TransferTrace");
    String writing = ".*[.](Json[.]write\\w*|AsciiJson[.]of|\\w*(Mapper|ObjectWriter)[.]write\\w*)";
    assertEquals(List.of(), callers(type -> !allowed.contains(type.getSimpleName()), writing));
  }

  @Test
  default void commandsCallNoPortOrContract() {
    String reading =
        String.join(
            "|",
            "dev[.]mallard[.]contracts[.].*",
            ".*[.]operations[.]family[.](\\w+Port|History|Snapshot)[.].*",
            ".*[.](Evm)?Deployment[.](outbox|inbox|registry|tokenBridge|roles|routes|gasPools|history"
                + "|pin\\w*|scan|check|time|stalledFor|isContract|administrator|governance|pause|recovery)",
            ".*[.]operations[.].*[.](\\w+Contract|CouncilClient)[.].*");
    assertEquals(List.of(), callers(type -> type.isAnnotatedWith(Command.class), reading));
  }

  @Test
  default void useCasesKnowNoCommandLine() {
    noClasses()
        .that()
        .resideInAnyPackage("dev.mallard.operations..", "dev.mallard.text")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("picocli..")
        .check(all());
  }

  /** Names the top-level classes of {@code cli} whose code uses a member with a matching name. */
  private List<String> callers(Predicate<JavaClass> isMeant, String member) {
    return all().stream()
        .filter(resideInAnyPackage("dev.mallard.cli.."))
        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
        .filter(use -> (use.getTargetOwner().getName() + "." + use.getName()).matches(member))
        .map(JavaAccess::getOriginOwner)
        .map(ThinCommandRules::topLevel)
        .filter(isMeant)
        .map(JavaClass::getSimpleName)
        .distinct()
        .sorted()
        .toList();
  }

  private static JavaClass topLevel(JavaClass type) {
    return type.getEnclosingClass().map(ThinCommandRules::topLevel).orElse(type);
  }
}
