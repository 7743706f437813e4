package dev.mallard.testnet.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * The rule that each EVM contract has one reader (ADR 44). It runs as part of {@link
 * ArchitectureTest}, so that the classes are imported once.
 */
interface ReaderRules {

  /** The classes of {@code operations.evm} that read through the wrappers. None may be added. */
  Set<String> EXEMPT =
      Set.of(
          "AcceptedHistory",
          "AdminChange",
          "AuthorizedOperator",
          "ChainConnection",
          "Claim",
          "ConstructorArguments",
          "ContractDeployment",
          "CouncilClient",
          "EntryProof",
          "EvmDelivery",
          "EvmDeliveryLog",
          "EvmHistory",
          "EvmOutboxPlanner",
          "EvmPauseSwitch",
          "EvmSnapshot",
          "EvmTokenPlanner",
          "FactsReader",
          "FalseCertificates",
          "FeeAccount",
          "FirstEpoch",
          "ForgedPayouts",
          "GatewayContract",
          "GatewayMessages",
          "KeptEntries",
          "Migration",
          "MigratorContract",
          "PayoutDeliveries",
          "PoolEnd",
          "ProvokedRefunds",
          "RecentDeliveries",
          "Registration",
          "Rewind",
          "RouteEnd",
          "RouteGuard",
          "RouteRefunds",
          "StepPlanner",
          "TokenSender",
          "WritableChain");

  /** The methods that call a wrapper's view for an exempt class, and so count as such views. */
  String ON_BEHALF =
      ".*[.](ContractState[.]\\w+|ContractViews[.]destinations|SentSearch[.]keptUntil)[(].*";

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
            .filter(type ->
                !resideInAnyPackage("dev.mallard.operations.evm..").test(type)
                    || !EXEMPT.contains(type.getName().replaceAll(".*[.]|[$].*", "")))
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(use -> readsThroughWrapper(use.getTarget()))
            .map(use -> use.getOrigin().getFullName())
            .filter(origin -> !origin.matches(ON_BEHALF))
            .distinct()
            .toList();
    assertEquals(List.of(), bypasses);
  }

  private static boolean readsThroughWrapper(CodeUnitAccessTarget target) {
    if (!resideInAnyPackage("dev.mallard.contracts").test(target.getOwner())) {
      return target.getFullName().matches(ON_BEHALF);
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
