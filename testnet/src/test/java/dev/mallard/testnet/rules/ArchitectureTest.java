package dev.mallard.testnet.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Enforces the dependency rules between packages (docs/adr/0001-modules-and-walls.md). */
@Tag("lint")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ArchitectureTest
    implements AlgorandRules,
        EvmUseCaseRules,
        ExecutorRules,
        FindingRules,
        OneMechanismRules,
        ReaderRules,
        ScenarioRules,
        ThinCommandRules {
  private static final String[] GENERATED = {
    "dev.mallard.contracts..", "dev.mallard.chain.generated..", "dev.mallard.rest.."
  };

  private static final String EVM_INTERNALS = "dev.mallard.chain.evm.internal..";
  private static final String[] EVM = {
    "dev.mallard.operations.evm..", "dev.mallard.chain.evm..", "dev.mallard.contracts.."
  };
  private static final String[] ALGORAND = {
    "dev.mallard.operations.algorand..", "dev.mallard.chain.algorand.."
  };
  private static final int PACKAGE_FILES_MAX = 30;

  private JavaClasses all = new ClassFileImporter().importClasses();

  @BeforeAll
  void importClasses() {
    all =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.mallard");
  }

  @Override
  public JavaClasses all() {
    return all;
  }

  @Test
  void productionClassesAreImported() {
    classes()
        .that()
        .haveFullyQualifiedName("dev.mallard.picsou.internal.c3b.StreamSender")
        .should()
        .bePublic()
        .check(all);
  }

  @Test
  void coreAndStakeArePure() {
    classes()
        .that()
        .resideInAnyPackage(
            "dev.mallard.picsou.internal.c3b..", "dev.mallard.stake", "dev.mallard.stake.internal")
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(
                "dev.mallard.picsou.internal.c3b..",
                "dev.mallard.stake",
                "dev.mallard.stake.internal",
                "java.lang",
                "java.lang.annotation",
                "java.lang.invoke",
                "java.lang.runtime",
                "java.math",
                "java.util",
                "java.util.function",
                "java.util.stream",
                "org.apache.tuweni.bytes",
                "org.jspecify.."))
        .check(all);
  }

  @Test
  void coreAndStakeHaveNoThreadClockOrRandomness() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.mallard.picsou.internal.c3b..", "dev.mallard.stake", "dev.mallard.stake.internal")
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.Random")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.UUID")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.lang.Thread")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .check(all);
  }

  /**
   * Because a replica gets its threads, time and randomness from outside, the simulator can run all
   * of its code deterministically (docs/adr/0008-a-replica-behind-ports.md).
   */
  @Test
  void aReplicaHasNoThreadClockOrRandomnessOfItsOwn() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.mallard.picsou.internal.replica..",
            "dev.mallard.picsou.internal.log",
            "dev.mallard.node.link",
            "dev.mallard.node.follow..")
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.lang.Thread")
        .orShould()
        .dependOnClassesThat()
        .haveFullyQualifiedName("java.util.Random")
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching("java\\.util\\.concurrent\\..*(Executor|Queue|Semaphore).*")
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching("java\\..*(SecureRandom|ThreadLocalRandom|Socket|SocketChannel)")
        .orShould()
        .callMethod(Instant.class, "now")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .check(all);
  }

  @Test
  void vertxIsConfinedToIoPackages() {
    noClasses()
        .that(
            not(
                resideInAnyPackage(
                    "dev.mallard.picsou.internal.net..",
                    "dev.mallard.chain.http..",
                    "dev.mallard.node.api.http",
                    "dev.mallard.picsou",
                    "dev.mallard.picsou.internal.host",
                    "dev.mallard.cli..",
                    "dev.mallard.node",
                    "dev.mallard.testnet.bench..")))
        .and()
        .haveNameNotMatching("dev\\.mallard\\.chain\\.etcd\\.Grpc(Connection|Stream)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.vertx..")
        .check(all);
  }

  @Test
  void importsRunOneWayBetweenTheGroups() {
    List<String> groups =
        List.of("cli", "watcher", "node", "operations", "config", "keys", "picsou");
    for (int i = 1; i < groups.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage("dev.mallard." + groups.get(i) + "..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              groups.subList(0, i).stream()
                  .map(name -> "dev.mallard." + name + "..")
                  .toArray(String[]::new))
          .check(all);
    }
  }

  @Test
  void oneAdapterUsesVertxInternals() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName("dev.mallard.picsou.internal.net.vertx.VertxInternals")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.vertx.core.internal..", "io.vertx.core..impl..")
        .check(all);
  }

  @Test
  void rocksDbStaysInTheStore() {
    noClasses()
        .that(
            not(
                resideInAnyPackage(
                    "dev.mallard.node.store..",
                    "dev.mallard.picsou.internal.journal",
                    "dev.mallard.picsou.internal.kv")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.rocksdb..")
        .check(all);
  }

  /**
   * The message index must not touch the journal's RocksDB column families. Access to a column
   * family requires its constant from {@code JournalColumns}, so it is enough that the index cannot
   * use the journal's package, use RocksDB directly or open the database.
   */
  @Test
  void theMessageIndexCannotReachTheJournal() {
    noClasses()
        .that()
        .resideInAnyPackage("dev.mallard.node.store.index")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.mallard.node.store", "dev.mallard.picsou.internal.journal", "org.rocksdb..")
        .orShould()
        .callMethodWhere(target(nameMatching("open|openReadOnly")))
        .check(all);
  }

  @Test
  void eachPackageOfTheProtocolImportsOnlyEarlierOnes() {
    String order =
        "buffer limit c3b kv bundle deliver sign certify wire journal log net replica host";
    List<String> packages =
        Stream.of(order.split(" "))
            .map(name -> "dev.mallard.picsou.internal." + name + "..")
            .toList();
    for (int i = 1; i < packages.size(); i++) {
      noClasses()
          .that()
          .resideInAnyPackage(packages.subList(0, i).toArray(String[]::new))
          .should()
          .dependOnClassesThat()
          .resideInAPackage(packages.get(i))
          .check(all);
    }
  }

  @Test
  void web3jStaysWithTheChainFamily() {
    noClasses()
        .that(
            not(
                resideInAnyPackage(
                    "dev.mallard.chain.evm..",
                    "dev.mallard.contracts..",
                    "dev.mallard.keys",
                    "dev.mallard.operations.evm..",
                    "dev.mallard.testnet..")))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.web3j..")
        .check(all);
  }

  /** Differences between chain families must stay behind the connector interfaces. */
  @Test
  void theMessagePathImportsNoChainFamily() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.mallard.node.follow..",
            "dev.mallard.node.link..",
            "dev.mallard.keys..",
            "dev.mallard.node.store..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.mallard.chain.*..")
        .check(all);
  }

  /**
   * The node, configuration and API packages must use a built-in chain family just as they use a
   * plug-in: only through the provider interfaces of {@code chain.spi}.
   */
  @Test
  void nodeConfigAndRestImportNoChainFamily() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.mallard.node..", "dev.mallard.config..", "dev.mallard.cli.client..")
        .and()
        .resideOutsideOfPackage("dev.mallard.node.provider..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "dev.mallard.chain.*..",
                    "dev.mallard.contracts..",
                    "dev.mallard.operations.evm..",
                    "dev.mallard.operations.algorand..",
                    "dev.mallard.node.provider..",
                    "dev.mallard.cli.setup..")
                .and(
                    not(
                        resideInAnyPackage(
                            "dev.mallard.chain.spi",
                            "dev.mallard.chain.model",
                            "dev.mallard.chain.http.."))))
        .check(all);
  }

  @Test
  void theCommandsOfAllFamiliesImportNoEvmCode() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "dev.mallard.operations.family..",
            "dev.mallard.operations.flow..",
            "dev.mallard.cli.setup..",
            "dev.mallard.watcher..",
            "dev.mallard.cli.audit",
            "dev.mallard.cli.check",
            "dev.mallard.cli.node",
            "dev.mallard.cli.price",
            "dev.mallard.cli.validator")
        .or()
        .haveNameMatching(
            ".*[.](Token(Add|List|Limit|Slots)|Probe|Deploy|Connect|Key|KeySend|Message)Command([$].*)?")
        .or()
        .haveNameMatching(".*[.](Claim|Release|Deliver|Retry|RoleSet|RoleShow)Command([$].*)?")
        .or()
        .resideInAPackage("dev.mallard.operations.algorand..")
        .or()
        .haveNameMatching(".*[.](PauseOptions|PauseCommand|ResumeCommand)([$].*)?")
        .or()
        .haveNameMatching(".*[.]cli[.].*[.](Transfer|TokenOptIn|Followed|Arrival).*")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(EVM)
        .check(all);
  }

  /**
   * Code that all chain families share must call a family's interfaces. It may not branch on the
   * family's name or on a boolean property of the family (ADR 44).
   */
  @Test
  void sharedCodeNeverAsksWhichFamilyItHas() throws IOException {
    String root = "bridge-node/src/main/java/dev/mallard/";
    String[] shared = {root + "cli", root + "operations/flow", root + "node", root + "watcher"};
    // The compiler inlines the constant with a family's name, so its uses appear only in the
    // sources and not in the class files.
    List<String> naming = Sources.matching("DEFAULT_FAMILY|\"(evm|algorand)\"", shared);
    // These files may name a family: they select the chains of EVM-only commands, recognize a Safe,
    // and register a connector.
    String allowed = "(BridgeOptions|SendingCommand|TransactionOptions|EvmProvider)[.]java";
    assertEquals(List.of(), naming.stream().filter(file -> !file.matches(allowed)).toList());
    String[] traits = {
      root + "operations/family/Family.java", root + "operations/family/model/traits"
    };
    assertEquals(List.of(), Sources.matching("boolean \\w+([(][)]|[,)])", traits));
  }

  @Test
  void algorandIsUsedOnlyThroughItsInterfaces() {
    noClasses()
        .that()
        .resideOutsideOfPackages(ALGORAND)
        .and()
        .resideOutsideOfPackage("dev.mallard.testnet..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(ALGORAND)
        .check(all);
  }

  @Test
  void thePackageDiagramMatchesTheCode() throws IOException {
    String page = Files.readString(SpecMapTest.ROOT.resolve("docs/internals/ARCHITECTURE.md"));
    JavaClasses withoutGeneratedClient = all.that(not(resideInAnyPackage("dev.mallard.rest..")));
    assertEquals(List.of(), PackageDiagram.parse(page).errors(withoutGeneratedClient));
  }

  @Test
  void aWrongDiagramIsRejected() {
    List<String> errors =
        PackageDiagram.parse("%% packages\nstake --> config\nconfig --> stake & chain_none\n```")
            .errors(all);
    assertTrue(errors.contains("no package chain.none"), errors::toString);
    assertTrue(errors.contains("picsou is missing"), errors::toString);
    assertTrue(errors.contains("stake does not depend on config"), errors::toString);
    assertFalse(errors.contains("config does not depend on stake"), errors::toString);
  }

  /** The EVM family's use cases share the connector's contract readers, and no more (ADR 44). */
  @Test
  void onlyTheEvmConnectorUsesItsInternalPackages() {
    noClasses()
        .that()
        .resideOutsideOfPackages("dev.mallard.chain.evm..", "dev.mallard.operations.evm..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(EVM_INTERNALS)
        .check(all);
    noClasses()
        .that()
        .resideInAPackage("dev.mallard.operations.evm..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(EVM_INTERNALS)
                .and(
                    not(
                        resideInAnyPackage(
                            "dev.mallard.chain.evm.internal.contracts",
                            "dev.mallard.chain.evm.internal.transactions"))))
        .check(all);
  }

  /**
   * Public types of {@code chain} and {@code stake}, outside their internal packages, are not
   * counted: moving them to another package would break users' plug-ins.
   */
  @Test
  void noPackageHasMoreThanThirtyFiles() {
    Map<String, Long> crowded =
        all.stream()
            .filter(JavaClass::isTopLevelClass)
            .filter(type -> !type.getSimpleName().equals("package-info"))
            .filter(not(resideInAnyPackage(GENERATED)))
            .filter(type -> !type.getPackageName().endsWith(".jmh_generated"))
            .filter(type -> !isLibraryApi(type))
            .collect(groupingBy(JavaClass::getPackageName, TreeMap::new, counting()));
    crowded.values().removeIf(files -> files <= PACKAGE_FILES_MAX);
    assertEquals(Map.of(), crowded);
  }

  private static boolean isLibraryApi(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && resideInAnyPackage("dev.mallard.chain..", "dev.mallard.stake..").test(type)
        && !resideInAnyPackage("..internal..", "dev.mallard.chain.model").test(type);
  }

  /**
   * Each sub-package counts separately, so a cycle between a package and its sub-package fails too.
   * Generated code is exempt. The internal packages of {@code chain.evm} may also depend on {@code
   * chain.evm} itself: it holds both the entry points that call them and the options that they
   * read, and these released types cannot be moved.
   */
  @Test
  void packagesHaveNoCycles() {
    slices()
        .matching("dev.mallard.(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(resideInAnyPackage(GENERATED), resideInAnyPackage(GENERATED))
        .ignoreDependency(
            resideInAnyPackage(EVM_INTERNALS), resideInAnyPackage("dev.mallard.chain.evm"))
        .check(all);
  }
}
