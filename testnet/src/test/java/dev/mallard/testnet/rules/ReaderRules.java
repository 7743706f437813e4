package dev.mallard.testnet.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * The rule that each EVM contract has one reader (ADR 44). It runs as part of {@link
 * ArchitectureTest}, so that the classes are imported once.
 */
interface ReaderRules {

  /** Returns the production classes of all modules. */
  JavaClasses all();

  /** A second decoder would sooner or later disagree with the first. */
  @Test
  default void onlyTheReadersCallViewsAndDecodeEvents() {
    List<String> bypasses =
        all().stream()
            .filter(
                not(
                    resideInAnyPackage(
                        "dev.mallard.chain.evm.internal.contracts",
                        "dev.mallard.contracts..",
                        "dev.mallard.testnet..")))
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(use -> readsThroughWrapper(use.getTarget()))
            .map(use -> use.getOrigin().getFullName())
            .distinct()
            .toList();
    assertEquals(List.of(), bypasses);
  }

  private static boolean readsThroughWrapper(CodeUnitAccessTarget target) {
    if (!resideInAnyPackage("dev.mallard.contracts").test(target.getOwner())) {
      return false;
    }
    // A wrapper's function is a view unless it returns a transaction's receipt.
    boolean isView =
        target.getRawReturnType().isEquivalentTo(RemoteFunctionCall.class)
            && target.resolveMember().stream()
                .noneMatch(method ->
                    method.getReturnType().getName().contains(TransactionReceipt.class.getName()));
    return isView || target.getName().matches("get\\w+(Events|EventFromLog)|\\w+EventFlowable");
  }
}
