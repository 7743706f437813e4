package dev.mallard.testnet.commands.audit;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.TestRoute.HOLDER;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TestToken;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.operations.flow.audit.SnapshotSeries;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * Audits a token route over three chains. It locks the native token on one chain, and has tokens
 * with 6 and 18 decimals on the other two.
 */
@Tag("system")
@Tag("daily")
final class RouteAuditTest {
  private static final long A = 7_321;
  private static final long B = 7_322;
  private static final long C = 7_323;
  private static final BigInteger MILLION = TEN.pow(6);
  private static final String ISSUER = Accounts.key(0).address().toHex();

  @AutoClose private static ChainNetwork net;

  @TempDir Path folder;
  private final Chains chains = new Chains(Access.COMMAND);
  private Map<Long, String> snapshots;
  private final List<TestRoute> listed = new ArrayList<>();
  private TestRoute lock;
  private TestRoute six;

  @BeforeAll
  static void connect(@TempDir Path home) throws IOException {
    net = new ChainNetwork(home);
    net.deployMesh(A, B, C);
  }

  @BeforeEach
  void deploy() throws IOException {
    snapshots = net.snapshot();
    lock = deploy(A, RouteMode.LOCK, 18);
    six = deploy(B, RouteMode.ERC7802, 6);
  }

  @AfterEach
  void revert() throws IOException {
    chains.close();
    net.revert(snapshots);
  }

  private TestRoute deploy(long chain, RouteMode mode, int decimals) throws IOException {
    listed.add(net.deployRoute(chain, mode, decimals));
    return listed.getLast();
  }

  /**
   * Connects two of a route's contracts to each other, with a rate limit of ten tokens that refills
   * in 1,000 s.
   */
  private static void link(TestRoute first, TestRoute second) throws IOException {
    for (TestRoute route : List.of(first, second)) {
      BigInteger capacity = TEN.pow(route.custody().decimals() + 1);
      route.link(route.equals(first) ? second : first, capacity, capacity.divide(TEN.pow(3)));
    }
  }

  private ChainFile file(long chain) throws IOException {
    return net.fileListing(chain, listed.toArray(TestRoute[]::new));
  }

  private AuditReport audit(long first, long second) throws IOException {
    return Audit.run(chains.open(file(first)), chains.open(file(second)), Optional.empty());
  }

  private void assertHonest() throws IOException {
    for (AuditReport report : List.of(audit(A, B), audit(B, C), audit(C, A))) {
      assertEquals(List.of(), report.mismatches());
      assertTrue(report.isOk());
    }
  }

  /** Runs a command with the files of the first two chains. */
  private Result command(String name, String... options) throws IOException {
    return mallard(words(name, options));
  }

  /** Runs the audit, checks its exit code and its JSON verdict, and returns its text. */
  private Result auditExiting(int code, String... options) throws IOException {
    mallard(words("audit", options)).expect(code);
    JsonObject json = new JsonObject(command("audit --json", options).text());
    assertEquals(code == 0, json.getBoolean("ok"));
    Result text = command("audit", options);
    json.getJsonArray("unverified").forEach(one -> text.prints("UNVERIFIED: " + one));
    return text;
  }

  private void setBalance(TestRoute route, BigInteger wei) throws IOException {
    long chain = route.chainId();
    net.rpc(chain).order("anvil_setBalance", route.address().toHex(), "0x" + wei.toString(16));
    net.chain(chain).advanceTime(Duration.ofSeconds(1), 3);
  }

  /** Audits through an RPC of the second chain that fails the calls which contain some text. */
  private AuditReport auditFailingOn(String text, Acknowledgement... acknowledged)
      throws IOException {
    DialectProxy rpc = net.newRpc(B);
    rpc.setRules(
        List.of(call ->
            call.is("eth_call") && call.params().encode().contains(text)
                ? DialectProxy.error(-32_000, "no such data")
                : null));
    return Audit.run(
        new SnapshotSeries(chains.open(file(A)), new RsmId(B)),
        new SnapshotSeries(chains.open(file(B).withRpc(URI.create(rpc.url()))), new RsmId(A)),
        Optional.empty(),
        List.of(acknowledged));
  }

