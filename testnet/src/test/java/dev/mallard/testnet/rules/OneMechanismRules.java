package dev.mallard.testnet.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.mallard.chain.http.internal.VertxSetup;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.host.PeerVertx;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/**
 * The rules that leave one mechanism for a concern, such as reading logs or sending transactions.
 * They run as part of {@link ArchitectureTest}, so that the classes are imported once.
 */
interface OneMechanismRules {

  /** Returns the production classes of all modules. */
  JavaClasses all();

  /** Periodic work of a node belongs on a {@code MonitorScheduler} (ADR 44). */
  @Test
  default void onlyKnownClassesOfTheNodeStartThreads() {
    String starting =
        "java[.]lang[.]Thread[.](<init>|of(Platform|Virtual)|startVirtualThread)[(].*"
            + "|java[.]util[.](Timer|concurrent[.](Executors|\\w*ThreadPoolExecutor))[.].*"
            + "|.*[.](ThreadWorkers|DrainingThread)[.]<init>.*";
    List<String> starters =
        all().stream()
            .filter(resideInAnyPackage("dev.mallard.node.."))
            .filter(not(resideInAnyPackage("dev.mallard.node.api..")))
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(use -> use.getTarget().getFullName().matches(starting))
            .map(use -> use.getOriginOwner().getSimpleName())
            .distinct()
            .sorted()
            .toList();
    assertEquals(
        List.of(
            "FollowerThread",
            "MonitorScheduler",
            "NodeUpkeep",
            "PooledCallThreads",
            "ReloadSocket",
            "RocksMessageIndex",
            "RunningNode"),
        starters);
  }

  @Test
  default void thereIsOneHttpTransport() {
    noClasses()
        .that(not(resideInAnyPackage("dev.mallard.rest..")))
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java[.]net[.](http[.].*|HttpURLConnection)|okhttp3[.].*"
                + "|org[.]web3j[.]protocol[.](http|websocket)[.][^.]*|io[.]vertx[.]ext[.]web[.]client[.].*")
        .orShould()
        .callMethod(URL.class, "openStream")
        .check(all());
    // The web UI opens only its own resources.
    noClasses()
        .that()
        .doNotHaveSimpleName("WebUi")
        .should()
        .callMethod(URL.class, "openConnection")
        .check(all());
    noClasses()
        .that()
        .haveNameNotMatching(".*[.]chain[.](http[.]Connection|etcd[.]GrpcConnection)")
        .should()
        .callMethodWhere(
            target(nameMatching("createHttpClient|httpClientBuilder|createWebSocketClient")))
        .check(all());
  }

  /** A second reader would lack the first one's handling of ranges, repeats and clients' quirks. */
  @Test
  default void oneReaderRequestsEvmBlocksLogsAndReceipts() throws IOException {
    String methods =
        "(?i)eth_?(getLogs|getFilter\\w+|new\\w*Filter|getBlock(By[HN]\\w+|Receipts)|blockNumber|getTransaction(Receipt|By\\w+))";
    noClasses()
        .that()
        .resideOutsideOfPackage("dev.mallard.testnet..")
        .should()
        .accessTargetWhere(JavaAccess.Predicates.target(nameMatching(methods)))
        .check(all());
    assertEquals(
        List.of("LogFilter.java", "RpcCall.java", "TransactionReader.java"),
        Sources.matching(
            '"' + methods + '"',
            "bridge-node/src/main/java",
            "bridge-node/picsou/src/main/java",
            "chain-connectors/src/main/java"));
  }

  /** A second decoder would sooner or later disagree with the first (ADR 44). */
  @Test
  default void onlyTheReaderDecodesEvmPayouts() {
    String events =
        "Transfer(Released|Refunded|Delayed)|RefundDelayed|Delayed(Released|Cancelled)"
            + "|PayoutConfirmed|AllCancelled";
    String members =
        "(?i)(FUNC_)?(delayed|delayedCount|causeOf|cancellableAt)|(get)?(" + events + ")_?Event.*";
    List<String> readers =
        all().stream()
            .filter(not(resideInAnyPackage("dev.mallard.contracts..", "dev.mallard.testnet..")))
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .filter(use -> resideInAnyPackage("dev.mallard.contracts..").test(use.getTargetOwner()))
            .filter(use -> use.getName().matches(members))
            .map(use -> use.getOriginOwner().getName().replaceAll(".*[.]|[$].*", ""))
            .distinct()
            .sorted()
            .toList();
    assertEquals(List.of("PayoutEvent", "PayoutReader"), readers);
  }

  /**
   * The Picsou library and the connectors each need their own class that configures Vert.x, because
   * no module that both import depends on Vert.x.
   */
  @Test
  default void oneClassOfTheLibraryAndOneOfTheConnectorsConfigureVertx() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(VertxSetup.class, PeerVertx.class)
        .should()
        .callMethodWhere(
            target(owner(type(Vertx.class))).and(target(nameMatching("vertx|builder"))))
        .check(all());
  }

  /** Only test networks may send without a record. */
  @Test
  default void noCommandOpensAnUnrecordedWallet() {
    List<String> uses =
        all().stream()
            .filter(not(resideInAnyPackage("dev.mallard.testnet..")))
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(use ->
                use.getTarget()
                    .getFullName()
                    .matches(".*[.](UnrecordedKey[.]<init>.*|Wallet[.]open[(].*, int[)])"))
            .map(use -> use.getOrigin().getName())
            .toList();
    assertEquals(List.of("open"), uses);
  }

  /**
   * A pooled array is reused for other bundles, so code that reads the array directly could see
   * another bundle's bytes. Only the codecs may do that.
   */
  @Test
  default void onlyTheCodecsReadPooledArrays() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.mallard.picsou.internal.buffer", "dev.mallard.testnet.bench..")
        .and()
        .haveNameNotMatching(".*[.](FrameCodec|EntriesCodec|LogFormat|OutgoingFrame)")
        .should()
        .callMethod(PooledBytes.class, "read", Bytes.class, PooledBytes.Reader.class)
        .check(all());
  }
}
