package dev.mallard.testnet.commands.watch;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Accounts.key;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.TestRoute.HOLDER;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Tests the watcher in two roles of a token route: as its verifier, which confirms large payouts,
 * and as its guardian, which pauses it. Uses real contracts and forged certificates.
 */
@Tag("system")
@Tag("daily")
final class RouteWatchTest {
  private static final long A = 7_311;
  private static final long B = 7_312;
  private static final BridgeKey KEY = key(5);
  private static final String RECIPIENT = "0x" + "c0".repeat(20);

  @AutoClose private static ChainNetwork net;

  @TempDir Path folder;
  private final Chains chains = new Chains(Access.COMMAND);
  private Map<Long, String> snapshots;
  private SteppedWatcher watcher;
  private Instant now;
  private TestRoute lock;
  private TestRoute mint;
  private List<TestRoute> listed;

  @BeforeAll
  static void connect(@TempDir Path home) throws IOException {
    net = new ChainNetwork(home);
    net.deployMesh(A, B);
  }

  /** Each test forges entries, so each begins with the chains as they were connected. */
  @BeforeEach
  void deploy() throws Exception {
    snapshots = net.snapshot();
    for (long chain : List.of(A, B)) {
      fund(chain, "0x" + "1".repeat(17));
    }
    net.deliver(A, B);
    net.deliver(B, A);
    lock = net.deployRoute(A, RouteMode.LOCK, 18);
    mint = net.deployRoute(B, RouteMode.ERC7802, 18);
    listed = List.of(lock, mint);
    now = time();
  }

  @AfterEach
  void revert() throws IOException {
    if (watcher != null) {
      watcher.close();
    }
    chains.close();
    net.revert(snapshots);
  }

  private static void fund(long chain, String wei) throws IOException {
    net.rpc(chain).order("anvil_setBalance", KEY.address().toHex(), wei);
  }

  private Instant time() throws IOException {
    return chains.open(net.fileListing(B)).time();
  }

  private void useVerifier() throws IOException {
    for (TestRoute route : List.of(lock, mint)) {
      route.link(route.equals(lock) ? mint : lock, ZERO, ZERO);
      route.setRoles(BridgeAddress.ZERO, KEY.address());
    }
  }

  private void start(int quorum, List<URI> ofA, List<URI> ofB, boolean hasPausePolicy)
      throws IOException {
    if (watcher != null) {
      watcher.close();
    }
    List<WatchedEndpoints> sides = new ArrayList<>();
    for (long chain : List.of(A, B)) {
      ChainFile file = net.fileListing(chain, listed.toArray(TestRoute[]::new));
      file.write(pathOf(chain));
      List<URI> rpcs = chain == A ? ofA : ofB;
      sides.add(
          new WatchedEndpoints(
              rpcs.isEmpty()
                  ? List.of(file)
                  : rpcs.stream().<ChainDescriptor>map(file::withRpc).toList(),
              Optional.of(KEY),
              hasPausePolicy,
              Optional.of(pathOf(chain))));
    }
    watcher = new SteppedWatcher(folder, chains, sides, quorum, Duration.ZERO, now);
  }

  private Path pathOf(long chain) {
    return folder.resolve(chain + ".toml");
  }

  private void startVerifier() throws IOException {
    start(1, List.of(), List.of(), /* hasPausePolicy= */ false);
  }

  /** Finalizes both chains after some time, and polls twice. */
  private Map<String, String> pollAfter(Duration time) throws IOException {
    net.chain(A).advanceTime(time, 3);
    net.chain(B).advanceTime(time, 3);
    now = Collections.max(List.of(now.plus(time), time()));
    watcher.poll(now);
    watcher.poll(now);
    return watcher.alerts();
  }

  private static boolean isConfirmed(TestRoute route, long payout) throws IOException {
    RsmId remote = new RsmId(route.chainId() == A ? B : A);
    return !route.contract().held(remote, payout).orElseThrow().awaitsVerifier();
  }

