package dev.mallard.testnet.app;

import static dev.mallard.testnet.app.RouteChains.HOLDER;
import static dev.mallard.testnet.app.RouteChains.address;
import static dev.mallard.testnet.app.RouteChains.send;
import static dev.mallard.testnet.app.TestCli.assertContains;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.family.Access;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.model.audit.AuditReport;
import dev.mallard.bridge.family.model.audit.RouteAccounts;
import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.bridge.flow.audit.Audit;
import dev.mallard.bridge.flow.audit.SnapshotSeries;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Audits a route over three chains: a lock of the native token, and tokens of 6 and 18 decimals.
 */
@Tag("system")
@Tag("daily")
final class RouteAuditTest {
  private static final long A = 7_321;
  private static final long B = 7_322;
  private static final long C = 7_323;
  private static final BigInteger COIN = RecoveryChain.COIN;
  private static final BigInteger MILLION = TEN.pow(6);
  private static final String ISSUER = RouteChains.key(0).address().toHex();

  private static RouteChains net;

  @TempDir Path folder;
  private final Chains chains = new Chains(Access.COMMAND);
  private Map<Long, String> snapshots;
  private final List<TestRoute> listed = new ArrayList<>();
  private TestRoute lock;
  private TestRoute six;

  @BeforeAll
  static void connect(@TempDir Path home) throws IOException {
    net = new RouteChains(home, A, B, C);
  }

  @AfterAll
  static void stop() {
    net.close();
  }

  @BeforeEach
  void deploy() throws IOException {
    snapshots = net.network.snapshot();
    lock = deploy(A, RouteMode.LOCK, 18);
    six = deploy(B, RouteMode.ERC7802, 6);
  }

  @AfterEach
  void revert() throws IOException {
    chains.close();
    net.network.revert(snapshots);
  }

  private TestRoute deploy(long chain, RouteMode mode, int decimals) throws IOException {
    listed.add(net.deploy(chain, mode, decimals));
    return listed.getLast();
  }

  /** Links two contracts with a limit of ten tokens, which refills in 1,000 s. */
  private static void link(TestRoute first, TestRoute second) throws IOException {
    for (TestRoute route : List.of(first, second)) {
      BigInteger capacity = TEN.pow(route.custody().decimals() + 1);
      route.link(route.equals(first) ? second : first, capacity, capacity.divide(TEN.pow(3)));
    }
  }

  private ChainFile file(long chain) throws IOException {
    return net.file(chain, listed.toArray(TestRoute[]::new));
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
  private String command(String name, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of(name.split(" ")));
    for (long chain : List.of(A, B)) {
      file(chain).write(folder.resolve(chain + ".toml"));
      words.add("--chain=" + folder.resolve(chain + ".toml"));
    }
    words.addAll(List.of(options));
    return TestCli.output(words.toArray(String[]::new));
  }

  @Test
  void honestTrafficOverThreeChainsIsNeverAMismatch() throws Exception {
    TestRoute third = deploy(C, RouteMode.ERC7802, 18);
    link(lock, six);
    link(six, third);
    link(third, lock);
    send(lock, six, ISSUER, COIN.multiply(TEN).subtract(ONE));
    assertHonest();
    net.deliver(A, B);
    send(six, third, ISSUER, MILLION.multiply(TWO));
    net.deliver(B, C);
    send(third, lock, HOLDER, COIN);
    assertHonest();
    net.deliver(C, A);

    // The first fails, because no token may go to its own contract. The second exceeds the limit.
    String refused = six.custody().token().toHex();
    BigInteger failed = send(lock, six, refused, COIN);
    send(lock, six, HOLDER, COIN.multiply(TEN));
    net.deliver(A, B);
    assertHonest();
    assertContains(
        command("audit"),
        A + "-" + B + "-" + failed + " has failed, and awaits a rejection",
        "payout 1 of " + A + "-" + B + "-" + failed.add(ONE) + ": 10 RT to " + HOLDER + ", due at",
        "holds 19.999999 ",
        "issuer " + ISSUER,
        "which this audit does not cover",
        "Verdict: every token is fully backed");
    assertContains(command("audit", "--json"), "awaitingRejection", "\"forged\"");

    // Any account can reject a transfer that was never sent.
    RouteChains.reject(six, lock, failed, refused, TWO);
    assertEquals(1, audit(A, B).routes().getFirst().awaitingRejection().size());
    RouteChains.reject(six, lock, failed, refused, COIN);
    assertEquals(List.of(), audit(A, B).routes().getFirst().awaitingRejection());
    BigInteger before = RouteChains.balance(lock, HOLDER);
    net.deliver(B, A);
    net.chain(B).advanceTime(Duration.ofHours(1));
    six.send(ZERO, six.wrapper().release(ONE));
    assertHonest();
    assertEquals(before.add(COIN), RouteChains.balance(lock, HOLDER));
    String recovery = command("recover status");
    assertContains(recovery, "the Inbox agrees with the Outbox");
    assertFalse(recovery.contains("Next:") || recovery.contains("issuer"), recovery);
  }

