package dev.mallard.testnet.app;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.app.RouteChains.HOLDER;
import static dev.mallard.testnet.app.RouteChains.address;
import static dev.mallard.testnet.app.RouteChains.balance;
import static dev.mallard.testnet.app.RouteChains.id;
import static dev.mallard.testnet.app.RouteChains.key;
import static dev.mallard.testnet.app.RouteChains.send;
import static dev.mallard.testnet.app.RouteChains.setRoles;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.family.Access;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.chain.ListedApplications;
import dev.mallard.bridge.family.chain.ListingFile;
import dev.mallard.bridge.family.model.pause.Part;
import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.bridge.flow.send.StuckNonceCheck;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.demo.forgery.WatcherProcess;
import dev.mallard.testnet.localnet.process.ChildProcess;
import dev.mallard.watch.SteppedWatcher;
import dev.mallard.watch.WatchedEndpoints;
import dev.mallard.watch.key.ChainKey;
import dev.mallard.watch.key.Guardian;
import dev.mallard.watch.key.KeyGuardian;
import dev.mallard.watch.key.KeyRoles;
import dev.mallard.watch.key.RouteKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/** The watcher as a route's verifier and guardian, with real contracts and forged certificates. */
@Tag("system")
@Tag("daily")
final class RouteWatchTest {
  private static final long A = 7_311;
  private static final long B = 7_312;
  private static final BigInteger COIN = RecoveryChain.COIN;
  private static final BridgeKey KEY = key(5);
  private static final String RECIPIENT = "0x" + "c0".repeat(20);

  /** Less than the time that a pause gives to another program's transaction. */
  private static final Duration WITHIN_GRACE = Duration.ofSeconds(20);