  private static void release(TestRoute route, long payout) throws IOException {
    route.send(ZERO, route.wrapper().release(BigInteger.valueOf(payout)));
  }

  @Test
  void genuinePayoutsAndRefundsArePaidAndForgedOnesTakeNothing() throws Exception {
    useVerifier();
    startVerifier();
    BigInteger paid = lock.transfer(mint, RECIPIENT, COIN);
    BigInteger cancelled = lock.transfer(mint, RECIPIENT, COIN.multiply(TWO));
    net.deliver(A, B);
    mint.send(ZERO, mint.wrapper().cancel(TWO));
    mint.reject(lock, cancelled, RECIPIENT, COIN.multiply(TWO));
    net.deliver(B, A);
    assertFalse(isConfirmed(mint, 1));

    Map<String, String> alerts = pollAfter(Duration.ofSeconds(1));
    release(mint, 1);
    release(lock, 1);
    assertEquals(COIN, mint.balanceOf(RECIPIENT));
    assertEquals(COIN.multiply(TWO), lock.balanceOf(HOLDER));
    assertFalse(alerts.containsKey("guardian") || alerts.containsKey("verifier"), alerts::toString);

    net.forge(lock, mint, List.of(lock.transferPayload(COIN)));
    net.forge(mint, lock, List.of(TestRoute.rejectionPayload(paid, COIN, RECIPIENT)));
    pollAfter(Duration.ofSeconds(1));
    pollAfter(Duration.ofMinutes(5));
    alerts = pollAfter(Duration.ofDays(8));
    assertThrows(IOException.class, () -> release(mint, 3));
    assertThrows(IOException.class, () -> release(lock, 2));
    assertFalse(isConfirmed(mint, 3) || isConfirmed(lock, 2));
    assertEquals(ZERO, mint.balanceOf(Forger.ACCOUNT));
    assertEquals(COIN, lock.balanceOf(lock.address().toHex()));
    assertContains(
        alerts.get("forged_payouts"),
        mint.address().toHex(),
        "3 (transfer " + A + "-" + B,
        lock.address().toHex(),
        "2 (transfer " + A + "-" + B + "-" + paid + ")");
    assertContains(alerts.get("not_paused"), "does not have its guardian's key");
    assertContains(watcher.metrics(), "mallard_watch_route_refuted_payouts{route=");
    assertFalse(alerts.containsKey("guardian"), alerts::toString);
  }

  @Test
  void aRestartedVerifierFindsAnOldPayoutBehindForgedOnesAndConfirmsABatch() throws Exception {
    useVerifier();
    for (int i = 0; i < 3; i++) {
      lock.transfer(mint, RECIPIENT, COIN);
    }
    net.deliver(A, B);
    mint.setRoles(BridgeAddress.ZERO, key(6).address());
    startVerifier();
    pollAfter(Duration.ofSeconds(1));
    mint.setRoles(BridgeAddress.ZERO, KEY.address());
    for (int bundle = 0; bundle < 3; bundle++) {
      net.forge(lock, mint, Collections.nCopies(25, lock.transferPayload(ONE)));
    }
    BigInteger nonce = mint.chain().chain().nonce(KEY.address().toHex());
    startVerifier();

    pollAfter(Duration.ofSeconds(1)); // The source is not yet late enough for a proof.
    pollAfter(Duration.ofDays(2));

    for (long payout = 1; payout <= 78; payout++) {
      assertEquals(payout <= 3, isConfirmed(mint, payout), "payout " + payout);
    }
    assertEquals(nonce.add(ONE), mint.chain().chain().nonce(KEY.address().toHex()));
  }

