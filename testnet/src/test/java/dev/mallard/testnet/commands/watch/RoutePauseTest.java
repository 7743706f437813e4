package dev.mallard.testnet.commands.watch;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.operations.family.model.route.RouteMode.ERC7802;
import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Accounts.key;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static java.math.BigInteger.ONE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.route.RouteGuard;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.pause.CooldownException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.operations.flow.audit.SnapshotSeries;
import dev.mallard.operations.flow.send.StuckNonceCheck;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.watcher.key.ChainKey;
import dev.mallard.watcher.key.Guardian;
import dev.mallard.watcher.key.KeyGuardian;
import dev.mallard.watcher.key.KeyRoles;
import dev.mallard.watcher.key.RouteKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/**
 * Tests how several pauses that one key sends share that key's nonces and funds, and when a token
 * route's pause may end.
 */
@Tag("system")
@Tag("daily")
final class RoutePauseTest {
  private static final long A = 7_321;
  private static final long B = 7_322;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String ACCOUNT = key(0).address().toHex();

  @AutoClose private static ChainNetwork net;
  private static String issuer;

  @TempDir Path folder;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final KeyRoles roles = new KeyRoles(/* hasPausePolicy= */ true);
  private final StuckNonceCheck nonces = new StuckNonceCheck(InstantSource.system());
  private final List<TestRoute> routes = new ArrayList<>();
  private Map<Long, String> snapshots;
  private ChainClient chain;
  private ChainKey key;

  @BeforeAll
  static void connect(@TempDir Path home) throws IOException {
    net = new ChainNetwork(home);
    net.deployMesh(A, B);
    issuer = Accounts.keystore(home, "issuer", 0);
  }

  @BeforeEach
  void deploy() throws Exception {
    snapshots = net.snapshot();
    TestRoute lock = net.deployRoute(A, RouteMode.LOCK, 18);
    for (int i = 0; i < 3; i++) {
      routes.add(net.deployRoute(B, ERC7802, 18));
      routes.getLast().link(lock, COIN, ONE);
    }
    chain = routes.getFirst().chain().chain();
    sendThrough(net.fileListing(B));
  }

  @AfterEach
  void revert() throws IOException {
    threads.shutdownNow(); // After a failure, they would wait for a block.
    threads.close();
    chain.node().order("anvil_dropAllTransactions");
    net.revert(snapshots);
  }

  private void sendThrough(ChainFile file) {
    key = new ChainKey(key(0), List.of(file), folder.resolve("confirmations"));
  }

  private Guardian routeGuardian(int index) {
    Path records = folder.resolve("route-" + index);
    return new RouteKey(key, routes.get(index).address(), new RsmId(A), records, nonces, roles);
  }

  private Guardian bridgeGuardian(long source) {
    return new KeyGuardian(key, new RsmId(source), folder.resolve("own-" + source), nonces, roles);
  }

  private Future<?> startPause(Guardian guardian) {
    return threads.submit(() -> {
      guardian.pause(Part.TOKEN_BRIDGE, 0);
      return true;
    });
  }

  /**
   * Runs the work while transactions stay in the pool, and then mines a block. It holds the lock on
   * {@code net}, which stops the network's own mining.
   */
  private void withoutMining(Callable<?> work) throws Exception {
    synchronized (net) {
      chain.node().order("evm_setAutomine", false);
      try {
        var _ = work.call();
      } finally {
        chain.node().order("evm_mine");
        chain.node().order("evm_setAutomine", true);
      }
    }
  }

  /**
   * Returns the recipient of each transaction in the pool by its nonce, including transactions that
   * are queued behind a missing nonce.
   */
  private static Map<Long, String> pool() throws IOException {
    String request = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"txpool_content\",\"params\":[]}";
    byte[] response =
        new HttpEndpoint(net.fileListing(B).rpc(), TIMEOUT, 1 << 20).post(request.getBytes(UTF_8));
    JsonObject content = new JsonObject(new String(response, UTF_8)).getJsonObject("result");
    Map<Long, String> recipients = new HashMap<>();
    for (String part : List.of("pending", "queued")) {
      for (String sender : content.getJsonObject(part).fieldNames()) {
        JsonObject sent = content.getJsonObject(part).getJsonObject(sender);
        for (String nonce : sent.fieldNames()) {
          recipients.put(Long.valueOf(nonce), sent.getJsonObject(nonce).getString("to"));
        }
      }
    }
    return recipients;
  }