  private static RouteChains net;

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
    net = new RouteChains(home, A, B);
  }

  @AfterAll
  static void stop() {
    net.close();
  }

  /** Each test forges entries, so each begins with the chains as they were connected. */
  @BeforeEach
  void deploy() throws Exception {
    snapshots = net.network.snapshot();
    for (long chain : List.of(A, B)) {
      fund(chain, "0x" + "1".repeat(17));
    }
    net.deliver(A, B);
    net.deliver(B, A);
    lock = net.deploy(A, RouteMode.LOCK, 18);
    mint = net.deploy(B, RouteMode.ERC7802, 18);
    listed = List.of(lock, mint);
    now = time();
  }

  @AfterEach
  void revert() throws IOException {
    if (watcher != null) {
      watcher.close();
    }
    chains.close();
    net.network.revert(snapshots);
  }

  private static void fund(long chain, String wei) throws IOException {
    net.network.rpc(chain).order("anvil_setBalance", KEY.address().toHex(), wei);
  }

  private Instant time() throws IOException {
    return chains.open(net.file(B)).time();
  }

  private void useVerifier() throws IOException {
    for (TestRoute route : List.of(lock, mint)) {
      route.link(route.equals(lock) ? mint : lock, ZERO, ZERO);
      setRoles(route, BridgeAddress.ZERO, KEY.address());
    }
  }

  private void start(int quorum, List<URI> ofA, List<URI> ofB, boolean hasPausePolicy)
      throws IOException {
    if (watcher != null) {
      watcher.close();
    }
    List<WatchedEndpoints> sides = new ArrayList<>();
    for (long chain : List.of(A, B)) {
      ChainFile file = net.file(chain, listed.toArray(TestRoute[]::new));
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
    net.chain(A).advanceTime(time);
    net.chain(B).advanceTime(time);
    now = Collections.max(List.of(now.plus(time), time()));
    watcher.poll(now);
    watcher.poll(now);
    return watcher.alerts();
  }

  private static boolean isConfirmed(TestRoute route, long payout) throws IOException {
    RsmId remote = new RsmId(id(route) == A ? B : A);
    return !route.contract().held(remote, payout).orElseThrow().awaitsVerifier();
  }

  private static void release(TestRoute route, long payout) throws IOException {
    route.send(ZERO, route.wrapper().release(BigInteger.valueOf(payout)));
  }

  @Test
  void genuinePayoutsAndRefundsArePaidAndForgedOnesTakeNothing() throws Exception {
    useVerifier();
    startVerifier();
    BigInteger paid = send(lock, mint, RECIPIENT, COIN);
    BigInteger cancelled = send(lock, mint, RECIPIENT, COIN.multiply(TWO));
    net.deliver(A, B);
    mint.send(ZERO, mint.wrapper().cancel(TWO));
    RouteChains.reject(mint, lock, cancelled, RECIPIENT, COIN.multiply(TWO));
    net.deliver(B, A);
    assertFalse(isConfirmed(mint, 1));

    Map<String, String> alerts = pollAfter(Duration.ofSeconds(1));
    release(mint, 1);
    release(lock, 1);
    assertEquals(COIN, balance(mint, RECIPIENT));
    assertEquals(COIN.multiply(TWO), balance(lock, HOLDER));
    assertFalse(alerts.containsKey("guardian") || alerts.containsKey("verifier"), alerts::toString);

    net.forge(lock, mint, List.of(RouteChains.transfer(lock, COIN)));
    net.forge(mint, lock, List.of(RouteChains.rejection(paid, COIN, RECIPIENT)));
    pollAfter(Duration.ofSeconds(1));
    pollAfter(Duration.ofMinutes(5));
    alerts = pollAfter(Duration.ofDays(8));
    assertThrows(IOException.class, () -> release(mint, 3));
    assertThrows(IOException.class, () -> release(lock, 2));
    assertFalse(isConfirmed(mint, 3) || isConfirmed(lock, 2));
    assertEquals(ZERO, balance(mint, Forger.ACCOUNT));
    assertEquals(COIN, balance(lock, address(lock).toHex()));
    TestCli.assertContains(
        alerts.get("forged_payouts"),
        address(mint).toHex(),
        "3 (transfer " + A + "-" + B,
        address(lock).toHex(),
        "2 (transfer " + A + "-" + B + "-" + paid + ")");
    TestCli.assertContains(alerts.get("not_paused"), "does not have its guardian's key");
    TestCli.assertContains(watcher.metrics(), "mallard_watch_route_refuted_payouts{route=");
    assertFalse(alerts.containsKey("guardian"), alerts::toString);
  }

  @Test
  void aRestartedVerifierFindsAnOldPayoutBehindForgedOnesAndConfirmsABatch() throws Exception {
    useVerifier();
    for (int i = 0; i < 3; i++) {
      send(lock, mint, RECIPIENT, COIN);
    }
    net.deliver(A, B);
    for (int bundle = 0; bundle < 3; bundle++) {
      net.forge(lock, mint, Collections.nCopies(25, RouteChains.transfer(lock, ONE)));
    }
    BigInteger nonce = mint.chain().chain().nonce(KEY.address().toHex());
    startVerifier();

    pollAfter(Duration.ofDays(2));

    for (long payout = 1; payout <= 78; payout++) {
      assertEquals(payout <= 3, isConfirmed(mint, payout), "payout " + payout);
    }
    assertEquals(nonce.add(ONE), mint.chain().chain().nonce(KEY.address().toHex()));
  }

  @Test
  void aByzantineDestinationRpcObtainsNoConfirmationOfAForgedHash() throws Exception {
    useVerifier();
    BigInteger genuine = send(lock, mint, RECIPIENT, COIN);
    net.deliver(A, B);
    net.forge(lock, mint, List.of(RouteChains.transfer(lock, COIN)));
    String forgedHash = Numeric.toHexStringNoPrefix(mint.wrapper().causeOf(TWO).send());
    List<String> sent = new CopyOnWriteArrayList<>();
    DialectProxy rpc = net.network.newRpc(B);
    rpc.setRules(
        List.of(call -> {
          if (call.is("eth_sendRawTransaction")) {
            sent.add(call.params().getString(0));
          }
          if (!call.is("eth_getLogs") || !call.params().encode().contains(address(mint).toHex())) {
            return null;
          }
          // The forged payout's log names the genuine entry.
          String logs = call.forward().encode();
          return new JsonObject(
              logs.replace(word(genuine.add(ONE)) + "\"]", word(genuine) + "\"]"));
        }));
    start(1, List.of(), List.of(URI.create(rpc.url())), /* hasPausePolicy= */ false);

    Map<String, String> alerts = pollAfter(Duration.ofSeconds(1));

    TestCli.assertContains(
        alerts.get("forged_payouts"), "2 (transfer " + A + "-" + B + "-" + genuine + ")");
    assertTrue(isConfirmed(mint, 1));
    assertEquals(1, sent.size());
    assertFalse(sent.getFirst().contains(forgedHash));
  }

  private static String word(BigInteger value) {
    return Numeric.toHexStringWithPrefixZeroPadded(value, 64);
  }

  @Test
  void aPayoutWaitsUntilAQuorumOfTheSourceHasFinalizedItsEntry() throws Exception {
    useVerifier();
    String before = "0x" + Long.toHexString(net.network.height(A));
    send(lock, mint, RECIPIENT, COIN);
    net.deliver(A, B);
    DialectProxy lagging = net.network.newRpc(A);
    lagging.setRules(
        List.of(call ->
            call.params().contains("finalized")
                ? call.request("eth_getBlockByNumber", before, false)
                    .put("id", call.json().getValue("id"))
                : null));
    start(
        2,
        List.of(net.file(A).rpc(), URI.create(lagging.url())),
        List.of(net.file(B).rpc(), URI.create(net.network.newRpc(B).url())),
        /* hasPausePolicy= */ false);

    pollAfter(Duration.ofSeconds(1));
    Map<String, String> alerts = pollAfter(Duration.ofDays(3));
    assertFalse(isConfirmed(mint, 1));
    TestCli.assertContains(alerts.get("unconfirmed"), "No quorum shows all of their entries");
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
      net.file(chain, lock).write(pathOf(chain));
      arguments.add(pathOf(chain).toString());
    }
    arguments.addAll(List.of("--key", TestCli.account(folder, "verifier", 5), "--head-age-max=0"));
    try (WatcherProcess process =
        WatcherProcess.start(
            folder,
            arguments,
            command -> ChildProcess.start("watch", command, folder, folder.resolve("watch.log")))) {
      waitForProcess(
          process.process()::logTail,
          Duration.ofMinutes(3),
          Duration.ofMillis(300),
          process::isUpToDate);
      net.file(B, mint).write(pathOf(B));
      send(lock, mint, RECIPIENT, COIN);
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
    setRoles(mint, KEY.address(), KEY.address());
    listed = List.of();
    start(1, List.of(), List.of(), /* hasPausePolicy= */ true);
    send(lock, mint, RECIPIENT, COIN);
    net.deliver(A, B);
    pollAfter(Duration.ofSeconds(1));

    new ListingFile(pathOf(A)).write(ListedApplications.NONE.withRoute(address(lock)));
    new ListingFile(pathOf(B)).write(ListedApplications.NONE.withRoute(address(mint)));
    pollAfter(Duration.ofSeconds(1));
    assertFalse(isConfirmed(mint, 1), "the file has not settled");
    pollAfter(Duration.ofSeconds(10));
    Map<String, String> alerts = pollAfter(Duration.ofHours(2));
    assertTrue(isConfirmed(mint, 1));
    TestCli.assertContains(alerts.get("change"), "the verifier of route " + address(mint).toHex());
    assertEquals(Set.of("change"), alerts.keySet(), alerts::toString);

    net.forge(lock, mint, List.of(RouteChains.transfer(lock, COIN)));
    pollAfter(Duration.ofSeconds(1));
    alerts = pollAfter(Duration.ofMinutes(2));
    assertTrue(isPaused());
    TestCli.assertContains(alerts.get("forged_payouts"), address(mint).toHex());

    new ListingFile(pathOf(B)).write(ListedApplications.NONE);
    pollAfter(Duration.ofSeconds(1));
    alerts = pollAfter(Duration.ofSeconds(10));
    TestCli.assertContains(
        alerts.get("change"), address(mint).toHex() + " on chain " + B + " is no longer watched");
    assertFalse(alerts.containsKey("forged_payouts"), alerts::toString);
    assertFalse(
        watcher.metrics().contains("{route=\"" + address(mint).toHex() + "\",stream=\"" + A));
  }

  @Test
  void anUnusableFileRaisesAnAlertAndDropsNoRoute() throws Exception {
    useVerifier();
    startVerifier();
    pollAfter(Duration.ofSeconds(1));
    String whole = Files.readString(pathOf(B));
    int list = whole.indexOf("\nroutes = ");
    Map<String, String> errors =
        Map.of(
            "",
            pathOf(B).toString(),
            whole.substring(0, list + 30),
            pathOf(B).toString(),
            whole.substring(0, list + 1),
            "cut off",
            whole.substring(0, list - 10),
            "cut off",
            Files.readString(pathOf(A)),
            "another chain");
    long payout = 0;
    for (Map.Entry<String, String> damaged : errors.entrySet()) {
      Files.writeString(pathOf(B), damaged.getKey());
      pollAfter(Duration.ofSeconds(1));
      TestCli.assertContains(
          pollAfter(Duration.ofSeconds(10)).get("unwatched"), damaged.getValue());
      send(lock, mint, RECIPIENT, COIN);
      net.deliver(A, B);
      pollAfter(Duration.ofSeconds(1));
      assertTrue(isConfirmed(mint, ++payout), damaged.getKey());
    }
    Files.delete(pathOf(B));
    TestCli.assertContains(pollAfter(Duration.ofSeconds(1)).get("unwatched"), "is missing");
    Files.writeString(pathOf(B), whole);
    assertEquals(Map.of(), pollAfter(Duration.ofSeconds(1)));
  }

  @Test
  void aVerifierWithoutFundsAlertsAndConfirmsOnceItIsFunded() throws Exception {
    useVerifier();
    fund(B, "0x1");
    send(lock, mint, RECIPIENT, COIN);
    net.deliver(A, B);
    startVerifier();

    Map<String, String> alerts = pollAfter(Duration.ofMinutes(1));
    TestCli.assertContains(alerts.get("verifier"), "and needs");
    TestCli.assertContains(alerts.get("unconfirmed"), "1 (transfer");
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
    setRoles(mint, KEY.address(), BridgeAddress.ZERO);
    start(1, List.of(), List.of(), /* hasPausePolicy= */ true);
    assertFalse(pollAfter(Duration.ofSeconds(1)).containsKey("guardian"));

    net.forge(lock, mint, List.of(RouteChains.transfer(lock, COIN.multiply(TWO))));
    pollAfter(Duration.ofSeconds(1));
    assertFalse(isPaused());
    Map<String, String> alerts = pollAfter(Duration.ofMinutes(2));

    assertTrue(isPaused(), alerts::toString);
    TestCli.assertContains(alerts.get("forged_payouts"), address(mint).toHex(), "1 (transfer");
    assertFalse(alerts.get("not_paused").contains(address(mint).toHex()), alerts::toString);

    mint.send(ZERO, mint.wrapper().setPaused(lock.chain().number(), false));
    pollAfter(Duration.ofSeconds(20));
    assertTrue(isPaused(), "there is no cooldown");
    pollAfter(Duration.ofDays(1));
    assertThrows(IOException.class, () -> release(mint, 1));
  }

  @Test
  void pausesOfRoutesShareABlockAndTheTokenBridgesPauseGoesFirst() throws Exception {
    List<TestRoute> routes =
        List.of(mint, net.deploy(B, RouteMode.ERC7802, 18), net.deploy(B, RouteMode.ERC7802, 18));
    ChainKey key = new ChainKey(key(0), List.of(net.file(B)), folder.resolve("confirmations"));
    KeyRoles roles = new KeyRoles(/* hasPausePolicy= */ true);
    StuckNonceCheck nonces = new StuckNonceCheck(InstantSource.system());
    List<Guardian> guardians = new ArrayList<>();
    for (TestRoute route : routes) {
      route.link(lock, COIN, ONE);
      Path records = folder.resolve(address(route).toHex());
      guardians.add(new RouteKey(key, address(route), new RsmId(A), records, nonces, roles));
    }
    Guardian own = new KeyGuardian(key, new RsmId(A), folder.resolve("own"), nonces, roles);
    // The network mines no block while its lock is held.
    synchronized (net.network) {
      pauseInTwoBlocks(routes, guardians, own);
    }
  }

  private void pauseInTwoBlocks(List<TestRoute> routes, List<Guardian> guardians, Guardian own)
      throws Exception {
    ChainClient chain = mint.chain().chain();
    String account = key(0).address().toHex();
    BigInteger first = chain.nonce(account);
    List<Future<?>> attempts = new ArrayList<>();
    chain.node().order("evm_setAutomine", false);
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      guardians.forEach(guardian -> attempts.add(startPause(threads, guardian)));
      BigInteger end = first.add(BigInteger.valueOf(routes.size()));
      waitForProcess("the routes' pauses", WITHIN_GRACE, () -> chain.nonce(account).equals(end));

      attempts.add(startPause(threads, own));
      String bridge = net.file(B).bridge().toHex();
      waitForProcess("the TokenBridge's pause", WITHIN_GRACE, () -> pool().contains(bridge));
      chain.node().order("evm_mine");
      assertTrue(chain.load(TokenBridge::load, bridge).isPaused(BigInteger.valueOf(A)).send());
      assertEquals(2, countPaused(routes), "the TokenBridge's pause has replaced only one");

      waitForProcess("the replaced pause", WITHIN_GRACE, () -> !chain.nonce(account).equals(end));
      chain.node().order("evm_mine");
      for (Future<?> attempt : attempts) {
        var _ = attempt.get(1, TimeUnit.MINUTES);
      }
      assertEquals(3, countPaused(routes));
      assertEquals(end.add(ONE), chain.nonce(account));
    } finally {
      threads.shutdownNow(); // After a failure, they would wait for a block.
      threads.close();
      chain.node().order("evm_mine");
      chain.node().order("evm_setAutomine", true);
    }
  }

  private static Future<?> startPause(ExecutorService threads, Guardian guardian) {
    return threads.submit(() -> {
      guardian.pause(Part.TOKEN_BRIDGE, 0);
      return true;
    });
  }

  private static String pool() throws IOException {
    String request = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"txpool_content\",\"params\":[]}";
    HttpEndpoint rpc = new HttpEndpoint(net.file(B).rpc(), WITHIN_GRACE, 1 << 20);
    return new String(rpc.post(request.getBytes(UTF_8)), UTF_8);
  }

  private static int countPaused(List<TestRoute> routes) throws Exception {
    int count = 0;
    for (TestRoute route : routes) {
      count += route.wrapper().isPaused(BigInteger.valueOf(A)).send() ? 1 : 0;
    }
    return count;
  }

  @Test
  void aRoutesPauseLeavesTheFundsForTheTokenBridgesPause() throws Exception {
    mint.link(lock, COIN, ONE);
    ChainKey key = new ChainKey(key(0), List.of(net.file(B)), folder.resolve("confirmations"));
    KeyRoles roles = new KeyRoles(/* hasPausePolicy= */ true);
    StuckNonceCheck nonces = new StuckNonceCheck(InstantSource.system());
    Guardian own = new KeyGuardian(key, new RsmId(A), folder.resolve("own"), nonces, roles);
    Guardian route = new RouteKey(key, address(mint), new RsmId(A), folder, nonces, roles);
    own.requireReady();
    BigInteger funds = mint.chain().chain().feePerGas().multiply(BigInteger.valueOf(200_000));
    net.network
        .rpc(B)
        .order("anvil_setBalance", key(0).address().toHex(), Numeric.encodeQuantity(funds));

    IOException refused = assertThrows(IOException.class, () -> route.pause(Part.TOKEN_BRIDGE, 0));
    TestCli.assertContains(refused.getMessage(), "and needs");
    own.pause(Part.TOKEN_BRIDGE, 0);
  }

  private boolean isPaused() throws Exception {
    return mint.wrapper().isPaused(lock.chain().number()).send();
  }
}
