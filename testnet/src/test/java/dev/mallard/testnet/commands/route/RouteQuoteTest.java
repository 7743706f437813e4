package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static dev.mallard.testnet.harness.contract.ListedContracts.ETHER;
import static dev.mallard.testnet.harness.contract.ListedContracts.LARGE;
import static dev.mallard.testnet.harness.contract.ListedContracts.link;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import dev.mallard.testnet.harness.contract.ListedContracts;
import dev.mallard.testnet.harness.contract.ListedContracts.Pool;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;
import org.web3j.utils.Numeric;

/** Quotes routes and gas on three chains without nodes, as a node does for third parties. */
@Tag("system")
final class RouteQuoteTest {
  private static final long A = 7_361;
  private static final long B = 7_362;
  private static final long C = 7_363;
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final BridgeAddress HOLDER = BridgeAddress.fromHex(Accounts.address(0));
  private static final BridgeAddress FUNDED = BridgeAddress.fromHex(Accounts.address(1));
  private static final BridgeAddress NEWCOMER = BridgeAddress.fromHex("0x" + "b0".repeat(20));
  private static final BigInteger DOLLAR = TEN.pow(6);

  @AutoClose private static ChainNetwork network;
  private final ListedContracts listed = new ListedContracts(network, A, B, C);

  @BeforeAll
  static void connect(@TempDir Path folder) throws IOException {
    network = new ChainNetwork(folder);
    network.deployConnected(B, A, C);
  }

  @AfterEach
  void unlist() throws IOException {
    listed.close();
  }

  @Test
  void theDirectoryGroupsLinkedContractsAndOmitsImpostors() throws IOException {
    assertFalse(directory().abis().containsKey("route"));
    TestRoute first = listed.route(A, RouteMode.ERC7802, NATIVE, 6);
    TestRoute lock = listed.route(B, RouteMode.LOCK, NATIVE, 0);
    TestRoute last = listed.route(C, RouteMode.RESERVE, NATIVE, 0);
    link(first, lock);
    link(lock, last);
    TestRoute oneWay = listed.route(C, RouteMode.ERC7802, NATIVE, 6);
    oneWay.link(lock, LARGE, ONE);
    listed.pools(A, B);
    ChainFile file = listed.file(C);
    file.with(file.applications().withRoute(file.bridge()).withGasPool(file.bridge()))
        .write(network.file(C));

    BridgeDirectory directory = directory();
    assertEquals(
        List.of(
            List.of(
                B + " lock [" + A + ", " + C + "]",
                A + " erc7802 [" + B + "]",
                C + " reserve [" + B + "]"),
            List.of(C + " erc7802 []")),
        directory.routes().stream()
            .map(route ->
                route.at().stream()
                    .map(end -> end.chain() + " " + end.mode() + " " + end.destinations())
                    .toList())
            .toList());
    assertEquals("RT", directory.routes().getFirst().symbol());
    assertEquals(
        List.of(A + " [" + B + "]", B + " [" + A + "]"),
        directory.gasPools().stream()
            .map(pool -> pool.chain() + " " + pool.destinations())
            .toList());
    assertTrue(directory.abis().get("gasPool").contains("\"buy\""));
    mallard(
            "token list",
            "--chain",
            network.file(A),
            "--chain",
            network.file(B),
            "--chain",
            network.file(C))
        .succeeds(
            "RT: a token route",
            "not linked with a listed route",
            "Holders trust",
            "linked with chain " + B,
            "is not a token route",
            "is not a gas pool");
  }

  @Test
  void aQuoteHasTheRoutesPriceAndLeavesTheDust() throws IOException {
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 6);
    lock.link(mint, LARGE, ONE);
    assertFatal(quote(lock, mint, ETHER), "unknown-token", "is not a listed token route");
    mint.link(lock, LARGE, ONE);