  @Test
  void aByzantineDestinationRpcObtainsNoConfirmationOfAForgedHash() throws Exception {
    useVerifier();
    BigInteger genuine = lock.transfer(mint, RECIPIENT, COIN);
    net.deliver(A, B);
    List<String> sent = new CopyOnWriteArrayList<>();
    DialectProxy rpc = net.newRpc(B);
    rpc.setRules(
        List.of(call -> {
          if (call.is("eth_sendRawTransaction")) {
            sent.add(call.params().getString(0));
          }
          if (!call.is("eth_getLogs") || !call.params().encode().contains(mint.address().toHex())) {
            return null;
          }
          // Alter the forged payout's log, so that it has the index of the genuine entry.
          String logs = call.forward().encode();
          return new JsonObject(
              logs.replace(word(genuine.add(ONE)) + "\"]", word(genuine) + "\"]"));
        }));
    start(1, List.of(), List.of(URI.create(rpc.url())), /* hasPausePolicy= */ false);
    pollAfter(Duration.ofSeconds(1));
    net.forge(lock, mint, List.of(lock.transferPayload(COIN)));
    String forgedHash = Numeric.toHexStringNoPrefix(mint.wrapper().causeOf(TWO).send());

    Map<String, String> alerts = pollAfter(Duration.ofSeconds(1));

    assertContains(
        alerts.get("forged_payouts"), "2 (transfer " + A + "-" + B + "-" + genuine + ")");
    assertTrue(isConfirmed(mint, 1));
    assertEquals(1, sent.size());
    assertFalse(sent.getFirst().contains(forgedHash));
  }

  @Test
  void nothingIsConfirmedOnceTheSourceHasReplacedAFinalizedTransfer() throws Exception {
    useVerifier();
    startVerifier();
    String fork = net.rpc(A).ask("evm_snapshot");
    lock.transfer(mint, RECIPIENT, COIN);
    net.deliver(A, B);
    pollAfter(Duration.ofSeconds(1));
    assertTrue(isConfirmed(mint, 1));

    net.revert(Map.of(A, fork));
    lock.transfer(mint, RECIPIENT, ONE);
    lock.transfer(mint, RECIPIENT, COIN);
    net.deliver(A, B);
    assertTrue(pollAfter(Duration.ofSeconds(1)).containsKey("forgery"));
    assertFalse(isConfirmed(mint, 2));
  }

  private static String word(BigInteger value) {
    return Numeric.toHexStringWithPrefixZeroPadded(value, 64);
  }

  @Test
  void aPayoutWaitsUntilAQuorumOfTheSourceHasFinalizedItsEntry() throws Exception {
    useVerifier();
    String before = "0x" + Long.toHexString(net.height(A));
    lock.transfer(mint, RECIPIENT, COIN);
    net.deliver(A, B);
    DialectProxy lagging = net.newRpc(A);
    lagging.setRules(
        List.of(call ->
            call.params().contains("finalized")
                ? call.request("eth_getBlockByNumber", before, false)
                    .put("id", call.json().getValue("id"))
                : null));
    start(
        2,
        List.of(net.fileListing(A).rpc(), URI.create(lagging.url())),
        List.of(net.fileListing(B).rpc(), URI.create(net.newRpc(B).url())),
        /* hasPausePolicy= */ false);

    pollAfter(Duration.ofSeconds(1));
    Map<String, String> alerts = pollAfter(Duration.ofDays(3));
    assertFalse(isConfirmed(mint, 1));
    assertContains(alerts.get("unconfirmed"), "No quorum shows all of their entries");
    assertFalse(alerts.containsKey("forged_payouts"), alerts::toString);

    lagging.setRules(List.of());
    pollAfter(Duration.ofHours(2));
    assertTrue(isConfirmed(mint, 1));
  }

