package dev.mallard.testnet.commands.token;

import static dev.mallard.testnet.harness.AlgorandTokenBridge.ALGORAND;
import static dev.mallard.testnet.harness.AlgorandTokenBridge.EVM;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.AlgorandTokenBridge;
import dev.mallard.testnet.harness.Result;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that register tokens between a real algod and anvil. */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AlgorandTokenCommandTest {
  private static final BigInteger MILLION = BigInteger.TEN.pow(24);
  @AutoClose private AlgorandTokenBridge bridge;
  private TokenReader tokens;
  private String admin = "";
  private String outsider = "";

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    bridge = new AlgorandTokenBridge(temp);
    tokens = bridge.algorand.chain.tokens();
    admin = " --yes --key " + bridge.evm.key;
    outsider = " --yes --key " + Accounts.keystore(temp, "outsider", 5);
  }

  @Test
  @Order(1)
  void connectRegistersFourTokensWithLimitsInEachChainsUnit() throws IOException {
    assertEquals(
        new PeerBox(bridge.evm.file().bridge(), 150_000, 32, 0), tokens.peer(EVM).orElseThrow());
    assertEquals(BigInteger.TEN.pow(3 + 8), capacity(BridgeAddress.ZERO));
    assertEquals(BigInteger.TEN.pow(4 + 8), capacity(bridge.erc20));
    run("token list")
        .prints(
            "origin   " + bridge.asset.id() + " on chain 4160",
            bridge.wrappedErc20(0).toHex(),
            "symbol \"DUCK\", 8 decimals",
            "from 31461 to 4160: 10000 DUCK at once",
            "from 4160 to 31461: 10000 DUCK at once",
            "from 31461 to 4160: 1000 ALGO at once",
            "Warning: its clawback address");
    JsonObject list = json(0, "token list");
    assertEquals(4, list.getJsonArray("tokens").size());
    assertContains(
        list.encode(), "\"asset\":\"" + bridge.wrappedAsset(bridge.erc20) + '"', "\"free\":32");
    List<Long> before = blocks();
    mallard(bridge.connect()).succeeds("The chains are connected", "can take the escrow");
    assertEquals(before, blocks());
  }

  @Test
  void anAssetIsAddedByItsIdWithWarnings() throws IOException {
    long asset = newAsset("SILVER");
    JsonObject refused = json(1, "token add " + asset + " --limit 7" + outsider);
    assertEquals(3, refused.getJsonArray("warnings").size());
    assertContains(refused.encode(), "its administrator " + bridge.algorand.admin.address());
    run("token add " + asset + " --limit " + asset + "=7" + admin)
        .prints("can freeze the escrow", "The token is registered.");
    assertEquals(
        BigInteger.valueOf(7_000_000),
        tokens.route(Origin.ofAsset(ALGORAND, asset), EVM).orElseThrow().capacity());
    assertEquals(
        new TokenMetadata("SILVER token", "SILVER", OptionalInt.of(6)),
        Erc20Metadata.read(bridge.evm.deployed(), bridge.wrappedErc20(asset)));
  }

  @Test
  void aNamelessFrozenAssetIsAddedAndStaysListedOnceDestroyed() throws IOException {
    AlgorandWallet issuer = bridge.algorand.admin;
    MsgpackMap params =
        MsgpackMap.EMPTY
            .with("t", 500L)
            .with("df", true)
            .withFixedBytes("m", issuer.address().bytes())
            .withFixedBytes("r", issuer.address().bytes());
    Transaction creation =
        Transaction.ofFields(
            issuer.signer(), MsgpackMap.EMPTY.with("type", "acfg").with("apar", params));
    long asset =
        Unrecorded.send(issuer.group(bridge.algorand.chain.apps(), List.of(creation)))
            .transactions()
            .getFirst()
            .createdAsset();

    assertRefused(1, "token add " + asset, "give --name and --symbol");
    run("token add " + asset + " --name Lead --symbol PB --limit 5 --accept fast-refill" + admin)
        .prints("frozen by default", "to 5 PB at once");

    new TestAsset(issuer.algod(), issuer.signer(), asset).destroy();
    run("token list").prints("PB: ", "its manager has destroyed it");
    run("token limit PB --from 31461 --none" + admin)
        .prints("releasable at once", "done: remove the limit");
  }

  @Test
  void thePlanSaysWhatAWrappedAssetLoses() throws IOException {
    BridgeAddress token = bridge.newErc20("n".repeat(40), "LONGSYMBOL", BigInteger.TEN.pow(33));
    String add = "token add " + token.toHex() + " --symbol LONGSYMBOL" + admin;
    run(add + " --limit 1e13")
        .prints(
            "2 decimals instead of 18",
            "at most 184467440737095516.15 LONGSYMB",
            "the name is cut",
            "the symbol is cut from \"LONGSYMBOL\"");
    assertEquals(16, tokens.token(new Origin(EVM, token)).orElseThrow().droppedDecimals());
    run("token limit longsymb --to 4160 --none" + admin);
    run(add).prints("as its administrator chose");
    assertEquals(BigInteger.ZERO, capacity(token));
    run(add + " --limit 1e13");
    assertEquals(BigInteger.TEN.pow(13 + 2), capacity(token));
    run("token list").omits("has the symbol");
  }

  @Test
  void anAssetWithTheWrongUnitGetsNoDeposits() throws IOException {
    BridgeAddress token = bridge.newErc20("Odd", "ODD", MILLION);
    bridge.algorand.send(
        tokens
            .client()
            .registerWrapped(
                bridge.algorand.admin.signer(),
                new Origin(EVM, token),
                new TokenClient.Wrapping("Odd", "ODD", 8, 4)));
    assertRefused(1, "token add " + token.toHex(), "12 decimals, but the original has 18");
  }

  @Test
  void aLimitIsCheckedInTheUnitOfItsDestination() throws IOException {
    run("token limit " + bridge.wrappedAsset(bridge.erc20) + " --to 4160 --capacity 2.5" + admin);
    assertEquals(BigInteger.valueOf(250_000_000), capacity(bridge.erc20));
    assertRefused(2, "token limit DUCK --to 4160 --capacity 1.000000001", "only 8 decimals");
    assertRefused(
        2, "token limit DUCK --to 4160 --capacity 2.31e10", "exceed the maximum rate limit");
    run("token limit DUCK --to 4160 --capacity 2.3e10" + admin).prints("The limit is set");
    run("token limit DUCK --from 4160 --capacity 1.000000001" + admin).prints("1.000000001 DUCK");
  }

  @Test
  void anyAccountPaysOnlyForMissingSlots() throws IOException {
    bridge.algod.fund(
        BridgeKeyAccount.address(BridgeAddress.fromHex(Accounts.address(5))),
        AlgorandSetupChain.ALGO);
    run("token slots 40" + outsider).prints("for 8 slots");
    run("token slots 40" + outsider);
    assertEquals(40, tokens.peer(EVM).orElseThrow().freeSlots());
    assertRefused(2, "token slots 40 --to " + EVM, "only transfers to a connected Algorand chain");
    assertRefused(2, "token slots 0", "is not between 1 and");
  }

  @Test
  void onlyOriginalTokensOfTheRightFamilyAreAccepted() throws IOException {
    assertRefused(1, "token add 999999", "asset 999999 of chain 4160 does not exist");
    assertRefused(1, "token add " + bridge.wrappedAsset(bridge.erc20), "is a wrapped token");
    assertRefused(1, "token add " + bridge.wrappedErc20(0).toHex(), "is a wrapped token");
    assertRefused(1, "token add " + bridge.erc20.toHex() + " --from 4160", "does not exist");
    assertRefused(2, "token add 5 --from " + EVM, "needs an Algorand origin chain");
    mallard(bridge.deployOnAlgorand("--token=999999")).prints("is no asset");
    mallard(bridge.deployOnAlgorand("--token=" + bridge.erc20.toHex())).expect(2);
    mallard(bridge.evm.deployCommand("--token=5")).expect(2);
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void aCouncilVerifiesAndWrapsAnAsset() throws Exception {
    mallard("connect " + bridge.evm.path + " " + bridge.algorand.path + " --hand-over" + admin)
        .succeeds();
    long asset = newAsset("TIN");
    String validator = " --yes --key " + bridge.folder.resolve("evm/bridge-key.json");
    String propose =
        "council propose --at 31461 TokenBridge.registerWrapped 4160 "
            + ShortAddresses.ofApplication(asset).toHex();
    mallard(bridge.command(propose + " Tin TIN 18" + validator))
        .fails("gives 18 decimals, but asset " + asset, "can take the escrow");
    String add = "token add " + asset + " --limit 1000";
    mallard(bridge.command(add + admin)).isUnfinished("one of its validators must run");
    mallard(bridge.command(add + validator))
        .isUnfinished("propose to the council", "can take the escrow");
    bridge.evm.advanceTime(Duration.ofDays(1));
    assertTrue(json(0, add + admin).getBoolean("hasAllSteps"));
  }

  @Test
  @Order(Order.DEFAULT + 2)
  void theNodesListTheTokens() throws Exception {
    bridge.startNodes();
    for (NodeApi node : bridge.nodes) {
      bridge.await(() ->
          node.read("/v1/deployment")
              .path("tokens")
              .findValuesAsString("symbol")
              .containsAll(List.of("ALGO", "ETH", "GOLD", "DUCK")));
    }
  }

  private long newAsset(String symbol) throws IOException {
    return TestAsset.create(bridge.algod.client(), bridge.algorand.admin.signer(), symbol).id();
  }

  private BigInteger capacity(BridgeAddress token) throws IOException {
    return tokens.route(new Origin(EVM, token), EVM).orElseThrow().capacity();
  }

  private Result run(String line) {
    return mallard(bridge.command(line)).succeeds();
  }

  private JsonObject json(int exitCode, String line) {
    return new JsonObject(
        mallard(line + " --dir " + bridge.folder, "--json").expect(exitCode).out());
  }

  private void assertRefused(int exitCode, String line, String reason) throws IOException {
    List<Long> before = blocks();
    mallard(bridge.command(line + admin)).expect(exitCode, reason);
    assertEquals(before, blocks());
  }

  private List<Long> blocks() throws IOException {
    return List.of(bridge.evm.client.latestBlock(), bridge.algod.client().status().lastRound());
  }
}
