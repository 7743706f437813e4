package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.ListedContracts.ETHER;
import static dev.mallard.testnet.harness.contract.ListedContracts.LARGE;
import static dev.mallard.testnet.harness.contract.ListedContracts.link;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.contracts.GasPool;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import dev.mallard.testnet.harness.contract.ListedContracts;
import dev.mallard.testnet.harness.contract.ListedContracts.Pool;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.Interrupter.Point;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.signer.ExportLoop;
import dev.mallard.testnet.signer.TestSafe;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code mallard transfer} over routes and with gas pools, between two chains with nodes. */
@Tag("system")
final class RouteTransferTest {
  private static final long A = 7_371;
  private static final long B = 7_372;
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final BridgeAddress BOB = BridgeAddress.fromHex("0x" + "b0".repeat(20));

  @AutoClose private static ChainNetwork network;
  private static ValidatorNode node;
  private static TestRoute served;

  @TempDir private Path folder;
  private final ListedContracts listed = new ListedContracts(network, A, B);

  /** The first node lists one route and one pair of gas pools, which the commands do not know. */
  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    network = new ChainNetwork(home);
    List<ValidatorNode> nodes = network.deployConnected(A, B);
    node = nodes.getFirst();
    try (ListedContracts contracts = new ListedContracts(network, A, B)) {
      served = contracts.route(A, RouteMode.LOCK, NATIVE, 0);
      link(served, contracts.route(B, RouteMode.ERC7802, NATIVE, 6));
      contracts.pools(A, B);
      node.edit(
          "chain-files = .*",
          "chain-files = [\""
              + Files.copy(network.file(A), home.resolve("a.toml"))
              + "\", \""
              + Files.copy(network.file(B), home.resolve("b.toml"))
              + "\"]");
    }
    node.start();
    nodes.getLast().start();
  }

  @AfterEach
  void unlist() throws IOException {
    listed.close();
  }

  @Test
  void aNodeServesRoutesAndOffers() throws IOException {
    String route = served.contract().address().toHex();
    JsonNode deployment = node.get("/v1/deployment");
    assertEquals(route, deployment.at("/routes/0/at/0/address").asString());
    assertEquals(B, deployment.at("/routes/0/at/0/destinations/0").longValue());
    assertFalse(deployment.at("/routes/0/at/0/needsApproval").booleanValue());
    assertFalse(deployment.at("/routes/0/at/0").has("verifier"));
    assertTrue(deployment.at("/abi/route").isArray());
    assertFalse(deployment.get("tokens").toString().contains("RT"));

    String query =
        "/v1/quote?from="
            + A
            + "&to="
            + B
            + "&token="
            + NATIVE.toHex()
            + "&amount="
            + ETHER
            + "&recipient=0x"
            + "c0".repeat(20);
    assertFalse(node.get(query).has("route"));
    JsonNode quote = node.get(query + "&route=" + route);
    assertEquals("1000000", quote.at("/arrives/amount").stringValue());
    assertFalse(quote.at("/route/awaitsVerifier").booleanValue());
    assertEquals(deployment.at("/gasPools/0/address"), quote.at("/gas/pool"));
    assertEquals(
        List.of("pool", "amount", "price", "fee", "value", "total"),
        List.copyOf(quote.get("gas").propertyNames()));
  }

  @Test
  void aNewcomerCanSendItsTokensBackWithTheGasThatItWasOffered() throws IOException {
    IssuerTokens.Token home = IssuerTokens.fiatToken(network.file(A));
    IssuerTokens.Token usdc = IssuerTokens.fiatToken(network.file(B));
    TestRoute lock = listed.route(A, RouteMode.LOCK, home.address(), 0);
    TestRoute mint = listed.route(B, RouteMode.FIAT_TOKEN, usdc.address(), 0);
    link(lock, mint);
    home.mint(account(0), TEN.pow(7));
    usdc.allow(mint.contract().address(), TEN.pow(8));
    BridgeAddress newcomer = account(77);
    String send = "--token usdc --amount 2 --wait --recipient " + newcomer.toHex();
    fail(send + " --buy-gas").prints("No gas can be bought", "Nothing was sent");
    listed.pools(A, B);

    transfer(send)
        .prints(
            "Holders trust",
            "refunded only after",
            "approve exactly 2 USDC for the route",
            "add --buy-gas");
    assertEquals(ZERO, mint.chain().balance(NATIVE, newcomer), "--yes alone buys nothing");
    String bought = transfer(send + " --buy-gas").text();
    assertContains(bought, "including all fees", "The gas has arrived.");
    transfer(send + " --buy-gas --dry-run").prints("no need for gas");
    Matcher hash = Pattern.compile("sending transaction (0x\\w+)").matcher(bought);
    List<String> hashes = hash.results().map(match -> match.group(1)).toList();
    mallard(words("--wait --follow " + hashes.getFirst())).succeeds("The gas has arrived.");
    mallard(words("--wait --follow " + hashes.getLast())).succeeds("sent " + A, "executed");

    String key = Accounts.keystore(folder, "newcomer", 77);
    mallard(
            words(
                "--from "
                    + B
                    + " --token "
                    + usdc.address().toHex()
                    + " --amount 4 --wait --yes --key "
                    + key))
        .succeeds();
    assertEquals(BigInteger.valueOf(4_000_000), home.balanceOf(newcomer));
  }

  @Test
  void aSymbolMustNameOneTokenAndOneCarrier() throws IOException {
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    link(lock, listed.route(B, RouteMode.ERC7802, NATIVE, 6));
    String option = "--route " + lock.contract().address().toHex();
    transfer("--amount 0.001 --dry-run")
        .prints("uses the TokenBridge", option)
        .omits("over the route");
    transfer("--amount 0.001 --dry-run " + option).prints("over the route");
    transfer("--amount 0.001 --dry-run --token RT").prints("over the route");
    mallard(
            words(
                "--amount 1 --sender "
                    + BOB.toHex()
                    + " --recipient "
                    + BOB.toHex()
                    + " --token DAI "
                    + option))
        .prints("is not the route's token");
    output("--amount 1 --route " + BOB.toHex()).prints("is not a listed token route");
    fail(option + " --amount 1 --data 0x01").prints("cannot call its recipient");

    // Two tokens share a symbol. Routes carry one, and the TokenBridge later registers the other.
    IssuerTokens.Token registered = IssuerTokens.erc7802(network.file(A), 18);
    IssuerTokens.Token routed = IssuerTokens.erc7802(network.file(A), 18);
    registered.mint(account(0), ETHER);
    routed.mint(account(0), ETHER);
    TestRoute first = listed.route(A, RouteMode.LOCK, routed.address(), 0);
    link(first, listed.route(B, RouteMode.ERC7802, NATIVE, 6));
    transfer("--amount 0.001 --dry-run --token BRG")
        .prints(routed.address().toHex(), "over the route");
    TestRoute second = listed.route(A, RouteMode.LOCK, routed.address(), 0);
    link(second, listed.route(B, RouteMode.ERC7802, NATIVE, 6));
    output("--amount 1 --token BRG")
        .prints("has 2 token routes", "--route " + second.contract().address().toHex());
    network.asAdmin(
        "token",
        "add",
        registered.address().toHex(),
        "--chain",
        network.file(A),
        "--chain",
        network.file(B),
        "--no-limit",
        "--from",
        A);
    String byAddress = "--token " + registered.address().toHex();
    output("--amount 0.001 --dry-run --token BRG")
        .prints(
            byAddress + " for the TokenBridge", "--route " + first.contract().address().toHex());
    transfer("--amount 0.001 --dry-run " + byAddress).omits("over the route");
  }

  @Test
  void aRouteOf050AndANewOneRunSideBySide() throws IOException {
    for (List<TestRoute> ends :
        List.of(listed.nativeRoute(A, B, true), listed.nativeRoute(A, B, false))) {
      TestRoute lock = ends.getFirst();
      TestRoute mint = ends.getLast();
      transfer("--amount 3 --wait " + over(lock));
      transfer("--amount 1 --wait --from " + B + " " + over(mint));

      mint.send(ZERO, mint.wrapper().setPaused(lock.chain().number(), true));
      String id =
          transfer("--amount 5 " + over(lock)).text().replaceAll("(?s).*sent (\\S+).*", "$1");
      node.await("the delay", () -> mint.contract().payoutCount() == 1);
      mint.send(ZERO, mint.wrapper().cancel(ONE));
      network.asAdmin("claim", id, "--chain", network.file(A), "--chain", network.file(B));
      node.await("the refund", () -> lock.contract().balance().equals(ETHER.shiftLeft(1)));
      assertEquals(BigInteger.valueOf(2_000_000), mint.contract().supply());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAmountThatTheSourceCouldNeverRefundIsRefused(boolean isOf050) throws IOException {
    TestRoute lock = listed.nativeRoute(A, B, isOf050).getFirst();
    BigInteger remote = BigInteger.valueOf(B);
    lock.send(ZERO, lock.wrapper().setLimit(remote, ETHER, TEN.pow(12)));
    transfer("--amount 1.604799 --dry-run " + over(lock));
    fail("--amount 1.6048 " + over(lock)).prints("Send at most 1.604799 ", "Nothing was sent");
    lock.send(ZERO, lock.wrapper().setLimit(remote, ZERO, ZERO));
    fail("--amount 0.1 " + over(lock)).prints("is zero", "could not refund");
  }

  @Test
  void onlyAnOpenLinkTakesTransfersAndASymbolFollowsTheSuccessor() throws IOException {
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 6);
    String send = "--amount 1 --token RT";
    lock.linkClosed(mint, LARGE, ONE);
    mint.linkClosed(lock, LARGE, ONE);
    fail(send).prints("is closed on chain " + A);
    setOpen(lock, B, true);
    fail(send).prints("is closed on chain " + B);
    setOpen(mint, A, true);
    transfer(send + " --wait");
    setOpen(mint, A, false);
    transfer(send + " --wait");
    fail(send + " --from " + B).prints("is closed on chain " + B);

    TestRoute nextLock = listed.successor(lock);
    TestRoute nextMint = listed.successor(mint);
    nextLock.linkClosed(nextMint, LARGE, ONE);
    nextMint.linkClosed(nextLock, LARGE, ONE);
    transfer(send + " --dry-run").prints("over the route " + addressOf(lock));
    mint.send(ZERO, mint.wrapper().handOver(addressOf(nextMint)));
    fail("--amount 1 " + over(lock)).prints("mallard route list " + addressOf(nextMint));
    setOpen(lock, B, false);
    lock.send(ZERO, lock.wrapper().handOver(addressOf(nextLock)));
    fail("--amount 1 " + over(lock)).prints("mallard route list " + addressOf(nextLock));
    setOpen(nextLock, B, true);
    setOpen(nextMint, A, true);
    transfer(send + " --wait --from " + B).prints("over the route " + addressOf(nextMint));
    try (ChainGuide guide = ChainGuide.open(List.of(listed.file(A), listed.file(B)))) {
      JsonNode routes = JsonMapper.shared().valueToTree(guide.deployment().routes());
      assertEquals(
          List.of(0, 1), routes.valueStream().map(one -> one.at("/at/0/closed").size()).toList());
    }

    // An open route does not count as the closed route's successor if it pays out another token.
    setOpen(nextLock, B, false);
    listed.nativeRoute(A, B, false);
    output(send).prints("token routes: give --route");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void gasIsSoldOnlyWhileItsPriceCouldBeRefunded(boolean isOf050) throws IOException {
    network.skipNearMidnight(A);
    Pool seller = isOf050 ? listed.pool050(A, B) : listed.pool(A, B);
    Pool payer = listed.pool(B, A);
    seller.open(payer);
    payer.open(seller);
    seller.send(seller.wrapper().setCaps(seller.remote(), ETHER, ETHER));
    // This purchase of gas is sure to fail. Its refund uses 80 % of the gas pool's daily cap.
    BigInteger amount = TEN.pow(17).shiftLeft(2);
    var doomed =
        seller
            .wrapper()
            .buy(seller.remote(), listed.file(B).registry().toHex(), amount, ETHER, ZERO);
    Wallet.open(seller.client(), 0).send(seller.wrapper(), ETHER, doomed);

    String buy = "--recipient " + BOB.toHex() + " --only-gas ";
    fail(buy + "0.11").prints("could refund only 0.2 ", "Nothing was sent");
    transfer(buy + "0.1 --dry-run");
    mallard("gas-pool status", "--chain", network.file(A), "--chain", network.file(B))
        .prints("could refund only 0.2 ");
  }

  private static void setOpen(TestRoute route, long remote, boolean isOpen) throws IOException {
    route.send(ZERO, route.wrapper().setOpen(BigInteger.valueOf(remote), isOpen));
  }

  private static String over(TestRoute source) {
    return "--route " + addressOf(source);
  }

  private static String addressOf(TestRoute route) {
    return route.contract().address().toHex();
  }

  @Test
  void gasAloneIsBoughtOnceForAKeyAndWithinTheDailyCap() throws IOException {
    network.skipNearMidnight(B);
    List<Pool> pools = listed.pools(A, B);
    Pool payer = pools.getLast();
    payer.send(payer.wrapper().setCaps(payer.remote(), ETHER, ETHER));
    String recipient = "0x" + "d0".repeat(20);
    String buy = "--only-gas 0.4 --wait --recipient " + recipient;
    for (int run = 0; run < 2; run++) {
      transfer(buy + " --idempotency-key gas-" + payer.address()).prints("The gas has arrived.");
    }
    assertEquals(BigInteger.valueOf(4).multiply(TEN.pow(17)), payer.client().balance(recipient));
    String refuser = listed.file(B).registry().toHex();
    fail("--only-gas 0.4 --recipient " + refuser)
        .prints("does not accept the payment", "Nothing was sent");
    Pool seller = pools.getFirst();
    String buyAnyway =
        seller.wrapper().buy(seller.remote(), refuser, TEN, ETHER, ETHER).encodeFunctionCall();
    String unchecked =
        seller
            .client()
            .transact(Wallet.open(seller.client(), 0), seller.address(), ETHER, buyAnyway)
            .getTransactionHash();
    mallard(words("--wait --follow " + unchecked)).fails("The gas has not arrived");
    payer.send(payer.wrapper().setCaps(payer.remote(), ETHER.shiftRight(1), ETHER.shiftRight(1)));
    fail(buy).prints("may pay only 0.1 native tokens more today");
    output("--only-gas 0").prints("--only-gas 0 must be greater than 0");
    output("--amount 1 --buy-gas much").prints("--buy-gas 'much'");
    output("--only-gas 1 --amount 1").prints("--amount has no meaning");
  }

  @Test
  void anUnreadableGasBalanceStopsOnlyWhatMayLeadToAPurchase() throws Exception {
    IssuerTokens.Token token = IssuerTokens.fiatToken(network.file(A));
    TestRoute lock = listed.route(A, RouteMode.LOCK, token.address(), 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 18);
    link(lock, mint);
    listed.pools(A, B);
    token.mint(account(0), TEN.pow(6));
    String key = " --dry-run --key " + Accounts.keystore(folder, "holder", 0);
    try (Interrupter cli = new Interrupter(folder)) {
      cli.observe(new ObservedChain.Evm(listed.file(B).rpc(), mint.chain().chain()));
      cli.respondWith((chain, path, body) -> {
        if (new String(body, StandardCharsets.UTF_8).contains("eth_getBalance")) {
          throw new HttpStatusException(500, "", "failed");
        }
        return chain.request(path, body);
      });
      BridgeAddress unfunded = BridgeAddress.fromHex("0x" + "e1".repeat(20));
      String line =
          copiedFiles() + key + " --token USDC --amount 1 --recipient " + unfunded.toHex();

      Result result = cli.run(line + " --buy-gas").fails();

      assertContains(result.out(), cli.url(cli.chains().getFirst()).getAuthority());
      // Without --buy-gas the transfer succeeds, so the proxy fails none of the other checks that a
      // route's transfer makes on the destination.
      cli.run(line).succeeds();

      // If the quote succeeded but offered no gas for sale, a dapp would conclude that the
      // recipient already has gas.
      TransferRequest request =
          TransferRequest.of(new RsmId(A), new RsmId(B), token.address(), TEN.pow(6))
              .withRoute(Optional.of(lock.contract().address()))
              .withRecipient(AccountAddress.of(unfunded));
      ChainFile failing = listed.file(B).withRpc(cli.url(cli.chains().getFirst()));
      try (ChainGuide guide = ChainGuide.open(List.of(listed.file(A), failing))) {
        assertEquals(
            List.of("destination-unchecked"),
            guide.quote(request).warnings().stream()
                .filter(Finding::fails)
                .map(Finding::code)
                .toList());
        cli.respondWith(null);
        assertTrue(guide.quote(request).gas().isPresent());
      }
    }
  }

  @Test
  void aRepeatAfterAnInterruptionBuysOnce() throws Exception {
    Pool seller = listed.pools(A, B).getFirst();
    String key = " --yes --key " + Accounts.keystore(folder, "holder", 0);
    try (Interrupter cli = new Interrupter(folder)) {
      cli.observe(new ObservedChain.Evm(listed.file(A).rpc(), seller.client()));
      String line = copiedFiles() + key + " --buy-gas 0.01 --recipient " + BOB.toHex();
      int purchases = 0;
      for (String option : List.of(" --idempotency-key order", "")) {
        for (Point point : List.of(Point.AFTER_INCLUSION, Point.BEFORE_SENDING)) {
          String command =
              line + " --amount " + ++purchases + (option.isEmpty() ? "" : option + purchases);
          Result first = cli.run(command, () -> point);
          assertTrue(first.isKilled(), first::toString);
          assertContains(cli.run(command).succeeds().out(), "sent " + A);
          assertEquals(purchases, purchases(seller), command + " " + point);
        }
      }
    }
  }

  @Test
  void aSafeBuysGasApprovesAndSends() throws Exception {
    IssuerTokens.Token token = IssuerTokens.fiatToken(network.file(A));
    TestRoute lock = listed.route(A, RouteMode.LOCK, token.address(), 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 18);
    link(lock, mint);
    Pool seller = listed.pools(A, B).getFirst();
    TestSafe safe = TestSafe.create(seller.client());
    token.mint(BridgeAddress.fromHex(safe.address), TEN.pow(6));
    String order = " --token USDC --amount 1 --buy-gas --recipient 0x" + "e0".repeat(20);
    JsonNode calls =
        JsonMapper.shared()
            .readTree(
                mallard(words("--json --sender " + safe.address + order))
                    .succeeds()
                    .text()
                    .replaceFirst("(?s)^.*?\\{", "{"))
            .get("calls");
    assertEquals(
        List.of(seller.address(), token.address().toHex(), lock.contract().address().toHex())
            .toString()
            .toLowerCase(Locale.ROOT),
        calls.findValuesAsString("to").toString().toLowerCase(Locale.ROOT));
    try (Interrupter cli = new Interrupter(folder)) {
      String line =
          copiedFiles()
              + order
              + " --yes --wait --idempotency-key safe"
              + ExportLoop.options(safe.address);
      assertContains(
          ExportLoop.complete(cli, line, safe::execute).succeeds().out(),
          "The gas has arrived.",
          "sent " + A);
    }
    assertEquals(1, purchases(seller));
    assertEquals(
        ETHER,
        mint.chain()
            .balance(mint.custody().token(), BridgeAddress.fromHex("0x" + "e0".repeat(20))));
  }

  private static int purchases(Pool pool) throws IOException {
    return pool.client().logs(pool.address(), GasPool.GASBOUGHT_EVENT, 0).size();
  }

  /**
   * Returns a {@code transfer} command with copies of the chain files. An {@code Interrupter}
   * rewrites the files that its commands use, so the running nodes must not share them.
   */
  private String copiedFiles() throws IOException {
    return "transfer --chain "
        + Files.copy(network.file(A), folder.resolve("a.toml"))
        + " --chain "
        + Files.copy(network.file(B), folder.resolve("b.toml"));
  }

  private static BridgeAddress account(int index) {
    return BridgeAddress.fromHex(Accounts.address(index));
  }

  private static Result transfer(String options) {
    return network.asAdmin(words(options));
  }

  private Result fail(String options) throws IOException {
    return mallard(words(options + " --yes --key " + Accounts.keystore(folder, "admin", 0)))
        .fails();
  }

  private Result output(String options) throws IOException {
    return mallard(words(options + " --yes --key " + Accounts.keystore(folder, "admin", 0)));
  }

  private static String[] words(String options) {
    return ("transfer --chain " + network.file(A) + " --chain " + network.file(B) + " " + options)
        .split(" ", -1);
  }
}