    Quote quote = quote(lock, mint, ETHER.add(TEN));
    assertEquals(List.of("amount-rounded"), codes(quote));
    assertFalse(
        quote.warnings().getFirst().remedy().contains("RT"), "the dust stays on the source");
    assertEquals(
        new Quote.Transfer(ETHER, TEN, Optional.of(DOLLAR), Optional.empty(), Optional.empty()),
        quote.transfer().orElseThrow());
    BigInteger fee = callView(lock.wrapper().quote(mint.chain().number()));
    assertEquals(new Quote.Price(fee, ETHER.add(fee.shiftLeft(1))), quote.price().orElseThrow());
    assertEquals(Optional.of(mint.custody().token()), quote.arrives());
    assertContains(quote.route().orElseThrow().refund(), "a transaction on chain " + B);
    assertFatal(quote(lock, mint, TEN), "amount-too-small", "6 decimals");
    assertFatal(quote(lock, mint, TEN.pow(50)), "amount-too-large", "128 bits");
    assertEquals(List.of(), codes(quote(lock, mint, ZERO)));

    TransferRequest request = request(lock, mint, ETHER);
    assertFatal(quote(request.withCall(50_000, Bytes.EMPTY)), "call-unsupported", "token route");
    assertFatal(
        quote(request.withRecipient(AccountAddress.of(mint.custody().token()))),
        "recipient-not-allowed",
        "would be lost");
    assertFatal(
        quote(
            TransferRequest.of(request.from(), request.to(), NEWCOMER, ETHER)
                .withRoute(request.route())),
        "unknown-token",
        "another token");
    assertFatal(
        quote(request(mint, lock, ONE).withRoute(Optional.empty())),
        "unknown-token",
        mint.contract().address().toHex());
    assertFatal(quote(mint, lock, DOLLAR), "escrow-short", "has locked only 0");
  }

  @Test
  void aShortLockRefusesDepositsAndAnUnreachableOneNoReturn() throws IOException {
    IssuerTokens.Token usdc = IssuerTokens.fiatToken(network.file(A));
    TestRoute lock = listed.route(A, RouteMode.LOCK, usdc.address(), 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 18);
    link(lock, mint);
    usdc.mint(HOLDER, DOLLAR);
    mint.mintUnbacked(HOLDER, ETHER.shiftLeft(1));

    assertFatal(quote(lock, mint, DOLLAR), "escrow-short");
    usdc.mint(lock.contract().address(), DOLLAR.shiftLeft(1));
    assertEquals(List.of(), codes(quote(lock, mint, DOLLAR)));

    URI closed = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    ChainFile offline = listed.file(A).withRpc(closed);
    try (ChainGuide guide = ChainGuide.open(List.of(offline, listed.file(B)))) {
      Quote exit = guide.quote(request(mint, lock, ETHER.add(ONE)));
      assertEquals(List.of("amount-rounded", "destination-unchecked"), codes(exit));
      assertFalse(exit.warnings().stream().anyMatch(Finding::fails));
      assertEquals(ETHER, exit.transfer().orElseThrow().amount());
    }
    Path file = network.file(A).resolveSibling("offline.txt");
    offline.write(file);
    network.asAdmin(
        "transfer", "--chain", network.file(B), "--chain", file, "--token", "RT", "--amount", 1);
    assertEquals(ETHER, mint.chain().balance(mint.custody().token(), HOLDER));
  }

  @Test
  void aLockMustAlsoBackAThirdChain() throws IOException {
    TestRoute lock = listed.route(B, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(A, RouteMode.ERC7802, NATIVE, 18);
    TestRoute third = listed.route(C, RouteMode.ERC7802, NATIVE, 6);
    link(lock, mint);
    link(lock, third);
    send(lock, third, "1");
    third.mintUnbacked(HOLDER, DOLLAR);
    assertEquals(List.of(), codes(quote(lock, mint, ONE)));
    third.mintUnbacked(HOLDER, ONE);
    assertFatal(quote(lock, mint, ONE), "escrow-short");
  }

  @Test
  void aLocksOwnLogsStandInForAChainWithoutAFile() throws IOException {
    TestRoute lock = listed.route(B, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(A, RouteMode.ERC7802, NATIVE, 18);
    TestRoute third = listed.route(C, RouteMode.ERC7802, NATIVE, 18);
    link(lock, mint);
    link(lock, third);
    send(lock, third, "1");
    listed.file(C).with(ListedApplications.NONE).write(network.file(C));
    assertEquals(List.of(), codes(quote(lock, mint, ONE)));
    network.rpc(B).order("anvil_setBalance", lock.contract().address().toHex(), "0x1");
    assertFatal(quote(lock, mint, ONE), "escrow-short");
  }

  @Test
  void aLockBacksOnlyTheRoutesShareOfATokenThatOthersMintToo() throws IOException {
    IssuerTokens.Token shared = IssuerTokens.erc7802(network.file(B), 18);
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, shared.address(), 0);
    link(lock, mint);
    shared.allow(mint.contract().address(), ONE);
    shared.mint(HOLDER, ETHER);
    assertEquals(List.of(), codes(quote(lock, mint, ONE)));
    mint.callAs(listed.file(B).inbox(), mint.contract().address(), arrival(lock, mint, ETHER));
    assertFatal(quote(lock, mint, ONE), "escrow-short");
  }

  @Test
  void aRateLimitDelaysOrFailsOrNeedsTheVerifier() throws IOException {
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 18);
    lock.link(mint, ETHER, ONE);
    mint.link(lock, TEN, ONE);
    assertEquals(List.of(), codes(quote(lock, mint, TEN)));
    BigInteger failing = TEN.add(BigInteger.valueOf(Duration.ofDays(7).toSeconds()));
    Quote longest = quote(lock, mint, failing.subtract(ONE));
    assertEquals(List.of("limit"), codes(longest));
    assertContains(longest.warnings().getFirst().detail(), "a node or any account must release it");
    assertEquals(Duration.ofDays(7).toSeconds() - 1, longest.limitSeconds());
    assertEquals(Optional.empty(), arrive(lock, mint, failing.subtract(ONE)));
    assertFatal(quote(lock, mint, failing), "limit-exceeded", "seven days");
    assertContains(arrive(lock, mint, failing).orElseThrow(), "seven days");
    mint.send(ZERO, mint.wrapper().setLimit(lock.chain().number(), ZERO, ZERO));
    assertFatal(quote(lock, mint, ONE), "limit-exceeded", "is zero");

    nameVerifier(mint);
    Quote verified = quote(lock, mint, ETHER.shiftLeft(1));
    assertEquals(List.of("refund-limit", "awaits-verifier"), codes(verified));
    assertFatal(verified, "refund-limit", "at most 1.0000000000006047");
    assertTrue(verified.route().orElseThrow().awaitsVerifier());
    assertEquals(0, verified.limitSeconds());
    assertContains(verified.warnings().get(1).detail(), "a node or any account must release it");
    nameVerifier(lock);
    assertEquals(List.of("awaits-verifier"), codes(quote(lock, mint, ETHER.shiftLeft(1))));

    mint.send(ZERO, mint.wrapper().setLimit(lock.chain().number(), TEN, ONE));
    assertFalse(quote(lock, mint, TEN).route().orElseThrow().awaitsVerifier());
    mint.send(ZERO, mint.wrapper().setPaused(lock.chain().number(), true));
    Quote paused = quote(lock, mint, TEN);
    assertEquals(List.of("paused", "awaits-verifier"), codes(paused));
    assertFalse(paused.warnings().getFirst().fails());
    lock.send(ZERO, lock.wrapper().setPaused(mint.chain().number(), true));
    assertFatal(quote(lock, mint, TEN), "paused", "issuer ends it");
  }

  @Test
  void validatorsAreTrustedUnlessEveryChainIsKnownToHaveAVerifier() throws IOException {
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 18);
    TestRoute third = listed.route(C, RouteMode.ERC7802, NATIVE, 18);
    link(lock, mint);
    link(mint, third);
    nameVerifier(lock);
    nameVerifier(mint);
    String all = "and the validators and administrators of every chain";
    assertContains(quote(lock, mint, ONE).route().orElseThrow().trust(), HOLDER.toHex(), all);
    nameVerifier(third);
    assertContains(quote(lock, mint, ONE).route().orElseThrow().trust(), "has a verifier");
    listed.file(C).with(ListedApplications.NONE).write(network.file(C));
    assertContains(quote(lock, mint, ONE).route().orElseThrow().trust(), all);
  }

  @Test
  void circlesTokenIsCheckedOnBothChains() throws IOException {
    IssuerTokens.Token home = IssuerTokens.fiatToken(network.file(A));
    IssuerTokens.Token usdc = IssuerTokens.fiatToken(network.file(B));
    TestRoute lock = listed.route(A, RouteMode.LOCK, home.address(), 0);
    TestRoute mint = listed.route(B, RouteMode.FIAT_TOKEN, usdc.address(), 0);
    link(lock, mint);
    home.mint(HOLDER, DOLLAR.multiply(TEN));
    home.mint(lock.contract().address(), DOLLAR.multiply(TEN));
    usdc.mint(HOLDER, DOLLAR.multiply(TEN));
    assertFatal(quote(lock, mint, DOLLAR), "token-refuses", "no minting or burning rights");
    assertFatal(quote(mint, lock, DOLLAR), "token-refuses", "no minting or burning rights");

    usdc.allow(mint.contract().address(), DOLLAR);
    Quote fine = quote(lock, mint, DOLLAR);
    assertEquals(List.of(), codes(fine));
    assertEquals(Optional.of(ZERO), fine.allowance());
    assertFatal(quote(lock, mint, DOLLAR.add(ONE)), "token-limit", "is only 1 USDC");
    assertEquals(List.of("refund-limit"), codes(quote(mint, lock, DOLLAR.add(ONE))));

    usdc.setBlocked(FUNDED, true);
    assertFatal(quote(lock, mint, DOLLAR), "recipient-frozen", FUNDED.toHex());
    usdc.setBlocked(FUNDED, false);
    home.setBlocked(lock.contract().address(), true);
    assertFatal(quote(mint, lock, DOLLAR), "escrow-frozen", "blocklisted the route");
    home.setBlocked(lock.contract().address(), false);
    home.setBlocked(HOLDER, true);
    assertFatal(quote(lock, mint, DOLLAR), "sender-frozen", HOLDER.toHex());
    home.setBlocked(HOLDER, false);
    ChainClient chain = mint.chain().chain();
    chain.transact(
        Wallet.open(chain, 0),
        usdc.address().toHex(),
        ZERO,
        FunctionEncoder.encode(new Function("pause", List.of(), List.of())));
    assertFatal(quote(lock, mint, DOLLAR), "token-refuses", "is paused on chain " + B);
    assertFatal(quote(mint, lock, DOLLAR), "token-refuses", "is paused on chain " + B);
  }

  @Test
  void xErc20LimitsAndMissingRightsAreFound() throws IOException {
    IssuerTokens.Token limited = IssuerTokens.xErc20(network.file(A), 18);
    IssuerTokens.Token plain = IssuerTokens.erc7802(network.file(B), 18);
    TestRoute one = listed.route(A, RouteMode.XERC20, limited.address(), 0);
    TestRoute other = listed.route(B, RouteMode.ERC7802, plain.address(), 0);
    link(one, other);
    limited.mint(HOLDER, ETHER.multiply(TEN));
    plain.mint(HOLDER, ETHER.multiply(TEN));
    assertFatal(quote(one, other, ETHER), "token-refuses", "no burning rights");
    assertFatal(quote(other, one, ETHER), "token-refuses", "does not let the route take");
    limited.allow(one.contract().address(), ETHER);
    assertFatal(quote(one, other, ETHER), "token-refuses", "does not let the route pay");

    plain.allow(other.contract().address(), ONE);
    assertEquals(List.of(), codes(quote(one, other, ETHER)));
    assertEquals(Optional.empty(), quote(other, one, ETHER).allowance());
    assertFatal(quote(one, other, ETHER.add(ONE)), "token-limit", "burning limit", "is 1 XT");
    assertFatal(quote(other, one, ETHER.add(ONE)), "token-limit", "minting limit", "is 1 XT");
    send(one, other, "1");
    assertFatal(quote(one, other, ETHER), "token-limit", "left", "refills");
  }

  @Test
  void aReservePaysOnlyItsBalanceAndTakesBackOnlyWhatItPaid() throws IOException {
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    TestRoute reserve = listed.route(B, RouteMode.RESERVE, NATIVE, 0);
    link(lock, reserve);
    ChainClient chain = reserve.chain().chain();
    chain.transfer(Wallet.open(chain, 0), reserve.contract().address().toHex(), ETHER);
    assertEquals(List.of(), codes(quote(forNewcomer(lock, reserve))), "the payout is gas");
    assertFatal(quote(lock, reserve, ETHER.add(ONE)), "escrow-short", "reserve has only 1 ");
    assertFatal(quote(reserve, lock, ONE), "amount-too-large", "Only 0 ");
    AccountAddress refusing = AccountAddress.of(listed.file(B).registry());
    assertFatal(
        quote(request(lock, reserve, ONE).withRecipient(refusing)),
        "recipient-not-allowed",
        "refuses the native token");
  }

  @Test
  void gasIsOfferedOnlyIfBothPoolsCanServeIt() throws IOException {
    TestRoute lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    TestRoute mint = listed.route(B, RouteMode.ERC7802, NATIVE, 18);
    link(lock, mint);
    TransferRequest request = forNewcomer(lock, mint);
    assertNoOffer(request, "Fund the recipient");
    Pool seller = listed.pool(A, B);
    Pool payer = listed.pool(B, A);
    seller.open(payer);
    assertNoOffer(request, "move the tokens.");
    payer.open(seller);

    Quote.GasOffer offer = quote(request).gas().orElseThrow();
    assertEquals(offer.amount().shiftLeft(1), offer.price());
    assertEquals(offer.price().add(offer.fee().shiftLeft(1)), offer.value());
    assertTrue(offer.total().compareTo(offer.price().add(offer.fee())) > 0);
    assertTrue(
        quote(request.withRoute(Optional.empty())).gas().isPresent(), "over the TokenBridge");
    assertEquals(Optional.empty(), quote(lock, mint, ETHER).gas(), "the recipient has gas");

    payer.send(payer.wrapper().withdraw(HOLDER.toHex(), ETHER.multiply(TEN)));
    assertNoOffer(request, "it has only 0");
    payer.client().transfer(Wallet.open(payer.client(), 0), payer.address(), ETHER);
    payer.send(payer.wrapper().setCaps(payer.remote(), ONE, ETHER));
    assertNoOffer(request, "pays at most");
    payer.send(payer.wrapper().setCaps(payer.remote(), ETHER, ETHER));
    payer.send(payer.wrapper().setPaused(true));
    assertNoOffer(request, "on chain " + B + " it is paused");
    payer.send(payer.wrapper().setPaused(false));
    seller.send(seller.wrapper().setCaps(seller.remote(), ONE, ETHER));
    assertNoOffer(request, "exceeds the gas pool's cap");
    seller.send(seller.wrapper().setOffer(seller.remote(), ETHER, ONE));
    assertNoOffer(request, "no current rate");
    seller.send(seller.wrapper().setPaused(true));
    assertNoOffer(request, "paused");
  }

  @Test
  void aRecipientNeedsNoGasWhereGasIsFree() throws IOException {
    DialectProxy free = network.newRpc(B);
    free.setRules(
        List.of(call -> {
          if (call.is("eth_gasPrice") || call.is("eth_maxPriorityFeePerGas")) {
            return call.forward().put("result", "0x0");
          }
          JsonObject response = call.forward();
          if (call.is("eth_getBlockBy")) {
            response.getJsonObject("result").put("baseFeePerGas", "0x0");
          }
          return response;
        }));
    TransferRequest request =
        TransferRequest.of(new RsmId(A), new RsmId(B), NATIVE, ONE)
            .withRecipient(AccountAddress.of(NEWCOMER));
    assertNoOffer(request, "Fund the recipient");
    try (ChainGuide guide =
        ChainGuide.open(List.of(listed.file(A), listed.file(B).withRpc(URI.create(free.url()))))) {
      assertEquals(List.of(), codes(guide.quote(request)));
    }
  }

  @Test
  void aRoutesSymbolDoesNotReplaceAWrappedTokenThatCannotCross() throws IOException {
    IssuerTokens.Token original = IssuerTokens.erc7802(network.file(A), 18);
    network.asAdmin(
        "token",
        "add",
        original.address().toHex(),
        "--from",
        A,
        "--no-limit",
        "--chain",
        network.file(A),
        "--chain",
        network.file(B));
    TestRoute lock =
        listed.route(B, RouteMode.LOCK, IssuerTokens.erc7802(network.file(B), 18).address(), 0);
    link(lock, listed.route(C, RouteMode.ERC7802, NATIVE, 6));
    printCalls("BRG", B, C)
        .prints("Send it to chain " + A + " first", "--route " + lock.contract().address().toHex());
    link(
        listed.route(B, RouteMode.ERC7802, NATIVE, 6),
        listed.route(C, RouteMode.ERC7802, NATIVE, 6));
    printCalls("RT", A, B).prints("has a token route, but none from chain " + A);
  }

  private static Result printCalls(String token, long from, long to) {
    return mallard(
        "transfer --amount=0.001",
        "--token",
        token,
        "--from",
        from,
        "--to",
        to,
        "--sender",
        HOLDER.toHex(),
        "--recipient",
        FUNDED.toHex(),
        "--chain",
        network.file(A),
        "--chain",
        network.file(B),
        "--chain",
        network.file(C));
  }

  private void assertNoOffer(TransferRequest request, String reason) throws IOException {
    Quote quote = quote(request);
    assertEquals(List.of("recipient-without-gas"), codes(quote));
    assertFalse(quote.warnings().getFirst().fails());
    assertContains(quote.warnings().getFirst().remedy(), reason);
    assertEquals(Optional.empty(), quote.gas());
  }

  private static void assertFatal(Quote quote, String code, String... parts) {
    List<Finding> found =
        quote.warnings().stream().filter(one -> one.fails() && one.code().equals(code)).toList();
    assertFalse(found.isEmpty(), quote.warnings()::toString);
    assertContains(found.getFirst().detail() + found.getFirst().remedy(), parts);
  }

  private static void nameVerifier(TestRoute route) throws IOException {
    route.send(ZERO, route.wrapper().setRoles(HOLDER.toHex(), NATIVE.toHex(), FUNDED.toHex()));
  }

  /** Simulates a transfer's arrival, and returns why the route would refuse it. */
  private static Optional<String> arrive(TestRoute from, TestRoute to, BigInteger amount)
      throws IOException {
    return to.chain()
        .chain()
        .revertReason(
            to.chain().file().inbox().toHex(),
            to.contract().address().toHex(),
            arrival(from, to, amount));
  }

  private static String arrival(TestRoute from, TestRoute to, BigInteger amount) {
    Bytes payload =
        Bytes.concatenate(
            Bytes.wrap(new byte[28]),
            Bytes.wrap(Numeric.toBytesPadded(amount, 32)),
            Bytes.wrap(HOLDER.toBytes()),
            Bytes.wrap(FUNDED.toBytes()));
    return to.wrapper()
        .onMessageDelivered(
            from.chain().number(), ONE, from.contract().address().toHex(), payload.toArray())
        .encodeFunctionCall();
  }

  private static void send(TestRoute from, TestRoute to, String amount) {
    network.asAdmin(
        "transfer",
        "--chain",
        network.file(from.chain().id().value()),
        "--chain",
        network.file(to.chain().id().value()),
        "--route",
        from.contract().address().toHex(),
        "--amount",
        amount);
  }

  private static TransferRequest forNewcomer(TestRoute from, TestRoute to) throws IOException {
    return request(from, to, ETHER).withRecipient(AccountAddress.of(NEWCOMER));
  }

  private static TransferRequest request(TestRoute from, TestRoute to, BigInteger amount)
      throws IOException {
    return TransferRequest.of(from.chain().id(), to.chain().id(), from.custody().token(), amount)
        .withRoute(Optional.of(from.contract().address()))
        .withSender(AccountAddress.of(HOLDER))
        .withRecipient(AccountAddress.of(FUNDED));
  }

  private Quote quote(TestRoute from, TestRoute to, BigInteger amount) throws IOException {
    return quote(request(from, to, amount));
  }

  private Quote quote(TransferRequest request) throws IOException {
    try (ChainGuide guide = guide()) {
      return guide.quote(request);
    }
  }

  private BridgeDirectory directory() throws IOException {
    try (ChainGuide guide = guide()) {
      return guide.deployment();
    }
  }

  /** Opens a new {@link ChainGuide}, so that a quote uses no cached chain state. */
  private ChainGuide guide() throws IOException {
    return ChainGuide.open(List.of(listed.file(A), listed.file(B), listed.file(C)));
  }

  /**
   * Returns the codes of a quote's warnings, except the warning of overdue messages. No node
   * delivers here, so another test's message can cause that warning.
   */
  private static List<String> codes(Quote quote) {
    return quote.warnings().stream()
        .map(Finding::code)
        .filter(code -> !code.equals(QuoteCode.OVERDUE.id()))
        .toList();
  }
}