  private String[] words(String name, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of(name.split(" ")));
    for (long chain : List.of(A, B)) {
      file(chain).write(folder.resolve(chain + ".toml"));
      words.add("--chain=" + folder.resolve(chain + ".toml"));
    }
    words.addAll(List.of(options));
    return words.toArray(String[]::new);
  }

  @Test
  void honestTrafficOverThreeChainsIsNeverAMismatch() throws Exception {
    TestRoute third = deploy(C, RouteMode.ERC7802, 18);
    link(lock, six);
    link(six, third);
    link(third, lock);
    lock.transfer(six, ISSUER, COIN.multiply(TEN).subtract(ONE));
    assertHonest();
    net.deliver(A, B);
    six.transfer(third, ISSUER, MILLION.multiply(TWO));
    net.deliver(B, C);
    third.transfer(lock, HOLDER, COIN);
    assertHonest();
    net.deliver(C, A);

    // The first transfer fails, because its recipient is the token's own contract. The second
    // transfer exceeds the rate limit.
    String refused = six.custody().token().toHex();
    BigInteger failed = lock.transfer(six, refused, COIN);
    lock.transfer(six, HOLDER, COIN.multiply(TEN));
    net.deliver(A, B);
    assertHonest();
    String prefix = "/transfer='" + A + "-" + B + "-";
    command("audit").prints(": 10 RT to " + HOLDER + ", due at", "holds 19.999999 ");
    command("audit --json")
        .has("/ok=true", "/shortfalls=[]", "/routes/0/roles/issuer='" + ISSUER + "'")
        .hasItem("/routes/0/awaitingRejection", prefix + failed + "'")
        .hasItem("/routes/1/waiting", "/id=1", prefix + failed.add(ONE) + "'", "/forged=false")
        .hasItem("/routes/0/links", "/chain=" + C, "/audited=false");

    // Any account can reject a transfer that was never sent.
    six.reject(lock, failed, refused, TWO);
    assertEquals(1, audit(A, B).routes().getFirst().awaitingRejection().size());
    six.reject(lock, failed, refused, COIN);
    assertEquals(List.of(), audit(A, B).routes().getFirst().awaitingRejection());
    BigInteger before = lock.balanceOf(HOLDER);
    net.deliver(B, A);
    net.chain(B).advanceTime(Duration.ofHours(1), 3);
    six.send(ZERO, six.wrapper().release(ONE));
    assertHonest();
    assertEquals(before.add(COIN), lock.balanceOf(HOLDER));
    command("recover status --json")
        .has("/ok=true", "/streams/0/steps=[]", "/streams/1/steps=[]", "/routes=");
  }

  @Test
  void forgedPaymentsAreNamed() throws Exception {
    link(lock, six);
    BigInteger paid = lock.transfer(six, ISSUER, COIN);
    net.deliver(A, B);
    net.deliver(B, A);
    net.forge(
        lock, six, List.of(lock.transferPayload(COIN), lock.transferPayload(COIN.multiply(TEN))));
    net.forge(six, lock, List.of(TestRoute.rejectionPayload(paid, COIN, ISSUER)));

    assertContains(
        String.join("\n", audit(A, B).mismatches()),
        "has made payments that the records on chain "
            + A
            + " contradict: 1 RT to "
            + Forger.ACCOUNT,
        "has waiting payouts that the records on chain " + A + " contradict: 10 RT",
        A + "-" + B + "-" + paid + " (both paid and refunded)");
    command("recover status")
        .prints(
            "Route "
                + six.address().toHex()
                + " on chain "
                + B
                + " needs its issuer: pause its link",
            "cancel 1 forged payout");
    mallard(words("recover status", "--from=" + A), "--json")
        .fails()
        .has("/routes/0/forgedPayouts=[1]", "/routes/0/isSafe=false");
  }

  @Test
  void aReplacedRouteNeedsNoIssuerInARecovery() throws Exception {
    link(lock, six);
    try (TestRoute next = six.deploySuccessor(net.file(B))) {
      six.send(ZERO, six.wrapper().setOpen(lock.chain().number(), false));
      six.send(ZERO, six.wrapper().handOver(next.address().toHex()));
    }
    net.forge(lock, six, List.of(lock.transferPayload(COIN)));
    assertFalse(
        mallard(words("recover status", "--from=" + A), "--json").fails().json().has("routes"));
  }

  @Test
  void anUnreadableRouteFailsTheRecoveryStatusOfAHealthyStream() throws Exception {
    link(lock, six);
    String[] status = words("recover status");
    mallard(status).succeeds();

    DialectProxy rpc = net.newRpc(B);
    rpc.setRules(
        List.of(call ->
            call.is("eth_call") && call.params().encode().contains(six.address().toHex())
                ? DialectProxy.error(-32_000, "no such data")
                : null));
    file(B).withRpc(URI.create(rpc.url())).write(folder.resolve(B + ".toml"));
    mallard(status, "--json")
        .fails("it could not be read")
        .lacksItem("/streams", "/ok=false")
        .hasItem("/routes", "/route='" + six.address().toHex() + "'", "/isSafe=false");
  }

  @Test
  void aLockMustHoldWhatItOwesUnlessTheShortfallIsAcknowledged() throws Exception {
    link(lock, six);
    lock.transfer(six, ISSUER, COIN);
    setBalance(lock, COIN.subtract(TEN));
    String value = A + ":" + lock.address().toHex() + ":10@" + B;

    command("audit").prints("MISMATCH: route", "but owes 1 ", value);
    command("audit", "--acknowledge-shortfall=" + value)
        .prints("Verdict: both streams are genuine");
  }

  @Test
  void aReserveMustHoldItsFundsLessWhatCirculates() throws Exception {
    TestRoute reserve = deploy(B, RouteMode.RESERVE, 18);
    link(lock, reserve);
    String account = reserve.address().toHex();
    ChainClient chain = reserve.chain().chain();
    var _ = chain.transact(Wallet.open(chain, 0), account, COIN.multiply(TEN), "0x");
    lock.transfer(reserve, HOLDER, COIN.multiply(TWO));
    net.deliver(A, B);
    reserve.transfer(lock, HOLDER, COIN);
    // This transfer exceeds both the rate limit and the native tokens that the destination's route
    // holds for payouts.
    BigInteger delayed = lock.transfer(reserve, HOLDER, COIN.multiply(TEN).subtract(ONE));
    net.deliver(A, B);
    net.deliver(B, A);

    BigInteger rest = COIN.multiply(TEN).subtract(COIN);
    AuditReport report = audit(A, B);
    assertTrue(report.isOk(), report.mismatches()::toString);
    RouteAccounts.Holding holding = report.routes().getLast().holding().orElseThrow();
    assertEquals(List.of(rest, rest), List.of(holding.balance().orElseThrow(), holding.owed()));
    assertContains(String.join("\n", report.warnings()), "less than its waiting payouts");
    assertEquals(
        A + "-" + B + "-" + delayed, report.routes().getLast().waiting().getFirst().transfer());

    setBalance(reserve, rest.subtract(TEN));
    command("audit --json")
        .hasItem(
            "/shortfalls",
            "/isAcknowledged=false",
            "/value='" + B + ":" + account + ":10@" + A + "'")
        .has("/ok=false");
  }

  @Test
  void aRouteWithTooManyRecordsIsUnverifiedButShowsItsShortfall() throws Exception {
    link(lock, six);
    lock.transfer(six, ISSUER, COIN);
    lock.transfer(six, ISSUER, COIN);
    net.deliver(A, B);
    auditExiting(69, "--route-records=1")
        .prints(
            "UNVERIFIED: route " + lock.address().toHex(),
            "--route-records all",
            "Verdict: none for the token routes named above",
            "TokenBridge's tokens are fully backed");
    auditExiting(0, "--route-records=all");
    mallard(words("audit", "--route-records=0")).expect(2);

    // The audit checks only one of the route's records, so the acknowledged loss may be in a record
    // that it has not checked.
    String acknowledgement = "--acknowledge-shortfall=" + A + ":" + lock.address().toHex() + ":20";
    auditExiting(69, "--route-records=1", acknowledgement);
    setBalance(lock, COIN);
    auditExiting(1, "--route-records=1")
        .prints("MISMATCH: route", "but owes 2 ", "the audit failed for the token routes")
        .omits("--acknowledge-shortfall");
    auditExiting(1, "--route-records=1", acknowledgement);
  }

  @Test
  void dustPayoutsCannotMakeAForgedPayoutPass() throws Exception {
    link(lock, six);
    six.setRoles(BridgeAddress.ZERO, Accounts.key(5).address());
    six.send(ZERO, six.wrapper().setLimit(lock.chain().number(), ZERO, ZERO));
    Bytes dust = lock.transferPayload(MILLION.pow(2));
    net.forge(lock, six, List.of(lock.transferPayload(COIN), dust));
    RouteBounds bounds = new RouteBounds(10, 1);
    AuditReport report =
        Audit.run(
            new SnapshotSeries(chains.open(file(A)), new RsmId(B), bounds),
            new SnapshotSeries(chains.open(file(B)), new RsmId(A), bounds),
            Optional.empty(),
            List.of());
    assertEquals(
        List.of(2L),
        report.routes().getLast().waiting().stream().map(RouteReport.Waiting::id).toList());
    assertContains(
        String.join("\n", report.unverified()), six.address().toHex(), "--route-records");
    command("audit --json", "--route-records=all")
        .hasItem("/routes/1/waiting", "/id=1", "/forged=true");
  }

  @Test
  void unreadableWaitingPayoutsHideNoShortfall() throws Exception {
    TestRoute reserve = deploy(B, RouteMode.RESERVE, 18);
    link(lock, reserve);
    ChainClient chain = reserve.chain().chain();
    var _ = chain.transact(Wallet.open(chain, 0), reserve.address().toHex(), COIN, "0x");
    reserve.send(ZERO, reserve.wrapper().setPaused(lock.chain().number(), true));
    lock.transfer(reserve, HOLDER, COIN);
    net.deliver(A, B);
    setBalance(reserve, TEN);
    AuditReport report = auditFailingOn(reserve.wrapper().causeOf(ONE).encodeFunctionCall());
    assertContains(
        String.join("\n", report.mismatches()), reserve.address().toHex(), "but owes 1 ");
    assertContains(String.join("\n", report.unverified()), "waiting payouts", "no such data");
    assertEquals(List.of(), report.routes().getFirst().awaitingRejection());
  }

  @Test
  void aLockIsCheckedAlthoughItsPeerIsUnreadable() throws Exception {
    link(lock, six);
    lock.transfer(six, ISSUER, COIN);
    setBalance(lock, COIN.subtract(TEN));
    String peer = six.address().toHex();
    AuditReport report = auditFailingOn(peer);
    assertContains(String.join("\n", report.mismatches()), lock.address().toHex(), "but owes 1 ");
    assertContains(String.join("\n", report.unverified()), peer, "could not be read");
    assertFalse(report.unverified().toString().contains("not a listed route"));
    assertEquals(Optional.empty(), report.shortfalls().getFirst().value());

    String value = A + ":" + lock.address().toHex();
    assertEquals(
        List.of(), auditFailingOn(peer, Acknowledgement.parse(value + ":11")).mismatches());
    assertEquals(1, auditFailingOn(peer, Acknowledgement.parse(value + ":9")).mismatches().size());
  }

  @Test
  void aBalanceThatRevertsIsUnverifiedAndNoShortfall() throws Exception {
    BridgedChain origin = net.chain(A);
    Wallet issuer = Wallet.open(origin.client, 0);
    String address =
        origin.client.deploy(
            issuer, TestToken.BINARY, List.of(new Utf8String("T"), new Utf8String("T")));
    TestToken token = origin.client.load(TestToken::load, address);
    try (TestRoute locking =
        TestRoute.deploy(net.file(A), RouteMode.LOCK, BridgeAddress.fromHex(address), 18)) {
      listed.add(locking);
      link(locking, six);
      String bridge = origin.bridge().getContractAddress();
      transact(origin, address, ZERO, token.mint(ISSUER, COIN.multiply(TWO)));
      transact(origin, address, ZERO, token.approve(locking.address().toHex(), COIN));
      transact(origin, address, ZERO, token.approve(bridge, COIN));
      locking.transfer(six, HOLDER, COIN);
      transact(origin, bridge, ZERO, origin.bridge().registerHome(address));
      BigInteger to = six.chain().number();
      BigInteger fee = origin.bridge().quote(to, ZERO, ZERO).send();
      transact(
          origin,
          bridge,
          fee,
          origin.bridge().send(address, to, HOLDER, COIN, ZERO, ZERO, new byte[0], HOLDER, ZERO));
      assertTrue(audit(A, B).isOk());

      // The code reverts with the error 0xdeadbeef.
      origin.rpc.order("anvil_setCode", address, "0x63deadbeef6000526004601cfd");
      origin.advanceTime(Duration.ofSeconds(1), 3);
      AuditReport report = audit(A, B);
      assertEquals(List.of(), report.mismatches());
      assertEquals(List.of(), report.shortfalls());
      assertEquals(2, report.unverified().size(), report.unverified()::toString);
      report.unverified().forEach(one -> assertContains(one, "balanceOf reverts", "deadbeef"));
      Result text = auditExiting(69).prints("holds an unknown amount").omits("  shortfall");
      command("route status").prints("Unverified: the balance of", "balanceOf reverts");
      assertContains(
          watcherAlerts().getOrDefault("unaudited", "no alert"),
          "the TokenBridge",
          locking.address().toHex(),
          "deadbeef");

      // A token that never recovers can be written off, so that the audit passes again.
      listed.clear();
      String writeOff = "--acknowledge-shortfall " + A + ":" + address + ":" + COIN + "@" + B;
      text.prints(writeOff);
      auditExiting(0, writeOff.replace(' ', '='));
    }
  }

  /** Returns the alerts of a new watcher's first poll. */
  private Map<String, String> watcherAlerts() throws IOException {
    List<WatchedEndpoints> watched =
        List.of(
            new WatchedEndpoints(List.of(file(A)), Optional.empty()),
            new WatchedEndpoints(List.of(file(B)), Optional.empty()));
    Instant now = chains.open(file(A)).time();
    try (SteppedWatcher watcher =
        new SteppedWatcher(folder.resolve("watcher"), chains, watched, 1, Duration.ZERO, now)) {
      watcher.poll(now);
      return watcher.alerts();
    }
  }

  private static void transact(
      BridgedChain chain, String to, BigInteger wei, RemoteFunctionCall<?> call)
      throws IOException {
    var _ = chain.client.transact(Wallet.open(chain.client, 0), to, wei, call.encodeFunctionCall());
  }

  @Test
  void anUnreadableRouteHidesNothingElse() throws Exception {
    link(lock, six);
    TestRoute other = deploy(A, RouteMode.ERC7802, 6);
    other.link(six, TEN, ONE);
    String broken = lock.address().toHex();
    DialectProxy rpc = net.newRpc(A);
    for (String method : List.of("eth_call", "eth_getLogs")) {
      rpc.setRules(
          List.of(call ->
              call.is(method) && call.params().encode().contains(broken)
                  ? DialectProxy.error(-32_000, "no such data")
                  : null));

      AuditReport report =
          Audit.run(
              chains.open(file(A).withRpc(URI.create(rpc.url()))),
              chains.open(file(B)),
              Optional.empty());

      assertContains(String.join("\n", report.unverified()), broken, "could not be read");
      assertEquals(1, report.mismatches().size(), report.mismatches()::toString);
      assertContains(report.mismatches().getFirst(), "which links another contract");
      assertFalse(report.tokens().isEmpty());
    }
  }

  @Test
  void wrongLinksCodeAndRolesAreNamed() throws Exception {
    lock.link(six, TEN, ONE);
    String peer = lock.address().toHex();
    six.send(ZERO, six.wrapper().link(lock.chain().number(), peer, TEN, true, TEN, ONE));
    lock.setRoles(BridgeAddress.ZERO, Accounts.key(5).address());
    TestRoute firstLock = deploy(A, RouteMode.LOCK, 18);
    TestRoute secondLock = deploy(B, RouteMode.LOCK, 18);
    BigInteger decimals = BigInteger.valueOf(18);
    firstLock.send(
        ZERO,
        firstLock
            .wrapper()
            .link(six.chain().number(), secondLock.address().toHex(), decimals, false, TEN, ONE));
    deploy(A, RouteMode.ERC7802, 6).link(six, TEN, ONE);
    deploy(A, RouteMode.ERC7802, 6).link(net.deployRoute(B, RouteMode.ERC7802, 6), TEN, ONE);
    ChainFile file = file(B);

    AuditReport report =
        Audit.run(
            chains.open(file(A)),
            chains.open(file.with(file.applications().withRoute(file.bridge()))),
            Optional.empty());

    assertContains(
        String.join("\n", report.mismatches()),
        "with 10 decimals, but its token has 18",
        "but its mode is lock",
        "more than one lock",
        "which links another contract",
        file.bridge().toHex() + " on chain " + B + " does not have the code");
    assertContains(
        String.join("\n", report.warnings()),
        "does not link it yet",
        six.address().toHex() + " on chain " + B + " has no verifier");
    assertContains(String.join("\n", report.unverified()), "is not a listed route there");
    command("audit").prints("the audit failed for the token routes named above");
  }

  @Test
  void aRepeatedAuditReadsOnlyTheNewLogsOfARoute() throws Exception {
    link(lock, six);
    lock.transfer(six, ISSUER, COIN);
    List<Long> starts = new CopyOnWriteArrayList<>();
    DialectProxy rpc = net.newRpc(A);
    String route = lock.address().toHex().substring(2);
    rpc.setRules(
        List.of(call -> {
          if (call.is("eth_getLogs") && call.params().encode().contains(route)) {
            starts.add(call.logBlock("fromBlock"));
          }
          return null;
        }));
    var first =
        new SnapshotSeries(chains.open(file(A).withRpc(URI.create(rpc.url()))), new RsmId(B));
    var second = new SnapshotSeries(chains.open(file(B)), new RsmId(A));
    long block = Audit.run(first, second, Optional.empty(), List.of()).chains().getFirst().block();
    starts.clear();
    lock.transfer(six, ISSUER, COIN);
    net.deliver(A, B);

    AuditReport report = Audit.run(first, second, Optional.empty(), List.of());

    assertEquals(List.of(), report.mismatches());
    assertEquals(COIN.multiply(TWO), report.routes().getFirst().holding().orElseThrow().owed());
    assertEquals(block + 1, Collections.min(starts));
  }
}
