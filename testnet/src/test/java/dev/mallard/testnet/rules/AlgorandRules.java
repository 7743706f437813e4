package dev.mallard.testnet.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The rules that separate Algorand's use cases, readers and builders (ADR 44). They run as part of
 * {@link ArchitectureTest}, so that the classes are imported once.
 */
interface AlgorandRules {

  String INTERNAL = "dev.mallard.chain.algorand.internal.";
  String ADAPTER = "dev.mallard.operations.algorand.client";

  /** Matches the values that algod returns, and its failures. They can send no request. */
  String ALGOD_VALUES =
      INTERNAL
          + "algod.(Account|Asset|Holding|Block|ExecutedTransaction|NodeStatus|AlgodException)([$].*)?";

  /** Returns the production classes of all modules. */
  JavaClasses all();

  @Test
  default void algorandUseCasesImportOnlyReadersAndBuilders() {
    assertEquals(
        List.of(),
        uses(
            user -> isOperation(user) && !isIn(user, ADAPTER),
            used ->
                isIn(used, INTERNAL + ".")
                    && !isIn(used, INTERNAL + "contracts..", INTERNAL + "transactions..")
                    && !used.getName().matches(ALGOD_VALUES)));
  }

  /** A second decoder would sooner or later disagree with the first. */
  @Test
  default void noAlgorandOperationDecodesBoxesOrCalls() {
    assertEquals(
        List.of(),
        uses(
            AlgorandRules::isOperation,
            used ->
                isIn(used, INTERNAL + "abi")
                    || used.getName().matches(INTERNAL + "algod.Box(Names)?")));
  }

  @Test
  default void algorandReadersAndBuildersNeitherPlanNorSend() {
    assertEquals(
        List.of(),
        uses(
            user -> isIn(user, INTERNAL + "contracts..", INTERNAL + "transactions.."),
            used ->
                isIn(
                    used,
                    INTERNAL + "plan",
                    INTERNAL + "send",
                    INTERNAL + "read",
                    INTERNAL + "registry")));
  }

  /**
   * Lists the forbidden uses. A type that is only passed on from one call to another counts too.
   */
  private List<String> uses(Predicate<JavaClass> isUser, Predicate<JavaClass> isForbidden) {
    return all().stream()
        .filter(isUser)
        .flatMap(user ->
            Stream.concat(
                    user.getDirectDependenciesFromSelf().stream().map(Dependency::getTargetClass),
                    user.getCodeUnitAccessesFromSelf().stream()
                        .map(use -> use.getTarget().getRawReturnType()))
                .filter(isForbidden)
                .map(used -> user.getSimpleName() + " uses " + used.getSimpleName()))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isOperation(JavaClass type) {
    return isIn(type, "dev.mallard.operations.algorand..");
  }

  private static boolean isIn(JavaClass type, String... packages) {
    return resideInAnyPackage(packages).test(type);
  }
}