  private int countPaused() throws Exception {
    int count = 0;
    for (TestRoute route : routes) {
      count += route.wrapper().isPaused(BigInteger.valueOf(A)).send() ? 1 : 0;
    }
    return count;
  }

  private void setFundsFor(long gas) throws IOException {
    chain.refresh(); // A cached price may be older than the last blocks.
    BigInteger funds = chain.feePerGas().multiply(BigInteger.valueOf(gas));
    net.rpc(B).order("anvil_setBalance", ACCOUNT, Numeric.encodeQuantity(funds));
  }

  @Test
  void pausesOfRoutesShareABlockAndTheTokenBridgesPauseGoesFirst() throws Exception {
    long first = chain.nonce(ACCOUNT).longValueExact();
    String bridge = net.fileListing(B).bridge().toHex();
    List<Future<?>> attempts = new ArrayList<>();
    withoutMining(() -> {
      for (int i = 0; i < routes.size(); i++) {
        attempts.add(startPause(routeGuardian(i)));
      }
      waitForProcess("the routes' pauses", TIMEOUT, () -> pool().size() == 3);
      Map<Long, String> expected = pool();
      assertEquals(Set.of(first, first + 1, first + 2), expected.keySet());
      assertEquals(
          routes.stream().map(route -> route.address().toHex()).collect(Collectors.toSet()),
          Set.copyOf(expected.values()));

      attempts.add(startPause(bridgeGuardian(A)));
      waitForProcess("the TokenBridge's pause", TIMEOUT, () -> pool().containsValue(bridge));
      String replaced = expected.put(first, bridge);
      Map<Long, String> pooled = pool();
      pooled.remove(first + 3, replaced); // Its repeat may have arrived already.
      assertEquals(expected, pooled);
      chain.node().order("evm_mine");
      assertTrue(chain.load(TokenBridge::load, bridge).isPaused(BigInteger.valueOf(A)).send());
      assertEquals(2, countPaused(), "the TokenBridge's pause has replaced only one");

      waitForProcess("the replaced pause", TIMEOUT, () -> pool().containsKey(first + 3));
      assertEquals(Map.of(first + 3, replaced), pool());
      return true;
    });
    for (Future<?> attempt : attempts) {
      var _ = attempt.get(1, TimeUnit.MINUTES);
    }
    assertEquals(3, countPaused());
    assertEquals(first + 4, chain.nonce(ACCOUNT).longValueExact());
  }

  @Test
  void aPauseBehindARefusedOneTakesItsNonce() throws Exception {
    long first = chain.nonce(ACCOUNT).longValueExact();
    String refusedRoute = Numeric.cleanHexPrefix(routes.getFirst().address().toHex());
    CompletableFuture<Void> isBroadcast = new CompletableFuture<>();
    CompletableFuture<Void> mayRefuse = new CompletableFuture<>();
    DialectProxy rpc = net.newRpc(B);
    rpc.setRules(
        List.of(call -> {
          if (!call.is("eth_sendRawTransaction")
              || !call.params().getString(0).contains(refusedRoute)) {
            return null;
          }
          isBroadcast.complete(null);
          mayRefuse.join();
          return DialectProxy.error(-32_000, "insufficient funds for gas * price + value");
        }));
    sendThrough(net.fileListing(B).withRpc(URI.create(rpc.url())));

    Future<?> refused = startPause(routeGuardian(0));
    Future<?> next;
    try {
      isBroadcast.get(1, TimeUnit.MINUTES);
      next = startPause(routeGuardian(1));
      waitForProcess("a pause behind the gap", TIMEOUT, () -> pool().containsKey(first + 1));
    } finally {
      mayRefuse.complete(null);
    }

    assertThrows(ExecutionException.class, () -> refused.get(1, TimeUnit.MINUTES));
    var _ = next.get(1, TimeUnit.MINUTES);
    assertTrue(routes.get(1).wrapper().isPaused(BigInteger.valueOf(A)).send());
  }

