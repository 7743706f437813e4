package dev.mallard.testnet.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The rule that one type says what is wrong, how severe it is and what to do (ADR 44). It runs as
 * part of {@link ArchitectureTest}, so that the classes are imported once.
 */
interface FindingRules {

  /** Returns the production classes of all modules. */
  JavaClasses all();

  @Test
  default void onlyAFindingAndReleasedJsonHaveARemedy() {
    String[] bridgeNode =
        Stream.of("cli", "watcher", "node", "operations", "config", "keys", "text")
            .map(group -> "dev.mallard." + group + "..")
            .toArray(String[]::new);
    List<String> records =
        all().stream()
            .filter(resideInAnyPackage(bridgeNode))
            .filter(type -> type.isRecord() && hasRemedy(type))
            .map(type -> type.getName().substring(type.getPackageName().length() + 1))
            .sorted()
            .toList();
    // Each record besides Finding is the shape of a documented or stored JSON object.
    assertEquals(
        List.of(
            "Alert$Json",
            "Finding",
            "LedgerJson$Problem",
            "MintingRights",
            "NodeDoctor$Warning",
            "NodeStatus$Health$Json",
            "OverdueJson",
            "Parameters$ParameterError",
            "Problem",
            "WarningJson",
            "Webhook$Body"),
        records);
  }

  private static boolean hasRemedy(JavaClass type) {
    return type.getFields().stream()
        .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
        .anyMatch(field -> field.getName().matches("(?i).*remedy"));
  }
}
