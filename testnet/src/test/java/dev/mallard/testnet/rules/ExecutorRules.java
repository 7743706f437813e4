package dev.mallard.testnet.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.mallard.operations.flow.send.Executor;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The rules that a plan is plain data, and that only the executor sends its transactions (ADR 44).
 * They run as part of {@link ArchitectureTest}, so that the classes are imported once.
 */
interface ExecutorRules {
  /** Returns the production classes of all modules. */
  JavaClasses all();

  /**
   * The only ThreadLocal or ScopedValue allowed is that of {@code ChainNames}, which holds the
   * chains' display names and affects no decision.
   */
  @Test
  default void noThreadStateSteersAnOperation() {
    assertEquals(
        List.of("ChainNames.<clinit>"),
        callers(uses("ScopedValue[.]newInstance|(Inheritable)?ThreadLocal[.].*")));
  }

  /**
   * The executor must return an export or a skipped step as a result. If it threw an exception for
   * them, a handler of failures could swallow it or retry the step.
   */
  @Test
  default void theOnlyExceptionOfTheExecutorIsAFailure() {
    List<String> exceptions =
        all().stream()
            .filter(type ->
                type.getName()
                    .matches(".*[.](flow[.]send[.].*|family[.]model[.](Plan|Step|Work)[$].*)"))
            .filter(type -> type.isAssignableTo(Throwable.class))
            .map(type -> type.getSimpleName())
            .toList();
    assertEquals(List.of("Dropped"), exceptions);
  }

  /** A transaction that bypasses the executor has no record, so a repeat could pay it again. */
  @Test
  default void commandsSendOnlyThroughTheExecutor() {
    String sending =
        String.join(
            "|",
            "TransactionClient[.](send|transact|complete)",
            "ChainClient[.]send",
            "(Ethereum|Web3j)[.]ethSend\\w+",
            "Algod[.]send(AndWait)?",
            "(BridgeCaller|GroupPlanner)[.]execute",
            "Deployer[.](deploy|connect)",
            "(TransactionPort|EvmTransactions|AlgorandTransactions)[.]send");
    // ChainClient.send serves the load generators of test networks.
    String allowed =
        ".*[.](Tracker[.]broadcast|Executor[.]sendUnrecorded|(EvmTransactions|AlgorandTransactions|ChainClient)[.]send)[(].*";
    List<String> bypasses =
        all().stream()
            .filter(not(resideInAnyPackage("dev.mallard.chain..", "dev.mallard.testnet..")))
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .filter(use ->
                (use.getTargetOwner().getSimpleName() + "." + use.getName()).matches(sending))
            .map(use -> use.getOrigin().getFullName())
            .filter(origin -> !origin.matches(allowed))
            .toList();
    assertEquals(List.of(), bypasses);
  }

  @Test
  default void onlyTheExecutorBuildsSignsAndExports() {
    assertEquals(
        List.of(
            "Executor.addToFile",
            "Executor.sendRecorded",
            "Executor.sendUnrecorded",
            "Executor.sign",
            "Exports.add",
            "Exports.write"),
        callers(
            uses("\\w*Dispatch[.]build|(TransactionPort|EvmTransactions|AlgorandTransactions)[.]sign|(ExportPort|SafeExport|GoalExport)[.](prepare|encode)")
                .filter(use -> !use.getOriginOwner().equals(use.getTargetOwner()))));
  }

  /**
   * A function in a plan's step could send a transaction only through an executor, or through the
   * methods for test networks. This rule checks that planners use neither, and that no lambda
   * executes a plan.
   */
  @Test
  default void noStepHoldsCodeThatSends() {
    assertEquals(
        List.of(),
        callers(
            uses("Executor[.].*")
                .filter(use -> use.getTargetOwner().isEquivalentTo(Executor.class))
                .filter(use ->
                    use.getOriginOwner().getName().matches("dev.mallard.operations.(?!flow.send).*")
                        || (use.isDeclaredInLambda() && use.getName().startsWith("execute")))));
    // These methods serve test networks, and refuse all other accounts.
    assertEquals(
        List.of(
            "AppDeployment.run",
            "ChainClient.deploy",
            "ChainClient.transact",
            "ChainClient.transfer",
            "GatewayContract.install",
            "Unrecorded.run",
            "Unrecorded.send",
            "Wallet.send"),
        callers(
            uses("Unrecorded[.].*|ChainClient[.](transact|deploy|transfer)|Wallet[.]send|AppDeployment[.]run|GatewayContract[.]install")
                // This filter excludes the unrelated nested class RefusedPayout.Unrecorded, whose
                // name also matches.
                .filter(use -> use.getTargetOwner().isTopLevelClass())));
  }

  /**
   * An account that is opened without {@code EarlierRuns} does not know what interrupted runs have
   * already paid, and could pay again. The callers listed here may do so because they only read, or
   * serve test networks.
   */
  @Test
  default void onlyReadersOpenAnAccountWithoutItsEarlierRuns() {
    Stream<JavaAccess<?>> opening =
        uses("EarlierRuns[.]NONE|(Chains|\\w+Deployment)[.]<init>|(Wallet|AlgorandWallet|\\w*Family)[.]open")
            .filter(use ->
                use.getName().equals("NONE")
                    || !use.getTarget().getFullName().contains("EarlierRuns"))
            .filter(
                use -> !use.getTargetOwner().getName().matches(".*[.](App|Contract)Deployment"));
    assertEquals(
        List.of(
            "AlgorandDeployment.<init>",
            "ChainGuide.open",
            "ChainKey.asAdministrator",
            "ChainKey.guardsTokenBridge",
            "ChainKey.requireReady",
            "Chains.<init>",
            "CommandChains.of",
            "EarlierRuns.<clinit>",
            "EvmDeployment.<init>",
            "EvmDeployment.pin",
            "EvmDeployment.pinFinalized",
            "EvmPlanner.of",
            "Family.open",
            "LinkedRoute.listingOnly",
            "Wallet.open",
            "WatchService.<init>",
            "WatchedChain.of"),
        callers(opening));
  }

  /** Returns the product's uses of the members whose class and name match. */
  private Stream<JavaAccess<?>> uses(String members) {
    return all().stream()
        .filter(
            resideInAnyPackage(
                "dev.mallard.operations..",
                "dev.mallard.cli..",
                "dev.mallard.watcher..",
                "dev.mallard.node.."))
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(
            use -> (use.getTargetOwner().getSimpleName() + "." + use.getName()).matches(members));
  }

  private static List<String> callers(Stream<JavaAccess<?>> uses) {
    return uses.map(use -> use.getOriginOwner().getSimpleName() + "." + use.getOrigin().getName())
        .distinct()
        .sorted()
        .toList();
  }
}
