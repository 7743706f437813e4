package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.RunningCommand;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.contract.ListedContracts;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * Runs {@code message}, {@code release} and {@code claim} on a route's transfers. The nodes only
 * relay, and do not list the routes.
 */
@Tag("system")
final class RouteClaimsTest {
  private static final long A = 7_311;
  private static final long B = 7_312;
  private static final BridgeAddress BOB = BridgeAddress.fromHex("0x" + "b0".repeat(20));
  private static final BigInteger AMOUNT = TEN.pow(18);
  private static final BigInteger CAPACITY = TEN.pow(20);
  private static final long RECORDS_SLOT = 8;

  @AutoClose private static ChainNetwork network;
  private static ValidatorNode node;

  @AutoClose private TestRoute source;
  @AutoClose private TestRoute destination;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    network = new ChainNetwork(folder);
    List<ValidatorNode> nodes = network.deployConnected(A, B);
    node = nodes.getFirst();
    node.start();
    nodes.getLast().start();
  }

  @AfterEach
  void unlistRoutes() throws IOException {
    for (long chain : List.of(A, B)) {
      new ListingFile(network.file(chain)).write(ListedApplications.NONE);
    }
  }

  @Test
  void aFailedTransferIsRefundedOnceOnRequest() throws IOException {
    link(RouteMode.ERC7802, ZERO);
    String id = send();
    awaitStatus(id, "failed").prints("rate limit", "refunds only on request");

    asHolder("claim", id).prints("reject " + id, "which pays the refund");
    awaitStatus(id, "refunded").prints("refund: paid");
    assertEquals(ZERO, locked());

    asHolder("claim", id).prints(id + " is refunded to").omits("reject");
  }

  @Test
  void aPausedPayoutIsListedAndReleased(@TempDir Path folder) throws IOException {
    link(RouteMode.ERC7802, CAPACITY);
    setPaused(destination, source, true);
    String id = send();
    awaitStatus(id, "payout-delayed");
    String route = destination.contract().address().toHex();
    read("release", "--list").prints("Payout " + id, "1 RT", "to " + BOB.toHex(), route);
    refusedClaim(id, folder).prints("cannot be released", "mallard claim " + id);
    node.await(
        "the outcome on a node without the listing",
        () -> node.get("/v1/messages/" + id).has("outcome"));
    assertEquals("unknown", node.get("/v1/messages/" + id).path("status").asString());
    read("message", id, "--json", "--node", "http://127.0.0.1:" + node.apiPort)
        .prints("payout-delayed", source.contract().address().toHex() + '"');
    Path offline = folder.resolve("b.toml");
    destination
        .chain()
        .file()
        .withRpc(URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst()))
        .write(offline);
    mallard(
            "message",
            id,
            "--node",
            "http://127.0.0.1:" + node.apiPort,
            "--chain",
            network.file(A),
            "--chain",
            offline,
            "--json")
        .succeeds()
        .has("/status='unknown'");

    setPaused(destination, source, false);
    asHolder("release", id);
    read("message", id, "--json").has("/status='delivered'", "/payout='paid'");
    assertEquals(TEN.pow(6), destination.chain().balance(destination.custody().token(), BOB));
  }

  @Test
  void aCancelledPayoutAndItsCancelledRefundAreClaimedWithoutAnId(@TempDir Path folder)
      throws IOException {
    link(RouteMode.ERC7802, CAPACITY);
    setPaused(destination, source, true);
    String id = send();
    setPaused(source, destination, true);
    awaitStatus(id, "payout-delayed");
    destination.send(ZERO, destination.wrapper().cancel(ONE));
    read("message", id).prints("status: cancelled", "refunds only on request");

    asHolder("claim");
    await(id, "refund: delayed");
    refusedClaim(id, folder).prints("cannot be released", "mallard claim " + id);
    source.send(ZERO, source.wrapper().cancel(ONE));
    asHolder("claim").prints("reject " + id);
    await(id, "refund: delayed");

    setPaused(source, destination, false);
    asHolder("claim");
    read("message", id, "--json").has("/refund='paid'");
    assertEquals(ZERO, locked());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefusedPayoutIsCancelledByItsRecipientOrAfterSevenDays(
      boolean isOf050, @TempDir Path folder) throws IOException {
    source = TestRoute.deploy(network.file(A), RouteMode.LOCK, BridgeAddress.ZERO, 0);
    destination =
        isOf050
            ? TestRoute.deploy050(network.file(B), RouteMode.RESERVE, BridgeAddress.ZERO, 0)
            : TestRoute.deploy(network.file(B), RouteMode.RESERVE, BridgeAddress.ZERO, 0);
    ListedContracts.link(source, destination);
    setPaused(destination, source, true);
    String holder = source.chain().wallet().address();
    List<String> ids = List.of(send(holder), send(), send(), send());
    awaitStatus(ids.getLast(), "payout-delayed");
    setPaused(destination, source, false);
    String key = Accounts.keystore(folder, "holder", 0);
    asHolder("claim", ids.getFirst()).prints("cancel the payout", "reject ");

    String id = ids.get(1);
    String first = unfinishedClaim(id, key).text();
    assertEquals(!isOf050, first.contains("done: record "), first);
    unfinishedClaim(id, key).omits("done: ");
    mallard(withChains("release", id, "--key", key, "--yes")).fails("mallard claim " + id);
    network.advanceTime(Duration.ofDays(7).plusSeconds(1));
    asHolder("claim", id).prints("cancel the payout of " + id, "reject " + id);
    await(id, "refund: paid");
    assertEquals(AMOUNT.shiftLeft(1), locked());

    // A payout becomes due only when the route's verifier has confirmed it, and the route's pause
    // has ended.
    BigInteger third = BigInteger.valueOf(3);
    destination.send(ZERO, destination.wrapper().setRoles(holder, holder, holder));
    byte[] cause = callView(destination.wrapper().causeOf(third));
    destination.send(ZERO, destination.wrapper().confirm(List.of(third), List.of(cause)));
    unfinishedClaim(ids.get(2), key);
    destination.send(
        ZERO, destination.wrapper().setRoles(holder, holder, BridgeAddress.ZERO.toHex()));
    setPaused(destination, source, true);
    setPaused(destination, source, false);
    unfinishedClaim(ids.getLast(), key);
  }

  private static Result unfinishedClaim(String id, String key) {
    Result said = mallard(withChains("claim", id, "--key", key, "--yes")).isUnfinished();
    said.prints("Its recipient can cancel it now", "mallard claim " + id);
    read("message", id, "--json").has("/status='payout-delayed'");
    return said;
  }

  @Test
  void anAccountWithoutGasIsToldHowToBuyIt(@TempDir Path folder) throws IOException {
    String id = failedTransfer();
    String key = Accounts.keystore(folder, "newcomer", 77);
    String[] claim = words(withChains("claim", id, "--key", key, "--yes"));
    mallard(claim).fails("mallard key send").omits("--only-gas");
    try (ListedContracts listed = new ListedContracts(network, A, B)) {
      listed.pools(A, B);
      mallard(claim).fails("mallard transfer --only-gas 0.", "--from " + A + " --to " + B);
    }
  }

  @Test
  void aUsedRouteThatOnlyTheSourceListsIsNamed(@TempDir Path folder) throws IOException {
    link(RouteMode.ERC7802, ZERO);
    ListedApplications listing = ChainFile.read(network.file(B)).applications();
    new ListingFile(network.file(B)).write(ListedApplications.NONE);
    asHolder("claim").prints("no open claim");

    new ListingFile(network.file(B)).write(listing);
    awaitStatus(send(), "failed");
    new ListingFile(network.file(B)).write(ListedApplications.NONE);
    String key = Accounts.keystore(folder, "admin", 0);
    mallard(withChains("claim", "--key", key, "--yes"))
        .fails(source.contract().address().toHex() + " on chain " + A + " was not checked");
  }

  @Test
  void aPayoutThatIsReleasedDuringTheReadIsPaid(@TempDir Path folder) throws IOException {
    link(RouteMode.ERC7802, CAPACITY);
    setPaused(destination, source, true);
    String id = send();
    awaitStatus(id, "payout-delayed");
    setPaused(destination, source, false);
    AtomicBoolean isReleased = new AtomicBoolean();
    Path file =
        withRule(
            B,
            call -> {
              if (call.is("eth_getLogs") && !isReleased.getAndSet(true)) {
                release();
              }
              return null;
            },
            folder);
    network
        .asAdmin("claim", id, "--chain", network.file(A), "--chain", file)
        .prints(id + " is paid to");
    assertTrue(isReleased.get());
  }

  private void release() {
    try {
      destination.send(ZERO, destination.wrapper().release(ONE));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void aDryRunDoesNotReportARejection() throws IOException {
    asHolder("claim", failedTransfer(), "--dry-run").prints("reject ").omits("pays the refund");
  }

  @Test
  void noRejectionIsPaidForWhileTheSourceWouldRefuseTheRefund(@TempDir Path folder)
      throws IOException {
    String id = failedTransfer();
    BigInteger remote = destination.chain().number();
    source.send(ZERO, source.wrapper().setLimit(remote, ZERO, ZERO));
    refusedClaim(id, folder).prints("rate limit", "issuer").omits("reject " + id);

    source.send(ZERO, source.wrapper().setLimit(remote, CAPACITY, ONE));
    asHolder("claim", id);
    await(id, "refund: paid");
  }

  @Test
  void anUnreadableRouteDoesNotHideOtherClaims(@TempDir Path folder) throws IOException {
    failedTransfer();
    try (TestRoute broken = source;
        TestRoute _ = destination) {
      corruptRecord(broken);
      String id = failedTransfer();
      String key = Accounts.keystore(folder, "holder", 0);
      mallard(withChains("claim", "--key", key, "--yes"))
          .fails("route " + broken.contract().address().toHex(), "reject " + id);
      await(id, "refund: paid");
    }
  }

  @Test
  void aRouteWithoutLogsDoesNotHideOtherPayouts(@TempDir Path folder) throws IOException {
    link(RouteMode.ERC7802, CAPACITY);
    setPaused(destination, source, true);
    String id = send();
    awaitStatus(id, "payout-delayed");
    try (TestRoute broken =
        TestRoute.deploy(network.file(B), RouteMode.RESERVE, BridgeAddress.ZERO, 0)) {
      String address = broken.contract().address().toHex();
      Path file = withoutLogs(B, address, folder);
      mallard("release --list", "--chain", network.file(A), "--chain", file)
          .fails("route " + address, "Payout " + id);
    }
  }

  @Test
  void aTokenBridgeTransferArrivesWithoutTheSourcesLogs(@TempDir Path folder) throws IOException {
    link(RouteMode.ERC7802, CAPACITY);
    String id = network.transfer(A, B, 1);
    String hash = sendingHash(awaitStatus(id, "delivered").text());
    Path file = withoutLogs(A, source.chain().file().outbox().toHex(), folder);
    mallard(
            "transfer",
            "--follow=" + hash,
            "--wait",
            "--timeout=5",
            "--chain=" + file,
            "--chain=" + network.file(B))
        .succeeds("executed");
  }

  /** Returns a copy of a chain's file whose RPC refuses to search one contract's logs. */
  private static Path withoutLogs(long chain, String contract, Path folder) throws IOException {
    return withRule(
        chain,
        call ->
            call.is("eth_getLogs") && call.params().encode().contains(contract)
                ? DialectProxy.error(-32_000, "the index is damaged")
                : null,
        folder);
  }

  private static Path withRule(long chain, DialectProxy.Rule rule, Path folder) throws IOException {
    DialectProxy rpc = network.newRpc(chain);
    rpc.setRules(List.of(rule));
    Path copy = folder.resolve("copy.toml");
    ChainFile.read(network.file(chain)).withRpc(URI.create(rpc.url())).write(copy);
    return copy;
  }

  /** Gives the record of a route's only transfer an invalid state, so that its view reverts. */
  private static void corruptRecord(TestRoute route) throws IOException {
    BridgeAddress sender = BridgeAddress.fromHex(route.chain().wallet().address());
    byte[] key = RouteContract.keyOf(route.contract().sentBy(sender, new RsmId(B)).getFirst());
    String slot = Hash.sha3(Numeric.toHexString(key) + word(RECORDS_SLOT));
    network
        .rpc(A)
        .order("anvil_setStorageAt", route.contract().address().toHex(), slot, "0x" + word(9));
  }

  private static String word(long value) {
    return Numeric.toHexStringNoPrefixZeroPadded(BigInteger.valueOf(value), 64);
  }

  private String failedTransfer() throws IOException {
    link(RouteMode.ERC7802, ZERO);
    String id = send();
    awaitStatus(id, "failed");
    return id;
  }

  @Test
  void aWaitEndsAtOnceIfTheDestinationsFileLacksTheRoute(@TempDir Path folder) throws IOException {
    link(RouteMode.ERC7802, CAPACITY);
    String id = send();
    String hash = sendingHash(awaitStatus(id, "delivered").text());
    Path unlisted = folder.resolve("b.toml");
    destination.chain().file().with(ListedApplications.NONE).write(unlisted);

    mallard(
            "transfer",
            "--follow",
            hash,
            "--wait",
            "--timeout=5",
            "--chain",
            network.file(A),
            "--chain",
            unlisted)
        .fails("delivered, but its outcome is unknown", "is not listed");
  }

  @Test
  void aWaitOutlastsTheVerifiersConfirmation() throws Exception {
    link(RouteMode.ERC7802, ZERO);
    String issuer = destination.chain().wallet().address();
    destination.send(ZERO, destination.wrapper().setRoles(issuer, issuer, issuer));
    String hash = sendingHash(awaitStatus(send(), "payout-delayed").text());
    String[] follow = words(withChains("transfer", "--follow", hash, "--wait"));
    try (RunningCommand waiting = new RunningCommand(follow)) {
      waiting.awaitOutput("verifier confirms it");
      byte[] cause = callView(destination.wrapper().causeOf(ONE));
      destination.send(ZERO, destination.wrapper().confirm(List.of(ONE), List.of(cause)));
      waiting.awaitOutput("confirmed; waiting until a node releases it");
      asHolder("release");

      waiting.awaitEnd().succeeds("executed");
    }
  }

  /** Returns the first transaction in the output of {@code mallard message}. */
  private static String sendingHash(String report) {
    return report.replaceAll("(?s).*?transaction (0x\\w+).*", "$1");
  }

  private void link(RouteMode mode, BigInteger capacity) throws IOException {
    source = TestRoute.deploy(network.file(A), RouteMode.LOCK, BridgeAddress.ZERO, 0);
    destination = TestRoute.deploy(network.file(B), mode, BridgeAddress.ZERO, 6);
    source.link(destination, CAPACITY, ONE);
    destination.link(source, capacity, ONE);
  }

  private static void setPaused(TestRoute route, TestRoute other, boolean isPaused)
      throws IOException {
    route.send(ZERO, route.wrapper().setPaused(other.chain().number(), isPaused));
  }

  private String send() throws IOException {
    return send(BOB.toHex());
  }

  private String send(String recipient) throws IOException {
    BigInteger to = destination.chain().number();
    BigInteger value = AMOUNT.add(callView(source.wrapper().quote(to)));
    String sender = source.chain().wallet().address();
    var call = source.wrapper().send(to, recipient, AMOUNT, ZERO, sender, ZERO);
    return A
        + "-"
        + B
        + "-"
        + TokenRoute.getTransferSentEvents(source.send(value, call)).getFirst().index;
  }

  private BigInteger locked() throws IOException {
    return source.chain().balance(BridgeAddress.ZERO, source.contract().address());
  }

  private static Result awaitStatus(String id, String status) {
    return await(id, "status: " + status);
  }

  private static Result await(String id, String line) {
    node.await(id + " to show " + line, () -> read("message", id).text().contains(line));
    return read("message", id);
  }

  private static Result read(Object... arguments) {
    return mallard(withChains(arguments)).succeeds();
  }

  private static Result refusedClaim(String id, Path folder) throws IOException {
    String key = Accounts.keystore(folder, "holder", 0);
    return mallard(withChains("claim", id, "--key", key, "--yes")).fails();
  }

  private static Result asHolder(Object... arguments) {
    return network.asAdmin(withChains(arguments));
  }

  private static Object[] withChains(Object... arguments) {
    return Stream.concat(
            Stream.of(arguments), Stream.of("--chain", network.file(A), "--chain", network.file(B)))
        .toArray();
  }
}
