package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.ChainPair.ADMIN;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Result.assertHas;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.code.ContractBuild;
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
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Event;
import org.web3j.crypto.Keys;
import tools.jackson.databind.JsonNode;

/** Tests the commands against routes and pools that a third party has made in the user's name. */
@Tag("system")
@Tag("daily")
final class RouteCreationTest {
  private static final String SALE =
      "gas-pool deploy --from 71 --to 72 --rate 2 --purchase-max 0.1 --daily-max 1 --fund 5";
  private static final String UNPROVEN = "is not proven";
  private static final String NONE = BridgedChain.NATIVE;
  private static final int COPIED_SLOTS = 8;

  @AutoClose private static ChainPair chains;
  @AutoClose private static TestBridge bridge;
  private static String admin;

  /** The ways to create a contract with a release's runtime code and any storage. */
  enum Forgery {
    WITHOUT_LOG,
    WITH_LOG,
    /** A call to a factory, whose call data is the release's creation code. */
    BY_FACTORY
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    chains = new ChainPair(folder, 0);
    bridge = chains.newBridge(2);
    admin = Accounts.keystore(folder, "admin", ADMIN);
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
    list(bridge.a.path, ListedApplications.NONE);
    list(bridge.b.path, ListedApplications.NONE);
  }

  @ParameterizedTest
  @EnumSource
  void aRouteFromAnotherConstructorIsRefusedAndReported(Forgery forgery) throws Exception {
    BridgeAddress token = IssuerTokens.xErc20(bridge.b.path, 18).address();
    BridgeAddress forged;
    try (TestRoute model = TestRoute.deploy(bridge.b.path, RouteMode.XERC20, token, 18)) {
      forged = forge(model.contract().address(), "TokenRoute", TokenRoute.ROLESSET_EVENT, forgery);
    }
    list(bridge.b.path, ListedApplications.NONE.withRoute(forged));
    String deploy = "route deploy --lock 71=native --limit 1 --mint 72=" + token.toHex();
    List<BigInteger> nonces = nonces();
    asAdmin(deploy).fails(UNPROVEN, "route unlist " + forged.toHex());
    asAdmin(deploy + " --route " + forged.toHex()).fails(UNPROVEN);
    assertEquals(nonces, nonces());

    Result status = failing("route status");
    // If the creation left no log or went through a factory, the command cannot tell the forgery
    // from a genuine route whose history the RPC has pruned.
    String[] reason =
        switch (forgery) {
          case WITHOUT_LOG ->
              new String[] {"could not be verified", "has no log", "keeps all blocks"};
          case WITH_LOG -> new String[] {UNPROVEN, "from other code"};
          case BY_FACTORY ->
              new String[] {"could not be verified", "a factory", "keeps all blocks"};
        };
    status.prints(reason);
    status.prints((forgery == Forgery.WITH_LOG ? "Problem" : "Unverified") + ": the creation of");
    status.omits("setLimits");
    failing("route list " + forged.toHex() + " --at 72").prints(reason);
  }

  @Test
  void aPoolFromAnotherConstructorIsNotFunded() throws Exception {
    BridgeAddress model = BridgeAddress.fromHex(pool(ADMIN).getContractAddress());
    BridgeAddress forged = forge(model, "GasPool", GasPool.SPONSORSET_EVENT, Forgery.WITH_LOG);
    list(bridge.b.path, ListedApplications.NONE.withGasPool(forged));
    List<BigInteger> nonces = nonces();
    asAdmin(SALE).fails(UNPROVEN, "gas-pool unlist " + forged.toHex());
    asAdmin(SALE + " --pool " + forged.toHex()).fails(UNPROVEN);
    asAdmin("gas-pool fund --at 72 --amount 1").fails(UNPROVEN);
    assertEquals(nonces, nonces());
    failing("gas-pool status").prints(UNPROVEN);
    failing("gas-pool list " + forged.toHex() + " --at 72").prints(UNPROVEN);
  }