  @Test
  void theCommandVerifiesALaterListedRouteWithoutTheGuardiansOptions() throws Exception {
    useVerifier();
    List<String> arguments = new ArrayList<>();
    for (long chain : List.of(A, B)) {
      net.fileListing(chain, lock).write(pathOf(chain));
      arguments.add(pathOf(chain).toString());
    }
    arguments.addAll(
        List.of("--key", Accounts.keystore(folder, "verifier", 5), "--head-age-max=0"));
    arguments.add("--daily-allowance=" + lock.address().toHex() + "=1");
    try (WatcherProcess process =
        WatcherProcess.start(
            folder,
            List.of(pathOf(A), pathOf(B)),
            arguments,
            command -> ChildProcess.start("watch", command, folder, folder.resolve("watch.log")))) {
      waitForProcess(
          process.process()::logTail,
          Duration.ofMinutes(3),
          Duration.ofMillis(300),
          process::isUpToDate);
      net.fileListing(B, mint).write(pathOf(B));
      lock.transfer(mint, RECIPIENT, COIN);
      net.deliver(A, B);
      waitForProcess(
          process.process()::logTail,
          Duration.ofMinutes(1),
          Duration.ofMillis(300),
          () -> isConfirmed(mint, 1) && process.isUpToDate());

      JsonNode routes = process.status().path("routes");
      assertEquals(2, routes.size());
      assertTrue(routes.valueStream().allMatch(route -> route.path("verifier").asBoolean()));
      assertTrue(process.lacksAlert("guardian") && process.lacksAlert("verifier"));
    }
  }

  @Test
  void aRouteIsVerifiedGuardedAndAuditedWhileItIsListed() throws Exception {
    useVerifier();
    mint.setRoles(KEY.address(), KEY.address());
    listed = List.of();
    start(1, List.of(), List.of(), /* hasPausePolicy= */ true);
    lock.transfer(mint, RECIPIENT, COIN);
    net.deliver(A, B);
    pollAfter(Duration.ofSeconds(1));

    new ListingFile(pathOf(A)).write(ListedApplications.NONE.withRoute(lock.address()));
    BridgeAddress unlinked = net.deployRoute(B, RouteMode.ERC7802, 18).address();
    new ListingFile(pathOf(B))
        .write(ListedApplications.NONE.withRoute(mint.address()).withRoute(unlinked));
    pollAfter(Duration.ofSeconds(1));
    assertFalse(isConfirmed(mint, 1), "the file has not settled");
    pollAfter(Duration.ofSeconds(10));
    Map<String, String> alerts = pollAfter(Duration.ofHours(2));
    assertTrue(isConfirmed(mint, 1));
    assertContains(alerts.get("change"), "the verifier of route " + mint.address().toHex());
    assertEquals(Set.of("change"), alerts.keySet(), alerts::toString);
    assertFalse(alerts.toString().contains(unlinked.toHex()), alerts::toString);

    net.forge(lock, mint, List.of(lock.transferPayload(COIN)));
    pollAfter(Duration.ofSeconds(1));
    alerts = pollAfter(Duration.ofMinutes(2));
    assertTrue(isPaused());
    assertContains(alerts.get("forged_payouts"), mint.address().toHex());

    new ListingFile(pathOf(B)).write(ListedApplications.NONE);
    pollAfter(Duration.ofSeconds(1));
    alerts = pollAfter(Duration.ofSeconds(10));
    assertContains(
        alerts.get("change"), mint.address().toHex() + " on chain " + B + " is no longer watched");
    assertFalse(alerts.containsKey("forged_payouts"), alerts::toString);
    assertFalse(
        watcher.metrics().contains("{route=\"" + mint.address().toHex() + "\",stream=\"" + A));
  }

  /**
   * Changes the routes that a chain's file lists, and returns the watcher's alerts after its next
   * audit.
   */
  private Map<String, String> relist(long chain, ListedApplications listing) throws IOException {
    new ListingFile(pathOf(chain)).write(listing);
    pollAfter(Duration.ofSeconds(1));
    pollAfter(Duration.ofSeconds(10));
    return pollAfter(Duration.ofHours(2));
  }

