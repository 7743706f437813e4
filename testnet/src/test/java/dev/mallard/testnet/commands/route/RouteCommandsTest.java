package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.ChainPair.ADMIN;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertHas;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.GasPool;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.signer.TestSafe;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of a route's issuer and a gas pool's sponsor, on two chains without nodes. */
@Tag("system")
@Tag("daily")
final class RouteCommandsTest {
  private static final String NATIVE_ROUTE =
      "route deploy --lock 71=native --new 72=6 --name Coin --symbol CN";
  private static final String SALE =
      "gas-pool deploy --from 71 --to 72 --rate 2 --purchase-max 0.1 --daily-max 1 --fund 5";
  private static final String GUARDIAN = "0x" + "61".repeat(20);
  private static final String VERIFIER = "0x" + "62".repeat(20);
  private static final String ROLES = " --guardian " + GUARDIAN + " --verifier " + VERIFIER;

  /** Code that returns the word 1 for any call. */
  private static final String ALWAYS_ONE = "0x600160005260206000f3";

  @AutoClose private static ChainPair chains;
  @AutoClose private static TestBridge bridge;
  private static String admin;
  private static Map<Path, String> original;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    chains = new ChainPair(folder, 0);
    bridge = chains.newBridge(2);
    admin = Accounts.keystore(folder, "admin", ADMIN);
    original = files();
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
    restoreFiles();
  }

  @Test
  void aDeployedRouteCarriesATransferAndARepeatSendsNothing() throws Exception {
    BigInteger nonce = chains.a.nonce(ADMIN);
    asIssuer(NATIVE_ROUTE + " --limit 10 --dry-run")
        .succeeds(
            "Permanent: the contract locks the native token", "link chain 72", "opens the link");
    assertEquals(nonce, chains.a.nonce(ADMIN));
    assertEquals(original, files());

    asIssuer(NATIVE_ROUTE + " --limit 10")
        .succeeds(
            "The route is linked",
            "whose amounts have 6 decimals",
            "10 CN at once",
            "new fingerprint");
    bridge.deliver(bridge.sendByRoute(tokens(2))).succeeds();
    JsonNode minting = status("route").at("/routes/0/at/1");
    assertEquals(
        BigInteger.valueOf(2_000_000), chains.b.balance(minting.get("token").asString(), HOLDER));
    assertEquals("10000000", minting.at("/links/0/capacity").asString());

    List<BigInteger> nonces = nonces();
    String repeat = NATIVE_ROUTE + " --limit 10";
    assertAll(
        () -> asIssuer(repeat).succeeds(),
        () -> asIssuer(NATIVE_ROUTE + " --limit 99").fails("route limit"),
        () -> asIssuer(repeat + " --limit-refill-hours 48").fails("route limit"),
        () -> asIssuer(repeat + " --verifier " + VERIFIER).fails("route roles"),
        () -> asIssuer(repeat + " --guardian " + GUARDIAN).fails("route roles"),
        () -> asIssuer("route deploy --route CN --limit 99").fails("route limit"),
        () -> asIssuer("route deploy --route CN --issuer " + GUARDIAN).fails());
    asIssuer("route deploy --lock 71=native --reserve 72=1 --limit 1").fails("cannot be replaced");
    assertEquals(nonces, nonces());
  }

  @Test
  void aRepeatDaysAfterAKillFindsTheUnlistedContract() throws Exception {
    List<BigInteger> before = nonces();
    try (Interrupter cli = new Interrupter(chains.folder)) {
      for (DevChain chain : List.of(chains.a, chains.b)) {
        cli.observe(new ObservedChain.Evm(chain.rpcUrl(), chain.client));
      }
      String line =
          NATIVE_ROUTE
              + " --limit 1 --yes --key "
              + admin
              + " "
              + String.join(" ", bridge.files("--chain"));
      assertTrue(cli.run(line, () -> Interrupter.Point.AFTER_INCLUSION).isKilled());
      assertEquals(original, files());
      cli.ageRecords(Duration.ofDays(2));
      cli.run(line).succeeds();
    }
    assertEquals(
        before.stream().map(BigInteger.valueOf(3)::add).toList(),
        nonces(),
        "a deployment, a link and its opening on each chain");
  }

  @Test
  void refusesARouteThatCouldNotWork(@TempDir Path folder) throws Exception {
    String rebasing = TokenFixtures.deploy(folder, chains.a.client, "Staked");
    List<BigInteger> nonces = nonces();
    asIssuer("route deploy --new 71 --new 72 --name N --symbol N --limit 1")
        .fails("only new tokens");
    asIssuer("route deploy --reserve 71=1 --new 72 --name N --symbol N --limit 1")
        .fails("only new tokens");
    asIssuer(NATIVE_ROUTE).fails("--limit");
    asIssuer("route limit").expect(2, "--limit");
    asIssuer(NATIVE_ROUTE + " --limit 0").fails("needs a verifier");
    asIssuer(NATIVE_ROUTE + " --limit 0 --verifier 72=" + address(OTHER))
        .fails("no verifier on chain 71", "needs a verifier");
    asIssuer(NATIVE_ROUTE + " --limit 71=5").fails("no --limit applies to chain 72");
    asIssuer(NATIVE_ROUTE + " --limit 0.0000001").fails("only 6 decimals");
    asIssuer(NATIVE_ROUTE + " --limit 1 --issuer 0x" + "12".repeat(20))
        .fails("can act as the issuer");
    asIssuer("route deploy --lock 71=native --limit 1").fails("two or more chains");
    asIssuer("route deploy --lock 71=native --new 72 --limit 1").fails("--name and --symbol");
    asIssuer("route deploy --lock 71=native --lock 72=native --limit 1")
        .expect(2, "only one chain");
    asIssuer("route deploy --lock 71=native --new 71 --limit 1").expect(2, "two options name");
    asIssuer("route deploy --lock 71=native --new 73 --limit 1").fails("the file of chain 73");
    asIssuer("route deploy --lock 71=native --new 72=37 --limit 1").expect(2, "between 0 and 36");
    asIssuer("route deploy --lock native --new 72 --limit 1").expect(2, "CHAIN=TOKEN");
    asIssuer("route deploy --lock 71=" + address(OTHER) + " --new 72 --limit 1")
        .fails("not a contract");
    asIssuer("route deploy --new 72 --limit 1 --lock 71=" + rebasing).fails("sharesOf(address)");
    assertEquals(nonces, nonces());
    assertEquals(original, files());
  }

  @Test
  void refusesATokenThatOnlySeemsToMint() throws Exception {
    String deploy = "route deploy --lock 71=native --limit 1 --mint 72=";
    String fake = "0x" + "fa".repeat(20);
    chains.b.rpc.order("anvil_setCode", fake, ALWAYS_ONE);
    asIssuer(deploy + fake + ":xerc20").fails("not an ERC-20 token");
    // Returns the word 1 for the selectors of ERC-20 and xERC20, and accepts any other call.
    StringBuilder lenient = new StringBuilder("0x60003560e01c6000");
    for (String view :
        List.of(
            "decimals()",
            "totalSupply()",
            "balanceOf(address)",
            "mintingMaxLimitOf(address)",
            "burningMaxLimitOf(address)",
            "mintingCurrentLimitOf(address)",
            "burningCurrentLimitOf(address)")) {
      lenient.append("8163").append(Hash.sha3String(view), 2, 10).append("1417");
    }
    chains.b.rpc.order("anvil_setCode", fake, lenient + "60016000526020026000f3");
    asIssuer(deploy + fake).fails("fallback function");
    asIssuer(deploy + bridge.b.wrapped(bridge.a, BridgedChain.NATIVE)).fails("implements none of");
    asIssuer(deploy + IssuerTokens.xErc20(bridge.b.path, 18).address().toHex() + ":erc7802")
        .fails("does not implement erc7802, but xerc20");
  }

  @Test
  void detectsEachStandardAndNamesTheCallThatGrantsMinting() throws Exception {
    Path file = bridge.b.path;
    List<Map.Entry<IssuerTokens.Token, String>> grants =
        List.of(
            Map.entry(IssuerTokens.fiatToken(file), "configureMinter(ROUTE, 10e6)"),
            Map.entry(IssuerTokens.xErc20(file, 8), "setLimits(ROUTE, 10e8, 10e8)"),
            Map.entry(
                IssuerTokens.erc7802(file, 18),
                "let ROUTE call crosschainMint and crosschainBurn"));
    for (var grant : grants) {
      restoreFiles();
      IssuerTokens.Token token = grant.getKey();
      Result deployed =
          asIssuer("route deploy --lock 71=native --limit 10 --mint 72=" + token.address().toHex());
      BridgeAddress route = listed(bridge.b).routes().getFirst();
      String call = grant.getValue().replace("ROUTE", Eip55.checksummed(route));
      deployed.expect(0, call);
      read("route status --json").fails(call).has("/routes/0/at/1/minting/granted=false");

      token.allow(route, tokens(1));
      assertEquals(token.mode().word(), status("route").at("/routes/0/at/1/mode").asString());
      bridge.deliver(bridge.sendByRoute(tokens(1))).succeeds();
      assertEquals(1, token.balanceOf(BridgeAddress.fromHex(address(HOLDER))).signum());
    }
  }

  @Test
  void theNamedRoleGrantsMinting() throws Exception {
    String token = IssuerTokens.erc7802WithRoles(bridge.b.path).toHex();
    Result deployed = asIssuer("route deploy --lock 71=native --limit 10 --mint 72=" + token);
    String role = deployed.expect(0).find("grantRole[(]0x(\\w+), ");
    Address route = new Address(deployed.find("grantRole[(]\\w+, (\\w+)[)]"));
    String call =
        Hash.sha3String("grantRole(bytes32,address)").substring(0, 10)
            + role
            + FunctionEncoder.encodeConstructor(List.of(route));
    chains.b.client.transact(Wallet.open(chains.b.client, ADMIN), token, BigInteger.ZERO, call);
    assertHas(status("route"), "/routes/0/at/1/minting/granted=true");
  }

  @Test
  void aReserveIsFundedOnceWhateverItHasPaid() throws Exception {
    String deploy = "route deploy --lock 71=native --limit 10 --reserve 72=";
    asIssuer(deploy + 5).succeeds("send 5 native tokens", "a reserve cannot be withdrawn");
    bridge.deliver(bridge.sendByRoute(tokens(2))).succeeds();
    List<BigInteger> nonces = nonces();
    asIssuer(deploy + 5).succeeds();
    assertEquals(nonces, nonces());
    asIssuer(deploy + 9).succeeds("send 4 native tokens");
    read("route status").succeeds("holds 7 native tokens; 2 native tokens may leave");
  }

  @Test
  void theVerifierAndTheGuardianAreToppedUpOnEachChain() throws Exception {
    String deploy = NATIVE_ROUTE + " --limit 0" + ROLES;
    asIssuer(deploy + " --dry-run").succeeds("has no gas on chain 72: add --fund AMOUNT");
    asIssuer(deploy + " --fund=-1").expect(2, "negative");
    String funded = deploy + " --fund 2 --fund 72=3";
    Result planned =
        asIssuer(funded + " --dry-run").succeeds("top up the verifier " + VERIFIER + " to 3");
    assertFalse(planned.text().contains("has no gas"), planned.text());
    chains.a.setBalance(GUARDIAN, tokens(1));

    asIssuer(funded).succeeds("send 1 native token to the guardian", "The route is linked");
    assertEquals(List.of(tokens(2), tokens(2), tokens(3), tokens(3)), roleBalances());
    List<BigInteger> nonces = nonces();
    asIssuer(funded).succeeds("The route is linked");
    assertEquals(nonces, nonces());

    asIssuer(deploy + " --fund 4 --dry-run").succeeds("to the guardian", "The route is linked");

    asIssuer("route roles --guardian " + VERIFIER).succeeds();
    asIssuer("route deploy --route CN --fund 4")
        .succeeds("to the guardian and verifier " + VERIFIER);
    assertEquals(List.of(tokens(2), tokens(4), tokens(3), tokens(4)), roleBalances());
  }

  @Test
  void aSafePaysTheRolesWithItsLinksAndOpensThemInASecondRound(@TempDir Path batches)
      throws Exception {
    Map<Long, TestSafe> safes =
        Map.of(71L, TestSafe.create(chains.a.client), 72L, TestSafe.create(chains.b.client));
    String safe = safes.get(71L).address;
    String deploy = "route deploy --lock 71=native --reserve 72=5 --limit 0 --fund 2" + ROLES;
    asIssuer(deploy + " --issuer " + safe)
        .isUnfinished("not complete yet", "must finish the set-up");
    assertEquals(Collections.nCopies(4, BigInteger.ZERO), roleBalances());

    String export = deploy + " --yes --export " + batches + " --account " + safe;
    Set<Path> executed = new HashSet<>();
    for (String step : List.of("- link chain", "- open the link")) {
      read("route status").fails();
      read(export).isUnfinished(step, "not complete yet");
      read(export).isUnfinished("is outstanding");
      try (Stream<Path> written = Files.list(batches)) {
        for (Path file : written.filter(executed::add).toList()) {
          safes.get(JsonMapper.shared().readTree(file).get("chainId").asLong()).execute(file);
        }
      }
    }
    read(export).succeeds("The route is linked");
    assertEquals(Collections.nCopies(4, tokens(2)), roleBalances());
    asIssuer(
            NATIVE_ROUTE + " --limit 1 --fund 1 --dry-run --accept second-route --guardian " + safe)
        .succeeds("which is a contract");
  }

  private static List<BigInteger> roleBalances() throws IOException {
    return List.of(
        chains.a.client.balance(GUARDIAN),
        chains.a.client.balance(VERIFIER),
        chains.b.client.balance(GUARDIAN),
        chains.b.client.balance(VERIFIER));
  }

  @Test
  void aGuardianPausesAndCancelsAndOnlyTheIssuerResumes() throws Exception {
    asIssuer(NATIVE_ROUTE + " --limit 0 --verifier " + address(OTHER))
        .succeeds(
            "Every chain of the route has a verifier",
            "release-budget",
            "mallard watch --rpc",
            "SECONDS --daily-allowance 0x");
    String first = bridge.sendByRoute(tokens(1));
    bridge.sendByRoute(tokens(2));
    bridge.deliver(bridge.sendByRoute(tokens(3))).succeeds();
    read("route status").succeeds("the payout of " + first + " awaits the verifier: 1 CN");
    read("message " + first).succeeds("payout: delayed until the route's verifier confirms it");

    bridge.run("route pause").fails("only the route's issuer or guardian");
    bridge.run("route cancel " + first).fails("cannot be cancelled");
    asIssuer("route roles --guardian " + address(HOLDER)).succeeds("mallard route list 0x");
    bridge.run("route pause --route cn --at 72").succeeds();
    assertEquals(List.of("false", "true"), status("route").findValuesAsString("paused"));
    bridge.run("route resume --accept no-evidence").fails("only the issuer");
    bridge.run("route cancel " + first).succeeds();
    bridge.run("route cancel " + first).fails("no payout of");
    assertEquals(2, status("route").at("/routes/0/at/1/waiting").asInt());
    asIssuer("route resume --accept no-evidence").succeeds("2 waiting payouts");
    bridge.run("route cancel --all-from 71").succeeds();
    assertEquals(0, status("route").at("/routes/0/at/1/waiting").asInt());

    asIssuer("route roles --verifier none").fails("first raise it");
    asIssuer("route limit --limit 71=7").succeeds("7 CN at once");
    asIssuer("route roles --verifier none --at 72").succeeds("no verifier on chain 72");
    asIssuer("route limit --limit 0 --at 72").fails("needs a verifier");
    asIssuer("route arrival-gas 100 --to 72").expect(2);
    asIssuer("route arrival-gas 300000 --to 72").succeeds();
    assertEquals(300_000, status("route").at("/routes/0/at/0/links/0/arrivalGas").asInt());
  }

  @Test
  void aForgeryIsReportedAndKeepsARoutePaused() throws Exception {
    asIssuer(NATIVE_ROUTE + " --limit 1").succeeds();
    asIssuer(SALE).succeeds();
    asIssuer("route pause").succeeds();
    asIssuer("route resume").fails("--accept no-evidence");
    asIssuer("route resume --accept no-evidence", List.of("--chain", bridge.b.path.toString()))
        .fails("--accept stream-unchecked");
    asIssuer("gas-pool pause --at 72").succeeds();
    BridgedChain source = bridge.a;
    BridgedChain destination = bridge.b;
    Forger forger = new Forger(source, destination, List.of(ChainPair.VALIDATOR));
    forger.deliver(List.of(forger.noOpMessage(1)), 1);
    String sign = "stream 71-72 may be forged: the Inbox accepted 1 entry, but the Outbox sent 0";
    assertAll(
        () -> read("route status").fails("Route CN: broken", sign),
        () -> read("gas-pool status").fails(sign),
        () -> bridge.run("release 71-72-1").fails("chain 72 has accepted", "a forgery"),
        () -> bridge.run("release 71-72-2").fails("check the ID"));
    for (String resume : List.of("route resume --at 72", "gas-pool resume --at 72")) {
      asIssuer(resume + " --accept no-evidence,stream-unchecked").fails("did not send");
      asIssuer(resume + " --despite-forgery").succeeds();
    }
    read("route status --json").has("/routes/0/at/1/links/0/paused=false");
    read("gas-pool status --json").has("/pools/1/paused=false");
  }

  @Test
  void aPauseReachesOneChainWhileTheOtherIsUnreachable() throws Exception {
    asIssuer(NATIVE_ROUTE + " --limit 1").succeeds();
    String text = Files.readString(bridge.a.path);
    String closed = "http://127.0.0.1:" + FreePorts.pick(1).getFirst();
    Files.writeString(bridge.a.path, text.replaceFirst("http://127[.]0[.]0[.]1:\\d+", closed));
    asIssuer("route pause").fails("chain 71 could not be read");
    read("route status --json")
        .fails("chain 71 could not be read")
        .hasItem("/routes/0/at", "/chain=72", "/links/0/paused=true");
  }

  @Test
  void listingFindsThePeersAndUnlistingRestoresTheFiles() throws Exception {
    asIssuer(NATIVE_ROUTE + " --limit 1").succeeds();
    asIssuer(SALE).succeeds();
    Map<Path, String> complete = files();
    String route = listed(bridge.b).routes().getFirst().toHex();
    String pool = listed(bridge.a).gasPools().getFirst().toHex();
    String delayed = bridge.sendByRoute(tokens(1).add(BigInteger.TEN.pow(17)));
    bridge.deliver(delayed).succeeds();
    read("route unlist " + route + " --at 72").succeeds();
    mallard(bridge.readOnlyCommand("message", delayed), "--json")
        .succeeds()
        .has("/status='unknown'");
    read("gas-pool unlist " + pool + " --at 71").succeeds();
    assertEquals(original, files());
    read("route unlist " + route).fails("do not list");
    read("route list " + pool + " --at 71").fails("not a release's token route");
    read("gas-pool list " + route + " --at 72").fails("not a release's gas pool");
    read("route list " + route + " --dry-run").succeeds("Holders trust");
    assertEquals(original, files());
    read("gas-pool list " + pool).succeeds();
    read("route list " + route).succeeds();
    assertEquals(complete, files());

    asIssuer("gateway deploy " + bridge.a.path, List.of()).succeeds();
    read("route status").succeeds();
    read("gas-pool status").succeeds();
  }

  @Test
  void aPeerOfAnotherIssuerIsNotLinked() throws Exception {
    try (TestRoute lock = TestRoute.deploy(bridge.a.path, RouteMode.LOCK, BridgeAddress.ZERO, 18);
        TestRoute mint =
            TestRoute.deploy(bridge.b.path, RouteMode.ERC7802, BridgeAddress.ZERO, 6)) {
      mint.link(lock, BigInteger.TEN, BigInteger.ONE);
      mint.send(
          BigInteger.ZERO,
          mint.wrapper().setRoles(address(OTHER), BridgedChain.NATIVE, BridgedChain.NATIVE));
      asIssuer("route deploy --route RT --limit 1").fails("can create any amount");
      assertEquals(List.of(), lock.contract().linkedChains());
      asIssuer("route deploy --route RT --limit 72=1 --issuer 72=" + address(OTHER))
          .succeeds("The route is linked");
    }
  }

  @Test
  void aDeployedPoolSellsGasAndARepeatPaysNothing() throws Exception {
    asIssuer(SALE).succeeds("is set up", "Permanent: the pool trusts");
    GasPool pool =
        chains.a.client.load(GasPool::load, listed(bridge.a).gasPools().getFirst().toHex());
    String newcomer = "0x" + "be".repeat(20);
    BigInteger amount = tokens(1).divide(BigInteger.TEN);
    chains.a.send(
        HOLDER,
        pool,
        tokens(1),
        pool.buy(chains.b.id, newcomer, amount, amount.shiftLeft(1), BigInteger.ZERO));
    bridge.deliver(bridge.a.lastMessageId(bridge.b)).succeeds();
    assertEquals(amount, chains.b.client.balance(newcomer));
    read("gas-pool status").succeeds("4.9 native tokens available", "0.2 native tokens held");

    List<BigInteger> nonces = nonces();
    asIssuer(SALE).succeeds();
    asIssuer(SALE.replace("--rate 2", "--rate 3")).fails("gas-pool rate");
    asIssuer(SALE.replace("--daily-max 1", "--daily-max 0.5")).fails("gas-pool caps");
    asIssuer("gas-pool withdraw --at 71 --amount all").fails("has 0 native tokens to withdraw");
    bridge
        .run("gas-pool withdraw --at 71 --amount 1 --pool " + pool.getContractAddress())
        .fails("only the sponsor");
    assertEquals(nonces, nonces());
    asIssuer("gas-pool withdraw --at 72 --amount all").succeeds("now has 0 native tokens");
    read("gas-pool status").fails("cannot pay the largest purchase");
    asIssuer(SALE).fails("is empty");
    asIssuer("gas-pool fund --at 72 --amount 2").succeeds("now has 2 native tokens");
    asIssuer("gas-pool pause").succeeds();
    assertEquals(List.of("true", "true"), status("gas-pool").findValuesAsString("paused"));
    asIssuer("gas-pool resume --at 72 --accept no-evidence").succeeds();
    assertEquals(List.of("true", "false"), status("gas-pool").findValuesAsString("paused"));
  }

  @Test
  void aRefundThatAPauseHasStoppedIsRetried() throws Exception {
    asIssuer(SALE).succeeds();
    GasPool pool =
        chains.a.client.load(GasPool::load, listed(bridge.a).gasPools().getFirst().toHex());
    BigInteger amount = tokens(1).divide(BigInteger.TEN);
    chains.a.send(
        OTHER,
        pool,
        tokens(1),
        pool.buy(chains.b.id, address(OTHER), amount, tokens(1), BigInteger.ZERO));
    String purchase = bridge.a.lastMessageId(bridge.b);
    asIssuer("gas-pool pause").succeeds();
    bridge.deliver(purchase);
    bridge.deliver(bridge.b.lastMessageId(bridge.a));
    asIssuer("gas-pool resume --accept no-evidence").succeeds();
    BigInteger before = chains.a.client.balance(address(OTHER));
    bridge.run("retry " + purchase).succeeds();
    assertEquals(before.add(amount.shiftLeft(1)), chains.a.client.balance(address(OTHER)));
  }

  @Test
  void theOppositeSaleSharesThePoolsAndKeepsTheFirstCaps() throws Exception {
    asIssuer(SALE).succeeds();
    asIssuer(
            "gas-pool deploy --from 72 --to 71 --rate 0.5 --purchase-max 0.3 --daily-max 3 --fund 4")
        .succeeds();
    JsonNode pools = status("gas-pool");
    assertEquals(
        List.of(tokens(3).toString(), tokens(1).toString()), pools.findValuesAsString("dailyMax"));
    assertEquals(2, pools.findValues("offer").size());
  }

  @Test
  void aRateIsRenewedOnlyWhenDueAndCannotJump() throws Exception {
    asIssuer(SALE.replace("0.1", "2")).expect(2, "exceeds --daily-max");
    asIssuer(SALE.replace("--rate 2", "--rate 0")).expect(2, "greater than 0");
    asIssuer(SALE.replace("72", "71")).expect(2, "the same chain");
    asIssuer(SALE).succeeds();
    String rate = "gas-pool rate --from 71 --to 72 --rate ";
    List<BigInteger> nonces = nonces();
    asIssuer(rate + 2).succeeds();
    assertEquals(nonces, nonces());
    asIssuer(rate + 0.5).fails("--allow-jump");
    asIssuer("gas-pool rate --from 72 --to 71 --rate 2").fails("check --from and --to");
    assertEquals(1, status("gas-pool").at("/pools").findValues("offer").size());
    // The chain's clock begins in the past.
    BigInteger lag = ChainTime.now(chains.a.client).subtract(ChainTime.newest(chains.a.client));
    chains.a.advanceTime(Duration.ofHours(13).plusSeconds(lag.longValue()));
    asIssuer(rate + 2).succeeds();
    assertEquals(nonces.getFirst().add(BigInteger.ONE), chains.a.nonce(ADMIN));
    chains.a.advanceTime(Duration.ofHours(25));
    read("gas-pool status").fails("expired at");
    asIssuer(rate + "5 --allow-jump").succeeds();
    read("gas-pool status --json")
        .succeeds("costs more than the cap")
        .has("/pools/0/links/0/offer/rate='" + tokens(5) + "'");
    asIssuer("gas-pool caps --at 71 --with 72 --purchase-max 1 --daily-max 10").succeeds();
    assertEquals(0, status("gas-pool").at("/pools/0/warnings").size());
  }

  private static Result asIssuer(String line) {
    return asIssuer(line, bridge.files("--chain"));
  }

  private static Result asIssuer(String line, List<String> files) {
    return chains.runWithKey(admin, line, files);
  }

  private static Result read(String line) {
    return bridge.read(line);
  }

  private static JsonNode status(String command) {
    return read(command + " status --json").succeeds().json();
  }

  private static ListedApplications listed(BridgedChain side) throws IOException {
    return side.file().applications();
  }

  private static List<BigInteger> nonces() throws IOException {
    return List.of(chains.a.nonce(ADMIN), chains.b.nonce(ADMIN));
  }

  private static Map<Path, String> files() throws IOException {
    return Map.of(
        bridge.a.path,
        Files.readString(bridge.a.path),
        bridge.b.path,
        Files.readString(bridge.b.path));
  }

  private static void restoreFiles() throws IOException {
    for (Map.Entry<Path, String> file : original.entrySet()) {
      Files.writeString(file.getKey(), file.getValue());
    }
  }
}