  @Test
  void anRpcWithoutHistoryLeavesGenuineContractsUnverified(@TempDir Path folder) throws Exception {
    asAdmin("route deploy --lock 71=native --limit 1 --new 72 --name Coin --symbol CN").succeeds();
    asAdmin(SALE).succeeds();
    Map<String, DialectProxy.Rule> prunings =
        Map.of(
            "has no log",
            call -> isCreationSearch(call) ? JsonObject.of("result", JsonArray.of()) : null,
            "does not return the transaction",
            call -> call.is("eth_getTransactionBy") ? new JsonObject().putNull("result") : null,
            "history is pruned",
            call -> isCreationSearch(call) ? DialectProxy.error(4444, "history is pruned") : null);
    ChainFile file = bridge.b.file();
    try (DialectProxy rpc = new DialectProxy(file.rpc())) {
      Path pruned = folder.resolve("pruned.toml");
      file.withRpc(URI.create(rpc.url())).write(pruned);
      for (Map.Entry<String, DialectProxy.Rule> pruning : prunings.entrySet()) {
        rpc.setRules(List.of(pruning.getValue()));
        for (String command : List.of("route", "gas-pool")) {
          Result status =
              mallard(command, "status", "--chain=" + bridge.a.path, "--chain=" + pruned, "--json")
                  .fails()
                  .has("/ok=false", "/problems=[]");
          String array = command.equals("route") ? "/routes" : "/pools";
          List<JsonNode> all = status.json().at(array).valueStream().toList();
          all.forEach(one -> assertHas(one, "/problems=[]"));
          assertEquals(1, all.getLast().get("unverified").size());
          assertContains(
              all.getLast().get("unverified").toString(), "the creation of", pruning.getKey());
        }
      }
      rpc.setRules(List.of(_ -> DialectProxy.error(-32_000, "offline")));
      for (String command : List.of("route", "gas-pool")) {
        mallard(command, "status", "--chain=" + bridge.a.path, "--chain=" + pruned)
            .fails(": unverified", "Unverified: chain 72 could not be read")
            .omits("broken");
      }
    }
  }

  private static boolean isCreationSearch(DialectProxy.Call call) {
    return call.is("eth_getLogs")
        && Stream.of(TokenRoute.ROLESSET_EVENT, GasPool.SPONSORSET_EVENT)
            .anyMatch(event -> call.params().encode().contains(EventEncoder.encode(event)));
  }

  @Test
  void theStatusBlamesThePoolThatLacksFundsOrACap() throws Exception {
    asAdmin(SALE).succeeds();
    String payer = bridge.b.file().applications().gasPools().getFirst().toHex();
    asAdmin("gas-pool withdraw --at 72 --amount all").succeeds();
    assertBlames(72, "is empty", "`mallard gas-pool fund --at 72 --pool " + payer + " --amount N`");
    asAdmin(SALE).fails("is empty");

    asAdmin("gas-pool fund --at 72 --amount 1").succeeds();
    asAdmin("gas-pool caps --at 72 --with 71 --purchase-max 0 --daily-max 0").succeeds();
    assertBlames(72, "caps --at 72 --with 71");

    asAdmin("gas-pool caps --at 72 --with 71 --purchase-max 0.1 --daily-max 1").succeeds();
    asAdmin("gas-pool caps --at 71 --with 72 --purchase-max 0 --daily-max 0").succeeds();
    assertBlames(71, "caps --at 71 --with 72");
  }

  @Test
  void aChainWithoutItsFileIsAFailureButStopsNoPause() throws Exception {
    asAdmin("route deploy --lock 71=native --limit 1 --new 72 --name Coin --symbol CN").succeeds();
    asAdmin(SALE).succeeds();
    String one = "--chain=" + bridge.a.path;
    Function<String, Result> withOne = line -> chains.runWithKey(admin, line, List.of(one));
    assertAll(
        () -> withOne.apply("route pause").fails("chain 72"),
        () -> withOne.apply("route cancel --all-from 72").fails("chain 72"),
        () -> withOne.apply("route roles --guardian " + address(OTHER)).fails("chain 72"),
        () -> withOne.apply("gas-pool pause").fails("chain 72"));
    for (String kind : List.of("route", "gas-pool")) {
      assertEquals(
          List.of("true"),
          mallard(kind, "status", one, "--json").fails().json().findValuesAsString("paused"));
      withOne.apply(kind + " pause --at 71").succeeds();
    }
  }

