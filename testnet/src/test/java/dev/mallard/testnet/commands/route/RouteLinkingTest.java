package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.ChainPair.ADMIN;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import dev.mallard.testnet.harness.contract.ListedContracts;
import dev.mallard.testnet.harness.contract.TestRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests when {@code route deploy} opens, corrects or refuses a link, which is a token route's
 * connection to its contract on another chain. Also tests the effects on transfers.
 */
@Tag("system")
@Tag("daily")
final class RouteLinkingTest {
  private static final String DEPLOY =
      "route deploy --lock 71=native --new 72=6 --name Routed --symbol RT --limit 10";
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final String TYPO = "0x" + "7e".repeat(20);

  @AutoClose private static ChainPair chains;
  @AutoClose private static TestBridge bridge;
  private static String admin;

  private final List<TestRoute> ends = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    chains = new ChainPair(folder, 0);
    bridge = chains.newBridge(2);
    admin = Accounts.keystore(folder, "admin", ADMIN);
    // Only an account that has signed on a chain can become an issuer there.
    chains.b.client.transfer(Wallet.open(chains.b.client, HOLDER), address(OTHER), ONE);
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    ends.forEach(TestRoute::close);
    chains.restore();
    for (Path file : List.of(bridge.a.path, bridge.b.path)) {
      ChainFile.read(file).with(ListedApplications.NONE).write(file);
    }
  }

  @Test
  void aLinkStaysClosedUntilTheOtherIssuerHasLinkedBack() throws Exception {
    String deploy = DEPLOY + " --issuer 71=" + address(ADMIN) + " --issuer 72=" + address(HOLDER);
    asIssuer(deploy)
        .isUnfinished("must finish the set-up on chain 72", "Repeat this command after");
    assertEquals(List.of("closed"), stages());
    chains
        .runWithKey(admin, "route deploy --lock 71=native", List.of("--chain=" + bridge.a.path))
        .isUnfinished("not complete yet");
    bridge.run(deploy).isUnfinished("set-up on chain 71");
    assertEquals(List.of("closed", "open"), stages());
    bridge.read("route status").fails("opens it by repeating");
    asIssuer(deploy).succeeds();
    assertEquals(List.of("open", "open"), stages());
  }

  @Test
  void aWrongPeerIsCorrectedAndTheTransferOnItsWayArrives() throws Exception {
    TestRoute lock = deploy(bridge.a, RouteMode.LOCK);
    TestRoute mint = deploy(bridge.b, RouteMode.ERC7802);
    lock.link(mint, tokens(10), ONE);
    String sent = bridge.sendByRoute(tokens(2));
    link(mint, lock, TYPO, 18, true);
    mint.send(ZERO, mint.wrapper().setOpen(chains.a.id, true));

    bridge.read("route status").fails("and not", "corrects it by repeating `mallard route deploy`");
    asIssuer("route deploy --route RT --dry-run").succeeds("- correct the link with chain 71");
    asIssuer("route deploy --route RT").succeeds("The route is linked");
    bridge.deliver(sent).succeeds();
    assertEquals(BigInteger.valueOf(2_000_000), mint.balanceOf(address(HOLDER)));
    bridge.read("route status").succeeds();
  }

  @Test
  void linksThatLeadOutOfTheRouteAreCorrectedWithoutTouchingAnother() throws Exception {
    TestRoute lock = deploy(bridge.a, RouteMode.LOCK);
    TestRoute mint = deploy(bridge.b, RouteMode.ERC7802);
    TestRoute otherMint = deploy(bridge.a, RouteMode.ERC7802);
    TestRoute otherLock = deploy(bridge.b, RouteMode.LOCK);
    ListedContracts.link(otherMint, otherLock);
    link(lock, mint, otherLock.address().toHex(), 18, false);
    link(mint, lock, TYPO, 18, false);

    asIssuer(DEPLOY).succeeds("correct the link with chain 72", "The route is linked");
    assertEquals(mint.address(), peerOf(lock));
    assertEquals(lock.address(), peerOf(mint));
    assertEquals(otherMint.address(), peerOf(otherLock));
    bridge.read("route status").succeeds();
  }

  @Test
  void wrongDecimalsAreCorrectedUnlessThePeerHasSent() throws Exception {
    TestRoute lock = deploy(bridge.a, RouteMode.LOCK);
    TestRoute mint = deploy(bridge.b, RouteMode.ERC7802);
    String peer = lock.address().toHex();
    String error = "assumes 10 decimals instead of 18";
    link(mint, lock, peer, 10, true);
    bridge.read("route status").fails(error, "is not linked with chain 72");
    bridge.read("route list " + mint.address().toHex() + " --at 72").fails(error);
    asIssuer(DEPLOY).succeeds("correct the link with chain 71", "The route is linked");
    bridge.read("route status").succeeds();

    link(mint, lock, peer, 10, true);
    bridge.sendByRoute(tokens(1));
    List<BigInteger> nonces = nonces();
    asIssuer("route deploy --route RT").fails(error, "`mallard route replace ");
    assertEquals(nonces, nonces());
  }

  @Test
  void aContractOfRelease050IsLinkedAfterItsNewPeer() throws Exception {
    TestRoute lock = TestRoute.deploy050(bridge.a.path, RouteMode.LOCK, NATIVE, 18);
    ends.add(lock);
    String text = asIssuer(DEPLOY).succeeds("The route is linked").text();
    assertEquals(
        List.of("link chain 71", "link chain 72", "open the link with chain 71"),
        Pattern.compile("done: ((?:link|open)[^,\\n]*)")
            .matcher(text)
            .results()
            .map(step -> step.group(1))
            .toList());
    bridge.deliver(bridge.sendByRoute(tokens(1))).succeeds();
    bridge.read("route status").succeeds();
    assertEquals(List.of("used", "used"), stages());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noLinkOpensBeforeTheReserveIsFunded(boolean isOf050) throws Exception {
    Path file = bridge.a.path;
    TestRoute lock =
        isOf050
            ? TestRoute.deploy050(file, RouteMode.LOCK, NATIVE, 18)
            : TestRoute.deploy(file, RouteMode.LOCK, NATIVE, 18);
    ends.add(lock);
    TestRoute reserve = deploy(bridge.b, RouteMode.RESERVE);
    link(reserve, lock, lock.address().toHex(), 18, true);
    if (!isOf050) {
      lock.linkClosed(reserve, tokens(10), ONE);
    }
    String limit = isOf050 ? " --limit 72=10" : "";
    asIssuer("route deploy --route " + reserve.address().toHex() + limit)
        .fails("--reserve 72=AMOUNT");
    String deploy = "route deploy --lock 71=native --reserve 72=5" + limit;
    assertEquals(
        "send 5 native tokens",
        asIssuer(deploy).succeeds().find("done: (link|open|send 5 native tokens)"));
    assertEquals(tokens(5), reserve.contract().funded());
    bridge.read("route status").succeeds();
  }

  @Test
  void onlyItsLogsShowThatAContractOfRelease050HasSent() throws Exception {
    TestRoute lock = TestRoute.deploy050(bridge.a.path, RouteMode.LOCK, NATIVE, 18);
    ends.add(lock);
    TestRoute mint = deploy(bridge.b, RouteMode.ERC7802);
    lock.link(mint, tokens(10), ONE);
    link(mint, lock, lock.address().toHex(), 18, false);
    bridge.read("route status").fails("whether that chain locks", "corrects it by repeating");
    bridge.sendByRoute(tokens(1));
    asIssuer("route deploy --route RT").fails("release 0.5.0 cannot correct it");
  }

  @Test
  void aRouteUnderReplacementIsNotReopenedAndItsSuccessorIsContinued() throws Exception {
    asIssuer(DEPLOY).succeeds();
    String route = listed(bridge.a).getFirst().toHex();
    String replace = "route replace " + route + " --at 71";
    bridge.deliver(bridge.sendByRoute(tokens(1))).succeeds();
    String open = bridge.sendByRoute(tokens(1));
    asIssuer(replace).isUnfinished();
    String successor = Eip55.checksummed(listed(bridge.a).getLast());

    List<BigInteger> nonces = nonces();
    asIssuer(DEPLOY).fails("is draining", "`mallard route replace --abort ");
    asIssuer("route deploy --route " + successor).fails("awaits its hand-over");
    assertEquals(nonces, nonces());
    bridge
        .read("route status --json")
        .fails()
        .has("/routes/0/at/0/links/0/stage='draining'", "/routes/1/at/0/awaitsHandOver=true");

    bridge.deliver(open).succeeds();
    chains.finalizeBlocks();
    asIssuer(replace).succeeds();
    nonces = nonces();
    asIssuer(DEPLOY).succeeds("mints and burns its own token", "The route is linked");
    String listing = "`mallard route list " + successor + " --at 71`";
    bridge.read("route unlist " + successor + " --at 71").succeeds();
    bridge.read("route list " + route + " --at 71").fails(listing);
    bridge.read("route list " + successor + " --at 71").succeeds();
    bridge.read("route list " + route + " --at 71").succeeds();
    bridge.read("route status --json").succeeds().hasItem("/routes", "/symbol='RT'", "/ok=true");
    bridge.read("route status --route " + route).fails(listing);
    asIssuer(DEPLOY).succeeds();
    asIssuer("route deploy --route " + route).fails(listing);
    assertEquals(nonces, nonces());
    String sources = "sources " + bridge.b.path + " --json --out " + chains.folder.resolve("src");
    mallard(sources).succeeds(":RouteToken");
  }

  @Test
  void aRefundThatLaterArrivalsHaveSpentIsReleasedAfterTheNamedTopUp() throws Exception {
    asIssuer("route deploy --lock 71=native --reserve 72=5 --limit 100").succeeds();
    TokenRoute reserve =
        chains.b.client.load(TokenRoute::load, listed(bridge.b).getFirst().toHex());
    TokenRoute lock = chains.a.client.load(TokenRoute::load, listed(bridge.a).getFirst().toHex());
    bridge.deliver(bridge.sendByRoute(tokens(5))).succeeds();
    String refundTo = "0x" + "be".repeat(20);
    BigInteger fee = reserve.quote(chains.a.id).send();
    // The route that locks the tokens refuses the Inbox as a recipient, so this transfer fails.
    String refused = bridge.a.file().inbox().toHex();
    var back = reserve.send(chains.a.id, refused, tokens(4), ZERO, refundTo, ZERO);
    chains.b.send(HOLDER, reserve, tokens(4).add(fee), back);
    String failed = bridge.b.lastMessageId(bridge.a);
    bridge.deliver(failed);
    bridge.deliver(bridge.sendByRoute(tokens(3))).succeeds();
    bridge.run("claim " + failed).succeeds();
    bridge.deliver(bridge.a.lastMessageId(bridge.b));
    assertEquals(ZERO, chains.b.client.balance(refundTo));
    // Even a route that is closed, as before its replacement, must be topped up with the native
    // tokens that it lacks for the refund.
    chains.a.send(lock, lock.setOpen(chains.b.id, false));

    Result status = bridge.read("route status").fails("broken", "lacks 3 native tokens");
    String topUp = status.find("`mallard (route deploy --route \\w+ --reserve 72=8)`");
    bridge.run("release " + failed).fails();
    asIssuer(topUp).succeeds("send 3 native tokens");
    assertEquals(List.of("draining", "used"), stages());
    bridge.run("release " + failed).succeeds();
    assertEquals(tokens(4), chains.b.client.balance(refundTo));
    assertFalse(bridge.read("route status").text().contains("lacks"));
  }

  @Test
  void anExistingSupplyMustBeBackedBeforeAnyLinkOpens() throws Exception {
    IssuerTokens.Token locked = IssuerTokens.erc7802(bridge.a.path, 6);
    IssuerTokens.Token minted = IssuerTokens.erc7802(bridge.b.path, 18);
    BridgeAddress holder = BridgeAddress.fromHex(address(HOLDER));
    minted.mint(holder, tokens(7).add(ONE));
    String mint = " --limit 10 --mint 72=" + minted.address().toHex();
    String deploy = "route deploy --lock 71=" + locked.address().toHex() + mint;
    List<BigInteger> nonces = nonces();
    asIssuer("route deploy --lock 71=native" + mint).fails("already has a supply", "--reserve");
    String onlyLock = asIssuer(deploy).fails("backs 7.000001.").find("`mallard ([^`]+)`");
    assertEquals(nonces, nonces());

    asIssuer(onlyLock).isUnfinished("with the route's other chains");
    BridgeAddress lock = listed(bridge.a).getFirst();
    locked.mint(lock, BigInteger.valueOf(7_000_000));
    asIssuer(deploy).fails("backs 0.000001.", Eip55.checksummed(lock));
    locked.mint(lock, ONE);
    String shared = deploy + " --issuer 71=" + address(ADMIN) + " --issuer 72=" + address(HOLDER);
    asIssuer(shared).isUnfinished();
    minted.mint(holder, tokens(1));
    bridge.run(shared).fails("backs 1.");
    assertEquals(List.of("closed"), stages());
    locked.mint(lock, BigInteger.valueOf(1_000_000));
    bridge.run(shared).isUnfinished();
    asIssuer(shared).succeeds("The route is linked");
  }

  @Test
  void theTokenBridgeDoesNotSilentlyTakeARoutesToken() throws Exception {
    String token = IssuerTokens.erc7802(bridge.a.path, 18).address().toHex();
    String deploy = "route deploy --lock 71=" + token + " --new 72 --limit 10";
    asIssuer(deploy).succeeds().omits("TokenBridge");
    String created = RouteContract.createdToken(listed(bridge.b).getFirst()).toHex();
    String add = "token add " + token + " --from 71 --limit 5";
    List<BigInteger> nonces = nonces();
    asIssuer(add).fails("--accept second-token");
    asIssuer("token add " + created + " --from 72 --limit 5").fails("--accept second-token");
    assertEquals(nonces, nonces());

    asIssuer(add + " --accept second-token").succeeds();
    asIssuer(add).succeeds();
    asIssuer(deploy).succeeds("the TokenBridge also carries", "--route");
  }

  private TestRoute deploy(BridgedChain side, RouteMode mode) throws IOException {
    ends.add(TestRoute.deploy(side.path, mode, NATIVE, 6));
    return ends.getLast();
  }

  private static void link(
      TestRoute at, TestRoute other, String peer, int decimals, boolean isLocking)
      throws IOException {
    BigInteger chain = other.chain().number();
    at.send(
        ZERO,
        at.wrapper().link(chain, peer, BigInteger.valueOf(decimals), isLocking, TEN.pow(7), ONE));
  }

  private static BridgeAddress peerOf(TestRoute route) throws IOException {
    return route.contract().links().firstEntry().getValue().peer();
  }

  private static List<String> stages() {
    return JsonMapper.shared()
        .readTree(bridge.read("route status --json").text())
        .findValuesAsString("stage");
  }

  private static List<BridgeAddress> listed(BridgedChain side) throws IOException {
    return side.file().applications().routes();
  }

  private static Result asIssuer(String line) {
    return chains.runWithKey(admin, line, bridge.files("--chain"));
  }

  private static List<BigInteger> nonces() throws IOException {
    return List.of(chains.a.nonce(ADMIN), chains.b.nonce(ADMIN));
  }
}