  @Test
  void anAcknowledgedShortfallIsNoMismatchAfterAnUnlisting() throws Exception {
    useVerifier();
    lock.transfer(mint, RECIPIENT, COIN);
    String contract = lock.address().toHex();
    net.rpc(A).order("anvil_setBalance", contract, "0x" + COIN.subtract(TWO).toString(16));
    List<WatchedEndpoints> sides = new ArrayList<>();
    for (long chain : List.of(A, B)) {
      ChainFile file = net.fileListing(chain, lock, mint);
      file.write(pathOf(chain));
      sides.add(
          new WatchedEndpoints(
              List.of(file),
              Optional.empty(),
              /* hasPausePolicy= */ true,
              Optional.of(pathOf(chain))));
    }
    Acknowledgement known = Acknowledgement.parse(A + ":" + contract + ":2");
    watcher = new SteppedWatcher(folder, chains, sides, List.of(known), now);
    assertNull(pollAfter(Duration.ofSeconds(1)).get("mismatch"));

    // While the route's contract on the other chain is not listed, the watcher cannot tell which
    // payouts were forged. It therefore cannot compute the shortfall either.
    net.rpc(A).order("anvil_setBalance", contract, "0x" + COIN.toString(16));
    assertNull(relist(B, ListedApplications.NONE).get("mismatch"));
    assertNull(relist(A, ListedApplications.NONE).get("mismatch"));

    relist(B, ListedApplications.NONE.withRoute(mint.address()));
    assertContains(
        relist(A, ListedApplications.NONE.withRoute(lock.address())).get("mismatch"),
        "names a route without a shortfall");
  }

  @Test
  void aRoutesMismatchEndsOnceItsOwnChecksAreDecided() throws Exception {
    useVerifier();
    lock.transfer(mint, RECIPIENT, COIN);
    TestRoute unverified = net.deployRoute(B, RouteMode.ERC7802, 18);
    unverified.link(net.deployRoute(A, RouteMode.LOCK, 18), COIN, COIN);
    listed = List.of(lock, mint, unverified);
    String contract = lock.address().toHex();
    net.rpc(A).order("anvil_setBalance", contract, "0x1");
    startVerifier();
    assertContains(pollAfter(Duration.ofHours(2)).get("mismatch"), contract);

    net.rpc(A).order("anvil_setBalance", contract, "0x" + COIN.toString(16));
    assertNull(pollAfter(Duration.ofHours(2)).get("mismatch"));

    net.rpc(A).order("anvil_setBalance", contract, "0x1");
    pollAfter(Duration.ofHours(2));
    String key = "mismatch/" + A + "/route-" + contract;
    assertTrue(watcher.alertKeys().contains(key));
    net.rpc(A).order("anvil_setBalance", contract, "0x" + COIN.toString(16));
    relist(B, ListedApplications.NONE);
    assertTrue(watcher.alertKeys().contains(key), "without its peer, the lock is unverified");
  }

  @Test
  void theDeploymentOfAnEarlierListingIsNotKept() throws Exception {
    useVerifier();
    listed = List.of(lock);
    startVerifier();
    ListedApplications first = ListedApplications.NONE.withRoute(mint.address());
    relist(B, first);
    Deployment earlier = chains.open(net.fileListing(B, mint));
    pollAfter(Duration.ofHours(2));
    assertSame(earlier, chains.open(net.fileListing(B, mint)));

    relist(B, first.withRoute(net.deployRoute(B, RouteMode.ERC7802, 18).address()));
    Deployment reopened = chains.open(net.fileListing(B, mint));
    assertNotSame(earlier, reopened);
    lock.transfer(mint, RECIPIENT, COIN);
    net.deliver(A, B);
    pollAfter(Duration.ofSeconds(1));
    assertTrue(isConfirmed(mint, 1));
    assertNotSame(reopened, chains.open(net.fileListing(B, mint)));
  }