  @Test
  void duringAForgeryABoundCanOnlyBeTightened() throws Exception {
    asAdmin(
            "route deploy --lock 71=native --new 72 --name Coin --symbol CN --limit 5 --verifier "
                + address(OTHER))
        .succeeds();
    asAdmin(SALE).succeeds();
    String limit = "route limit --at 72 --limit ";
    String caps = "gas-pool caps --at 72 --with 71 --purchase-max ";
    List<String> one = List.of("--chain", bridge.b.path.toString());
    BridgedChain source = bridge.a;
    BridgedChain destination = bridge.b;
    Forger forger = new Forger(source, destination, List.of(ChainPair.VALIDATOR));
    forger.deliver(List.of(forger.noOpMessage(1)), 1);
    chains.runWithKey(admin, limit + 4, one).succeeds();
    chains.runWithKey(admin, caps + "0.1 --daily-max 0.5", one).succeeds();
    List<String> loosening =
        List.of(
            limit + 5,
            limit + "4 --limit-refill-hours 1",
            "route roles --at 72 --verifier none",
            caps + "0.2 --daily-max 0.5",
            caps + "0.1 --daily-max 1");
    assertAll(
        loosening.stream()
            .map(line ->
                () -> {
                  asAdmin(line + " --dry-run").fails("--accept stream-diverged");
                  asAdmin(line + " --dry-run --accept stream-diverged").succeeds();
                  chains.runWithKey(admin, line, one).fails("--accept stream-unchecked");
                }));

    asAdmin(limit + 0).succeeds();
    for (String opening : List.of(limit + 1, SALE.replace("71 --to 72", "72 --to 71"))) {
      asAdmin(opening).fails("--accept stream-diverged");
    }
    asAdmin("route limit --at 71 --limit 9").succeeds();
    BridgeAddress token = IssuerTokens.xErc20(bridge.a.path, 18).address();
    asAdmin("route deploy --new 72 --limit 1 --lock 71=" + token.toHex())
        .fails("--accept stream-diverged");
  }

  @Test
  void aRouteThatWasHandedOverMustBeNamedByItsAddress() throws Exception {
    try (TestRoute lock = TestRoute.deploy(bridge.a.path, RouteMode.LOCK, BridgeAddress.ZERO, 18);
        TestRoute mint =
            TestRoute.deploy(bridge.b.path, RouteMode.ERC7802, BridgeAddress.ZERO, 6)) {
      lock.link(mint, TEN, ONE);
      for (TestRoute end : List.of(lock, mint)) {
        end.send(ZERO, end.wrapper().setRoles(address(HOLDER), NONE, NONE));
      }
      String first = Keys.toChecksumAddress(address(ADMIN));
      String locking = lock.contract().address().toHex();
      bridge
          .run("route deploy --lock 71=native --limit 1")
          .fails("its first issuer was " + first, "--route ");
      bridge.run("route deploy --route RT --limit 1").fails("its first issuer was");
      assertEquals(List.of(), mint.contract().linkedChains());
      failing("route status").prints("its first issuer was " + first);

      bridge
          .run("route deploy --limit 71=1 --route " + locking)
          .succeeds(
              "created by " + first,
              "linked with "
                  + Keys.toChecksumAddress(mint.contract().address().toHex())
                  + " on chain 72, which mints and burns its own token",
              "The route is linked");
    }
  }

  @Test
  void aRepeatAfterAHandOverDeploysNoSecondRoute() throws Exception {
    String deploy = "route deploy --lock 71=native --new 72 --name Routed --symbol RT --limit 1";
    try (TestRoute lock = TestRoute.deploy(bridge.a.path, RouteMode.LOCK, BridgeAddress.ZERO, 18)) {
      lock.send(ZERO, lock.wrapper().setRoles(address(HOLDER), NONE, NONE));
    }
    List<BigInteger> nonces = nonces();
    asAdmin(deploy).fails("--issuer", "--accept second-route");
    assertEquals(nonces, nonces());
    asAdmin(deploy + " --accept second-route").succeeds("The route is linked");
    asAdmin(deploy).succeeds();
  }

  @Test
  void namingARouteDoesNotAdoptAContractThatOnlyLinksToIt() throws Exception {
    try (TestRoute mint =
        TestRoute.deploy(bridge.b.path, RouteMode.ERC7802, BridgeAddress.ZERO, 6)) {
      String own =
          chains.a.client.deploy(
              Wallet.open(chains.a.client, HOLDER),
              TokenRoute.BINARY,
              List.of(
                  new Address(bridge.a.file().outbox().toHex()),
                  new Address(address(HOLDER)),
                  Address.DEFAULT,
                  Address.DEFAULT,
                  new TokenRoute.Custody(
                      BigInteger.valueOf(RouteMode.LOCK.code()), NONE, ZERO, "", ""),
                  Address.DEFAULT));
      list(bridge.a.path, ListedApplications.NONE.withRoute(BridgeAddress.fromHex(own)));
      mint.send(
          ZERO, mint.wrapper().link(chains.a.id, own, BigInteger.valueOf(18), true, TEN, ONE));
      mint.send(ZERO, mint.wrapper().setRoles(address(HOLDER), NONE, NONE));
      bridge.run("route deploy --limit 1 --route " + own).fails("its first issuer was");
    }
  }