  @Test
  void forgedPaymentsAreNamed() throws Exception {
    link(lock, six);
    BigInteger paid = send(lock, six, ISSUER, COIN);
    net.deliver(A, B);
    net.deliver(B, A);
    net.forge(
        lock,
        six,
        List.of(RouteChains.transfer(lock, COIN), RouteChains.transfer(lock, COIN.multiply(TEN))));
    net.forge(six, lock, List.of(RouteChains.rejection(paid, COIN, ISSUER)));

    assertContains(
        String.join("\n", audit(A, B).mismatches()),
        "has made payments that the records on chain "
            + A
            + " contradict: 1 RT to "
            + Forger.ACCOUNT,
        "has waiting payouts that the records on chain " + A + " contradict: 10 RT",
        A + "-" + B + "-" + paid + " (both paid and refunded)");
    assertContains(
        command("recover status"),
        "Route " + address(six).toHex() + " on chain " + B + " needs its issuer: pause its link",
        "cancel 1 forged payout");
  }

  @Test
  void aLockMustHoldWhatItOwesUnlessTheShortfallIsAcknowledged() throws Exception {
    link(lock, six);
    send(lock, six, ISSUER, COIN);
    net.network
        .rpc(A)
        .order("anvil_setBalance", address(lock).toHex(), "0x" + COIN.subtract(TEN).toString(16));
    net.chain(A).advanceTime(Duration.ofSeconds(1));
    String value = A + ":" + address(lock).toHex() + ":10@" + B;

    assertContains(command("audit"), "MISMATCH: route", "but owes 1 ", value);
    assertContains(
        command("audit", "--acknowledge-shortfall=" + value), "Verdict: both streams are genuine");
  }

  @Test
  void aReserveMustHoldItsFundsLessWhatCirculates() throws Exception {
    TestRoute reserve = deploy(B, RouteMode.RESERVE, 18);
    link(lock, reserve);
    String account = address(reserve).toHex();
    ChainClient chain = reserve.chain().chain();
    var _ = chain.transact(Wallet.open(chain, 0), account, COIN.multiply(TEN), "0x");
    send(lock, reserve, HOLDER, COIN.multiply(TWO));
    net.deliver(A, B);
    send(reserve, lock, HOLDER, COIN);
    // This one exceeds both the rate limit and the reserve.
    BigInteger delayed = send(lock, reserve, HOLDER, COIN.multiply(TEN).subtract(ONE));
    net.deliver(A, B);
    net.deliver(B, A);

    BigInteger rest = COIN.multiply(TEN).subtract(COIN);
    AuditReport report = audit(A, B);
    assertTrue(report.isOk(), report.mismatches()::toString);
    RouteAccounts.Holding holding = report.routes().getLast().holding().orElseThrow();
    assertEquals(List.of(rest, rest), List.of(holding.balance(), holding.owed()));
    assertContains(String.join("\n", report.warnings()), "less than its waiting payouts");
    assertEquals(
        A + "-" + B + "-" + delayed, report.routes().getLast().waiting().getFirst().transfer());

    net.network.rpc(B).order("anvil_setBalance", account, "0x" + rest.subtract(TEN).toString(16));
    net.chain(B).advanceTime(Duration.ofSeconds(1));
    assertContains(command("audit"), "MISMATCH: route " + account, B + ":" + account + ":10@" + A);
  }

  @Test
  void anUnreadableRouteHidesNothingElse() throws Exception {
    link(lock, six);
    TestRoute other = deploy(A, RouteMode.ERC7802, 6);
    other.link(six, TEN, ONE);
    String broken = address(lock).toHex();
    DialectProxy rpc = net.network.newRpc(A);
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
    String peer = address(lock).toHex();
    six.send(ZERO, six.wrapper().link(lock.chain().number(), peer, TEN, true, TEN, ONE));
    RouteChains.setRoles(lock, BridgeAddress.ZERO, RouteChains.key(5).address());
    TestRoute firstLock = deploy(A, RouteMode.LOCK, 18);
    TestRoute secondLock = deploy(B, RouteMode.LOCK, 18);
    BigInteger decimals = BigInteger.valueOf(18);
    firstLock.send(
        ZERO,
        firstLock
            .wrapper()
            .link(six.chain().number(), address(secondLock).toHex(), decimals, false, TEN, ONE));
    deploy(A, RouteMode.ERC7802, 6).link(six, TEN, ONE);
    deploy(A, RouteMode.ERC7802, 6).link(net.deploy(B, RouteMode.ERC7802, 6), TEN, ONE);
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
        "is not a listed route there",
        address(six).toHex() + " on chain " + B + " has no verifier");
    assertContains(command("audit"), "the audit failed for the token routes named above");
  }

  @Test
  void aRepeatedAuditReadsOnlyTheNewLogsOfARoute() throws Exception {
    link(lock, six);
    send(lock, six, ISSUER, COIN);
    List<Long> starts = new CopyOnWriteArrayList<>();
    DialectProxy rpc = net.network.newRpc(A);
    String route = address(lock).toHex().substring(2);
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
    send(lock, six, ISSUER, COIN);
    net.deliver(A, B);

    AuditReport report = Audit.run(first, second, Optional.empty(), List.of());

    assertEquals(List.of(), report.mismatches());
    assertEquals(COIN.multiply(TWO), report.routes().getFirst().holding().orElseThrow().owed());
    assertEquals(block + 1, Collections.min(starts));
  }
}