  @Test
  void aRoutesPauseLeavesFundsAlsoWhileTheTokenBridgeCannotBePaused() throws Exception {
    Guardian own = bridgeGuardian(A);
    own.requireReady();
    assertKeepsReserve();

    own.pause(Part.TOKEN_BRIDGE, 0); // With the funds that the route's pause was refused.
    assertKeepsReserve();

    setFundsFor(10_000_000);
    String bridge = net.fileListing(B).bridge().toHex();
    TokenBridge contract = chain.load(TokenBridge::load, bridge);
    var _ =
        Wallet.open(chain, 0)
            .send(contract, BigInteger.ZERO, contract.setPaused(BigInteger.valueOf(A), false));
    assertThrows(CooldownException.class, () -> own.pause(Part.TOKEN_BRIDGE, 0));
    assertKeepsReserve();
    assertEquals(0, countPaused());
  }

  @Test
  void pausesInFlightCountAgainstTheTokenBridgesReserve() throws Exception {
    bridgeGuardian(A).requireReady();
    WritableChain guardian = new WritableChain(net.fileListing(B), chain, Wallet.open(chain, 0));
    long pause =
        new RouteGuard(guardian, routes.getFirst().address(), new RsmId(A)).planPause().cost();
    withoutMining(() -> {
      setFundsFor(250_000 + pause * 3 / 2); // The reserve, and one and a half pauses of a route.
      Future<?> affordable = startPause(routeGuardian(0));
      waitForProcess("the first pause", TIMEOUT, () -> affordable.isDone() || pool().size() == 1);
      Future<?> excess = startPause(routeGuardian(1));
      waitForProcess("the second pause", TIMEOUT, () -> excess.isDone() || pool().size() > 1);
      assertEquals(1, pool().size());
      assertContains(assertThrows(ExecutionException.class, excess::get).getMessage(), "and needs");
      chain.node().order("evm_mine");
      return affordable.get(1, TimeUnit.MINUTES);
    });
  }

  @Test
  void aLinkResumesOnlyOnceNoForgedPayoutCouldRevive() throws Exception {
    Link old =
        new Link(net.deployRoute050(A, RouteMode.LOCK, 18), net.deployRoute050(B, ERC7802, 18));
    Link current =
        new Link(net.deployRoute(A, RouteMode.LOCK, 18), net.deployRoute(B, ERC7802, 18));
    List<String> files = open(old, current);
    old.send();
    String genuine = current.send();
    net.deliver(A, B);
    old.forge();
    current.forge();
    String resume = "route resume --accept no-evidence,stream-unchecked ";
    String cancel = "route cancel --all-from " + A + " ";
    for (Link link : List.of(old, current)) {
      mallard(asIssuer(resume + link.options(), files))
          .fails("did not send", "1 forged payout", "`mallard " + cancel + link.options() + "`");
    }

    net.reanchor(A, B);
    String attention = "cancel 1 forged payout";
    String recover = "recover run --confirm slash --accept reorg --from " + A;
    mallard(asIssuer(recover, files)).succeeds("done: unwind", attention);

    mallard(asIssuer(resume + current.options(), files)).succeeds();
    mallard(asIssuer(resume + old.options(), files))
        .fails("1 forged payout", "`mallard " + cancel + old.options() + "`");
    mallard(asIssuer(resume + old.options(), files.subList(1, 2))).fails("2 forged payouts");
    mallard(asIssuer(resume + old.options() + " --despite-forgery --dry-run", files))
        .succeeds("warning: a forgery");
    mallard(words("recover status --from " + A, files)).fails(attention);
    mallard(asIssuer(recover, files), "--json")
        .succeeds()
        .has("/ok=false", "/routes/0/forgedPayouts=[2]");

    assertEquals(2, transactionsOf(asIssuer(cancel + old.options(), files)));
    mallard(asIssuer(resume + old.options(), files)).succeeds();
    net.deliver(A, B);
    mallard(words("recover status --from " + A, files)).succeeds();
    mallard(words("message " + genuine, files)).prints("cancelled", "mallard claim");
  }