  @Test
  void aPoolThatWasHandedOverMustBeNamed() throws Exception {
    GasPool pool = pool(OTHER);
    chains.b.send(OTHER, pool, ZERO, pool.link(BigInteger.valueOf(99), address(OTHER)));
    chains.b.send(OTHER, pool, ZERO, pool.setSponsor(address(ADMIN)));
    String address = pool.getContractAddress();
    list(bridge.b.path, ListedApplications.NONE.withGasPool(BridgeAddress.fromHex(address)));
    String other = Keys.toChecksumAddress(address(OTHER));
    List<BigInteger> nonces = nonces();
    asAdmin(SALE).fails("its first sponsor was " + other, "--pool " + address);
    asAdmin("gas-pool fund --at 72 --amount 1").fails("--pool " + address);
    asAdmin(SALE + " --pool " + address + " --pool " + other).fails("is no pool of this sale");
    assertEquals(nonces, nonces());
    asAdmin(SALE + " --pool " + address)
        .succeeds("created by " + other, "linked with " + other + " on chain 99", "is set up");
  }

  private static GasPool pool(int sponsor) throws IOException {
    String outbox = bridge.b.file().outbox().toHex();
    return chains.b.client.load(
        GasPool::load,
        chains.b.client.deploy(
            Wallet.open(chains.b.client, sponsor),
            GasPool.BINARY,
            List.of(new Address(outbox), new Address(address(sponsor)))));
  }

  /** Creates a contract on the second chain, with the code and the first slots of another. */
  private static BridgeAddress forge(BridgeAddress model, String name, Event event, Forgery forgery)
      throws IOException {
    DevChain chain = chains.b;
    String runtime = chain.client.code(model.toHex()).substring(2);
    StringBuilder start = new StringBuilder();
    for (int slot = 0; slot < COPIED_SLOTS; slot++) {
      String word = chain.rpc.ask("eth_getStorageAt", model.toHex(), "0x" + slot, "latest");
      start.append("7f" + word.substring(2) + "600" + slot + "55"); // SSTORE
    }
    if (forgery != Forgery.WITHOUT_LOG) {
      start.append("7f" + EventEncoder.encode(event).substring(2) + "60606000a1"); // LOG1
    }
    String creation = withCopy(start.toString(), runtime, "6000f3"); // RETURN
    Wallet forger = Wallet.open(chain.client, OTHER);
    if (forgery != Forgery.BY_FACTORY) {
      return BridgeAddress.fromHex(
          chain.client.transact(forger, "", ZERO, "0x" + creation).getContractAddress());
    }
    String factory = "0x" + "fa".repeat(20);
    String genuine = ContractBuild.identify(runtime, name).getFirst().contract().creation();
    String data = "0x" + genuine + "00".repeat(44) + address(ADMIN).substring(2);
    // A failed CREATE does not revert, so the factory reverts for it, as gas estimation needs.
    chain.rpc.order(
        "anvil_setCode", factory, "0x" + withCopy("", creation, "60006000f0601657600080fd5b00"));
    return BridgeAddress.fromHex(
        chain.client.transact(forger, factory, ZERO, data).getLogs().getFirst().getAddress());
  }

  /**
   * Returns EVM code that runs {@code start}, copies {@code payload} to memory, and runs {@code
   * end} with the payload's length on the stack.
   */
  private static String withCopy(String start, String payload, String end) {
    HexFormat hex = HexFormat.of();
    int offset = (start.length() + end.length()) / 2 + 10;
    return (start + "61" + hex.toHexDigits((short) (payload.length() / 2)))
        + ("8061" + hex.toHexDigits((short) offset) + "600039" + end + payload);
  }

  private static void list(Path file, ListedApplications listed) throws IOException {
    ChainFile.read(file).with(listed).write(file);
  }

  private static Result asAdmin(String line) {
    return chains.runWithKey(admin, line, bridge.files("--chain"));
  }

  /**
   * Asserts that only the gas pool on the given chain has problems, and that their text contains
   * the given strings.
   */
  private static void assertBlames(long chain, String... parts) {
    JsonNode pools = failing("gas-pool status --json").json().get("pools");
    assertEquals(2, pools.size());
    for (JsonNode pool : pools) {
      if (pool.get("chain").asLong() == chain) {
        assertContains(pool.get("problems").toString(), parts);
      } else {
        assertHas(pool, "/problems=[]", "/unverified=[]");
      }
    }
  }

  private static Result failing(String line) {
    return mallard(bridge.readOnlyCommand(line.split(" ", -1))).fails();
  }

  private static List<BigInteger> nonces() throws IOException {
    return List.of(chains.a.nonce(ADMIN), chains.b.nonce(ADMIN));
  }
}