  @Test
  void anUnusableFileRaisesAnAlertAndDropsNoRoute() throws Exception {
    useVerifier();
    startVerifier();
    pollAfter(Duration.ofSeconds(1));
    String whole = Files.readString(pathOf(B));
    int list = whole.indexOf("\nroutes = ");
    List<Map.Entry<String, String>> errors =
        List.of(
            Map.entry("", pathOf(B).toString()),
            Map.entry(whole.substring(0, list + 30), pathOf(B).toString()),
            Map.entry(whole.substring(0, list + 1), "cut off"),
            Map.entry(whole.substring(0, list - 10), "cut off"),
            Map.entry(Files.readString(pathOf(A)), "another chain"));
    long payout = 0;
    for (Map.Entry<String, String> damaged : errors) {
      Files.writeString(pathOf(B), damaged.getKey());
      pollAfter(Duration.ofSeconds(1));
      assertContains(pollAfter(Duration.ofSeconds(10)).get("unwatched"), damaged.getValue());
      lock.transfer(mint, RECIPIENT, COIN);
      net.deliver(A, B);
      pollAfter(Duration.ofSeconds(1));
      assertTrue(isConfirmed(mint, ++payout), damaged.getKey());
    }
    Files.delete(pathOf(B));
    assertContains(pollAfter(Duration.ofSeconds(1)).get("unwatched"), "is missing");
    Files.writeString(pathOf(B), whole);
    assertEquals(Map.of(), pollAfter(Duration.ofSeconds(1)));
  }

  @Test
  void anUncheckedFailureToReadAFileDoesNotEndTheWatcher() throws Exception {
    Path unreadable;
    // Each access to a closed file system throws an unchecked exception.
    try (FileSystem closed =
        FileSystems.newFileSystem(folder.resolve("files.zip"), Map.of("create", "true"))) {
      unreadable = closed.getPath("b.toml");
    }
    List<WatchedEndpoints> sides =
        List.of(
            new WatchedEndpoints(List.of(net.fileListing(A)), Optional.empty()),
            new WatchedEndpoints(
                List.of(net.fileListing(B)),
                Optional.empty(),
                /* hasPausePolicy= */ true,
                Optional.of(unreadable)));
    watcher = new SteppedWatcher(folder, chains, sides, 1, Duration.ZERO, now);

    assertContains(pollAfter(Duration.ofSeconds(10)).get("unwatched"), "cannot be used");
  }

  @Test
  void aVerifierWithoutFundsAlertsAndConfirmsOnceItIsFunded() throws Exception {
    useVerifier();
    fund(B, "0x1");
    lock.transfer(mint, RECIPIENT, COIN);
    net.deliver(A, B);
    startVerifier();

    Map<String, String> alerts = pollAfter(Duration.ofMinutes(1));
    assertContains(alerts.get("verifier"), "and needs");
    assertContains(alerts.get("unconfirmed"), "1 (transfer");
    assertFalse(isConfirmed(mint, 1));

    fund(B, "0x" + "1".repeat(17));
    alerts = pollAfter(Duration.ofHours(2));
    assertTrue(isConfirmed(mint, 1));
    assertFalse(
        alerts.containsKey("verifier") || alerts.containsKey("unconfirmed"), alerts::toString);
  }

  @Test
  void aGuardianPausesTheLinkBeforeAForgedPayoutIsDue() throws Exception {
    lock.link(mint, COIN, ONE);
    mint.link(lock, COIN, COIN.divide(BigInteger.valueOf(3_600)));
    mint.setRoles(KEY.address(), BridgeAddress.ZERO);
    start(1, List.of(), List.of(), /* hasPausePolicy= */ true);
    assertFalse(pollAfter(Duration.ofSeconds(1)).containsKey("guardian"));

    net.forge(lock, mint, List.of(lock.transferPayload(COIN.multiply(TWO))));
    pollAfter(Duration.ofSeconds(1));
    assertFalse(isPaused());
    Map<String, String> alerts = pollAfter(Duration.ofMinutes(2));

    assertTrue(isPaused(), alerts::toString);
    assertContains(alerts.get("forged_payouts"), mint.address().toHex(), "1 (transfer");
    assertFalse(alerts.get("not_paused").contains(mint.address().toHex()), alerts::toString);

    mint.send(ZERO, mint.wrapper().setPaused(lock.chain().number(), false));
    pollAfter(Duration.ofSeconds(20));
    assertTrue(isPaused(), "there is no cooldown");
    pollAfter(Duration.ofDays(1));
    assertThrows(IOException.class, () -> release(mint, 1));
  }

  private boolean isPaused() throws Exception {
    return mint.wrapper().isPaused(lock.chain().number()).send();
  }
}