  @Test
  void theStatusAsksForNoTopUpOfForgedOrVoidPayouts() throws Exception {
    Link old =
        new Link(
            net.deployRoute050(A, RouteMode.LOCK, 18),
            net.deployRoute050(B, RouteMode.RESERVE, 18));
    List<String> files = open(old);
    old.forge();
    String status = "route status --json";
    String forged = mallard(words(status, files)).text();
    assertContains(forged, "may be forged");
    for (String text : List.of(forged, mallard(words(status, files.subList(1, 2))).text())) {
      assertContains(text, "\"transfer\"");
      assertFalse(text.contains("--reserve") || text.contains("\"missing\""), text);
    }

    net.reanchor(A, B);
    mallard(asIssuer("recover run --confirm slash --accept reorg --from " + A, files)).succeeds();
    mallard(words(status, files)).prints("\"transfer\"", "is empty").omits("lacks");
  }

  @Test
  void oneTransactionCancelsAllPayoutsOfALink() throws Exception {
    Link link = new Link(net.deployRoute(A, RouteMode.LOCK, 18), net.deployRoute(B, ERC7802, 18));
    List<String> files = open(link);
    String[] cancel = asIssuer("route cancel --all-from " + A, files);
    for (int round = 0; round < 2; round++) {
      link.send();
      String last = link.send();
      net.deliver(A, B);

      assertEquals(1, transactionsOf(cancel));
      assertEquals(0, transactionsOf(cancel));
      mallard(words("message " + last, files)).prints("cancelled", "mallard claim");
    }

    try (Chains chains = new Chains(Access.COMMAND)) {
      RouteBounds bounds = new RouteBounds(100, 1);
      AuditReport audit =
          Audit.run(
              new SnapshotSeries(chains.open(net.fileListing(A, link.lock)), new RsmId(B), bounds),
              new SnapshotSeries(chains.open(net.fileListing(B, link.mint)), new RsmId(A), bounds),
              Optional.empty(),
              List.of());
      assertEquals(List.of(), audit.unverified());
      assertEquals(4, audit.routes().getFirst().awaitingRejection().size());
    }
  }

  /**
   * A token route's two contracts: one locks tokens on the first chain, and the other mints the
   * route's own token on the second.
   */
  private record Link(TestRoute lock, TestRoute mint) {
    String send() throws Exception {
      return A + "-" + B + "-" + lock.transfer(mint, TestRoute.HOLDER, COIN);
    }

    void forge() throws Exception {
      net.forge(lock, mint, List.of(lock.transferPayload(COIN)));
    }

    String options() {
      return "--at " + B + " --route " + mint.address().toHex();
    }
  }

  /**
   * Connects each route's two contracts and pauses its payouts. Returns the {@code --chain} options
   * for chain files that list these routes.
   */
  private List<String> open(Link... links) throws IOException {
    List<TestRoute> listed = new ArrayList<>();
    for (Link link : links) {
      link.lock.link(link.mint, Accounts.tokens(10), ONE);
      link.mint.link(link.lock, Accounts.tokens(10), ONE);
      link.mint.send(BigInteger.ZERO, link.mint.wrapper().setPaused(BigInteger.valueOf(A), true));
      listed.addAll(List.of(link.lock, link.mint));
    }
    List<String> options = new ArrayList<>();
    for (long id : List.of(A, B)) {
      net.fileListing(id, listed.toArray(TestRoute[]::new)).write(folder.resolve(id + ".toml"));
      options.add("--chain=" + folder.resolve(id + ".toml"));
    }
    return options;
  }

  private static String[] words(String command, List<String> files) {
    return (command + " " + String.join(" ", files)).split(" ", -1);
  }

  private static String[] asIssuer(String command, List<String> files) {
    return words(command + " --yes --key " + issuer, files);
  }

  private long transactionsOf(String[] command) throws IOException {
    BigInteger before = chain.nonce(ACCOUNT);
    mallard(command).succeeds();
    return chain.nonce(ACCOUNT).subtract(before).longValueExact();
  }

  /**
   * Asserts that a route's pause is refused if the key would have too few funds left to pause the
   * TokenBridge. It stops the network's mining meanwhile, because each empty block would lower the
   * base fee.
   */
  private void assertKeepsReserve() throws IOException {
    synchronized (net) {
      setFundsFor(200_000);
      IOException refused =
          assertThrows(IOException.class, () -> routeGuardian(0).pause(Part.TOKEN_BRIDGE, 0));
      assertContains(refused.getMessage(), "and needs");
    }
  }
}
