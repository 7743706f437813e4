package dev.mallard.testnet.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.RemoteCall;
import org.web3j.tx.Contract;

/**
 * The rules that keep the EVM use cases apart from the RPC client (ADR 44). They run as part of
 * {@link ArchitectureTest}, so that the classes are imported once.
 */
interface EvmUseCaseRules {

  /** The packages of the family's adapter, for commands and for the node. */
  List<String> ADAPTER_PACKAGES =
      List.of("dev.mallard.operations.evm.client", "dev.mallard.operations.evm.connector");

  /** The rest of the adapter: the classes that open an endpoint, or probe how a chain behaves. */
  Set<String> ADAPTER_CLASSES =
      Set.of(
          "ArrivalSimulation",
          "ChainProbe",
          "EvmFamily",
          "GasHistory",
          "LimitStorage",
          "QbftContractSource",
          "QbftHeaderSource",
          "RpcChecks",
          "Sources",
          "TokenScan");

  /** The connector's published values and pure functions. None of them holds a connection. */
  Set<String> VALUES =
      Set.of(
          "ChainProfile",
          "Contention",
          "ContractErrors",
          "ContractsFeature",
          "ContractsVersion",
          "DeliveryBudget",
          "EvmReceipt",
          "EvmTransaction",
          "EvmVersion",
          "InboxCalls",
          "KeyProof",
          "ProbeReport",
          "ProfileKey",
          "StateGas",
          "TransactionTemplate",
          "WorstCaseGas");

  /** The published readers of blocks and logs. Only the adapter can open one. */
  Set<String> BLOCK_READERS = Set.of("EvmReader", "LogSearch");

  /** Returns the production classes of all modules. */
  JavaClasses all();

  @Test
  default void evmUseCasesKnowOnlyReadersBuildersAndValues() {
    List<String> bypasses =
        useCases()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(use -> belongsToAdapter(use.getTargetClass().getBaseComponentType()))
            .map(Dependency::getDescription)
            .toList();
    assertEquals(List.of(), bypasses);
  }

  /**
   * An {@code EncodedCall} keeps call data together with its contract's address. A use case that
   * held a generated wrapper, or encoded a call itself, could send that call to the wrong contract.
   */
  @Test
  default void evmUseCasesBuildEveryCallAsAnEncodedCall() {
    List<String> bypasses =
        useCases()
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(use -> handlesWrapper(use.getTarget()))
            .map(use -> use.getDescription())
            .toList();
    assertEquals(List.of(), bypasses);
  }

  private Stream<JavaClass> useCases() {
    return all().stream()
        .filter(resideInAPackage("dev.mallard.operations.evm.."))
        .filter(type -> !ADAPTER_PACKAGES.contains(type.getPackageName()))
        .filter(type -> !ADAPTER_CLASSES.contains(topLevelName(type)));
  }

  private static boolean belongsToAdapter(JavaClass type) {
    if (type.getPackageName().equals("dev.mallard.chain.evm")) {
      return !VALUES.contains(topLevelName(type)) && !BLOCK_READERS.contains(topLevelName(type));
    }
    // ArchitectureTest limits the use of the connector's internal packages.
    return type.isAssignableTo(Web3j.class);
  }

  private static boolean handlesWrapper(CodeUnitAccessTarget target) {
    return target.getRawReturnType().isAssignableTo(Contract.class)
        || target.getOwner().isAssignableTo(RemoteCall.class);
  }

  private static String topLevelName(JavaClass type) {
    return type.getName().replaceAll(".*[.]|[$].*", "");
  }
}
