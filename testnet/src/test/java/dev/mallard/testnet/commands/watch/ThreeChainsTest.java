package dev.mallard.testnet.commands.watch;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the watcher and transfers among three chains. A is connected to B from the start, and the
 * first test connects C to B.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ThreeChainsTest {
  private static final Set<String> ALL_STREAMS =
      Set.of("31451-31452", "31452-31451", "31452-31453", "31453-31452");

  @AutoClose private final Chains chains = new Chains(Access.COMMAND);
  @AutoClose private TestBridge ab;
  @AutoClose private SetupChain c;
  private TestBridge cb;
  private SetupChain a;
  private SetupChain b;

  /** An earlier deployment on chain C, which is never connected. */
  private ChainFile abandoned;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    ab = new TestBridge(temp, 2);
    a = ab.a;
    b = ab.b;
    c = new SetupChain(temp, 31453, 0);
    mallard(c.deployCommand()).succeeds();
    abandoned = c.file();
    c.forgetDeployment();
    TestBridge.activate(c, 2);
  }

  private SteppedWatcher open(Path folder, ChainDescriptor... files) throws IOException {
    List<WatchedEndpoints> sides =
        Stream.of(files)
            .map(file ->
                new WatchedEndpoints(
                    List.of(file),
                    Optional.of(WatchCommandTest.guardianKey())
                        .filter(_ -> file.id().value() == 31452)))
            .toList();
    return new SteppedWatcher(
        folder, chains, sides, 1, Duration.ZERO, chains.open(b.file()).time());
  }

  /** Polls five minutes later, and returns the keys of the alerts of the given kinds. */
  private Set<String> poll(SteppedWatcher watcher, String... kinds) throws IOException {
    for (SetupChain chain : List.of(a, b, c)) {
      chain.advanceTime(Duration.ofMinutes(5));
    }
    watcher.poll(chains.open(b.file()).time());
    return watcher.alertKeys().stream()
        .filter(key -> Stream.of(kinds).anyMatch(kind -> key.startsWith(kind + "/")))
        .collect(Collectors.toSet());
  }

  @Test
  @Order(1)
  void aNewConnectionIsWatchedOrNamedWithoutARestart(@TempDir Path temp) throws Exception {
    try (SteppedWatcher two = open(temp.resolve("two"), a.file(), b.file());
        SteppedWatcher three = open(temp.resolve("three"), a.file(), b.file(), c.file())) {
      assertEquals(Set.of(), poll(two, "unwatched"));
      assertFalse(three.isReady());
      assertEquals(Set.of("unwatched/31453/"), poll(three, "unwatched"));
      assertEquals(Set.of("31451-31452", "31452-31451"), three.streams());

      cb = TestBridge.connect(c, b);

      assertEquals(Set.of("unwatched/31452/31453"), poll(two, "unwatched"));
      assertContains(two.alerts().get("unwatched"), "is connected to chain 31453");
      assertTrue(two.isReady(), two.alerts()::toString);
      assertEquals(Set.of(), poll(three, "unwatched"));
      assertEquals(ALL_STREAMS, three.streams());
      assertTrue(three.isReady(), three.alerts()::toString);
      assertTrue(three.auditedAt().isPresent());
    }
  }

  @Test
  @Order(2)
  void aTokenForOneChainIsNotRegisteredWhileAnotherHasWrappedItWrongly(@TempDir Path temp)
      throws Exception {
    String usdt = TokenFixtures.deploy(temp, b.client, "Tether");
    c.send(
        c.bridge(),
        c.bridge().registerWrapped(b.id, usdt, "Tether USD", "USDT", BigInteger.valueOf(18)));

    String output =
        mallard(
                "token add",
                usdt,
                "--from=" + b.id,
                "--to=" + a.id,
                "--limit=1",
                "--chain=" + a.path,
                "--chain=" + b.path,
                "--chain=" + c.path,
                "--key=" + b.key,
                "--yes")
            .fails()
            .text();
    assertFalse(b.bridge().isHome(usdt).send(), output);
    assertContains(output, "chain " + c.id, "18 decimals");
  }

  @Test
  @Order(3)
  void theFileOfAnotherDeploymentCausesNoPauseAndCanBeCorrected(@TempDir Path folder)
      throws Exception {
    cb.transfer(c, 500, TestBridge.HOLDER);
    cb.relay(c);
    try (SteppedWatcher watcher = open(folder, a.file(), b.file(), abandoned)) {
      poll(watcher);
      assertEquals(Set.of("mismatch/31452/31453"), poll(watcher, "mismatch", "forgery"));
      assertFalse(b.bridge().isPaused(c.id).send());
    }
    try (SteppedWatcher watcher = open(folder, a.file(), b.file(), c.file())) {
      assertEquals(Set.of(), poll(watcher, "mismatch", "forgery", "unwatched"));
      assertEquals(ALL_STREAMS, watcher.streams());
    }
  }

  @Test
  @Order(4)
  void anUnreachableChainIsCriticalAndAKnownConnectionStaysWatched(@TempDir Path folder)
      throws Exception {
    try (StubHttpServer down = WatcherSample.unavailableServer()) {
      ChainDescriptor unreachable = c.file().withRpc(URI.create(down.url()));
      try (SteppedWatcher watcher = open(folder, a.file(), b.file(), unreachable)) {
        assertEquals(Set.of("no_quorum/31453/connections"), poll(watcher, "no_quorum"));
        assertFalse(watcher.isReady());
      }
      try (SteppedWatcher watcher = open(folder, a.file(), b.file())) {
        assertEquals(Set.of("unwatched/31452/31453"), poll(watcher, "no_quorum", "unwatched"));
      }
      try (SteppedWatcher watcher = open(folder, a.file(), b.file(), c.file())) {
        assertEquals(Set.of(), poll(watcher, "no_quorum"));
      }
      try (SteppedWatcher watcher = open(folder, unreachable, b.file(), a.file())) {
        poll(watcher);
        assertTrue(watcher.streams().contains("31453-31452"), watcher.streams()::toString);
      }
    }
  }

  @Test
  @Order(5)
  void theCommandWatchesEveryConnectionOrIgnoresAChain(@TempDir Path folder) throws Exception {
    Files.copy(a.path, folder.resolve("31451.toml"));
    Files.copy(b.path, folder.resolve("31452.toml"));
    try (WatcherProcess watcher = WatcherSample.start(folder, "--head-age-max=0")) {
      WatcherSample.await(watcher, () -> watcher.alert("unwatched").isPresent());
    }
    try (WatcherProcess watcher =
        WatcherSample.start(folder, "--head-age-max=0", "--ignore-chain=31453")) {
      WatcherSample.await(watcher, () -> watcher.lacksAlert("unwatched"));
    }
    try (WatcherProcess watcher =
        WatcherSample.start(folder, c.path.toString(), "--head-age-max=0")) {
      WatcherSample.await(watcher, watcher::isUpToDate);
      assertEquals(ALL_STREAMS.size(), watcher.status().path("streams").size());
    }
  }

  @Test
  @Order(5)
  void aTokenThatCannotTakeARouteNamesTheReason() throws Exception {
    ab.transfer(a, 500, TestBridge.HOLDER);
    ab.relay(a);
    String onward = "comes from chain 31451, and crosses only between that chain and one other";
    String remedy = "to chain 31451 first, and from there to chain 31453";
    transfer(b, c, "C31451").prints(onward, remedy);
    transfer(b, c, ab.token(b)).prints(onward, remedy);
    transfer(a, c, "C31451").prints("has no wrapped token on chain 31453");
    transfer(c, b, "C31451").prints("does not exist on chain 31453");
    transfer(b, c, "NONE").prints("is not a token of this bridge");
  }

  private static Result transfer(SetupChain from, SetupChain to, String token) {
    return mallard(
        "transfer",
        "--dir=" + from.path.getParent(),
        "--from=" + from.id,
        "--to=" + to.id,
        "--token=" + token,
        "--amount=0.000000000000000001",
        "--key=" + from.key,
        "--dry-run");
  }

  @Test
  @Order(5)
  void optionsApplyOnlyToTheChainsAndTheConnectionThatTheyName(@TempDir Path folder)
      throws Exception {
    Files.copy(a.path, folder.resolve("31451.toml"));
    Files.copy(b.path, folder.resolve("31452.toml"));
    // The key is the guardian only of chain B, and no token has a shortfall. Thus --at=31453 and
    // --acknowledge-shortfall are both wrong, and each raises an alert.
    try (WatcherProcess watcher =
        WatcherSample.start(
            folder,
            c.path.toString(),
            "--head-age-max=0",
            "--pause-unchecked=never",
            "--key=" + b.key,
            "--at=31453",
            "--at=31452",
            "--acknowledge-shortfall=31452:native:5@31453")) {
      WatcherSample.await(
          watcher,
          () ->
              watcher.alert("guardian").isPresent()
                  && watcher.status().path("auditedAt").isString());
      assertEquals(
          Set.of("guardian/31453/31452+31453", "mismatch//31452+31453"),
          watcher
              .status()
              .path("alerts")
              .valueStream()
              .filter(alert -> alert.path("kind").asString().matches("guardian|mismatch"))
              .map(alert ->
                  Stream.of("kind", "chain", "subject")
                      .map(field -> alert.path(field).asString())
                      .collect(Collectors.joining("/")))
              .collect(Collectors.toSet()));
    }
  }

  @ParameterizedTest
  @Order(5)
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --ignore-chain=31453 | is a watched chain
          --ignore-chain=gamma | --ignore-chain 'gamma'
          --acknowledge-shortfall=31452:native:5 | must end with @ID
          --acknowledge-shortfall=31452:native:5@31452 | must end with @ID
          --acknowledge-shortfall=7:native:5@31452 | names no chain
          """)
  void invalidOptionsAreUsageErrors(String option, String error) throws IOException {
    List<Path> files = List.of(a.path, b.path, c.path);
    mallard("watch", option, files, WatcherProcess.rpcOptions(files)).prints(error, "--help");
  }

  @Test
  @Order(6)
  void aFolderOfTwoChainsGainsAThirdAndKeepsTwoForgeriesApart(@TempDir Path folder)
      throws Exception {
    ab.deliver(a, List.of(ab.forged(a, ab.sent(a).size() + 1, 9_000)));
    try (SteppedWatcher watcher = open(folder, a.file(), b.file())) {
      poll(watcher);
      assertEquals(Set.of("forgery/31452/"), poll(watcher, "forgery"));
    }
    assertTrue(b.bridge().isPaused(a.id).send());
    Set<String> both = Set.of("forgery/31452/", "forgery/31452/31452+31453");
    try (SteppedWatcher watcher = open(folder, c.file(), b.file(), a.file())) {
      assertEquals(Set.of("forgery/31452/"), poll(watcher, "forgery", "unwatched"));
      assertFalse(b.bridge().isPaused(c.id).send());

      cb.deliver(c, List.of(cb.forged(c, cb.sent(c).size() + 1, 9_000)));
      poll(watcher);

      assertEquals(both, poll(watcher, "forgery"));
      assertTrue(b.bridge().isPaused(c.id).send(), watcher.alerts()::toString);
    }
    try (SteppedWatcher watcher = open(folder, a.file(), b.file(), c.file())) {
      assertEquals(both, poll(watcher, "forgery"));
    }
    assertContains(
        assertThrows(IOException.class, () -> open(folder, a.file(), b.file())).getMessage(),
        "give the file of its deployment on chain 31453");
    mallard("recover status", "--dir=" + b.path.getParent(), "--from=31453", "--evidence=" + folder)
        .prints("evidence-31453-31452");
  }
}
