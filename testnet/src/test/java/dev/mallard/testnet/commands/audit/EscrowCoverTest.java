package dev.mallard.testnet.commands.audit;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.node.api.json.Json;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.EscrowCover.Basis;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;

/**
 * Tests how {@code mallard audit} and the nodes compare the value of escrowed tokens with the stake
 * that the remote validators would lose for a forgery. Each chain has a total stake of one native
 * token, and one native token of chain A is worth four of chain B.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EscrowCoverTest {
  private static final long TENTH = 100_000_000_000_000_000L;
  private static final String QUORUM = "666666666666666667";

  @AutoClose private TestBridge bridge;
  private SetupChain a;
  private SetupChain b;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2, List.of("--coin-value=4", "--wei-per-gas=1000000000"));
    a = bridge.a;
    b = bridge.b;
  }

  @BeforeEach
  void reset() throws IOException {
    bridge.restore();
  }

  @Test
  void theNativeTokenIsComparedAtTheRateOfTheMessagePrices() throws Exception {
    bridge.transfer(a, TENTH, HOLDER);
    JsonArray connections = bridge.audit().getJsonArray("connections");
    assertEquals(QUORUM, connections.getJsonObject(0).getString("slashableStake"));
    assertEquals(
        new JsonObject(
            """
            {"rate": 4, "rateSource": "message_prices", "escrowValue": "400000000000000000",
             "isCovered": true}\
            """),
        connections.getJsonObject(0).getJsonObject("comparison"));
    assertEquals(0.25, connections.getJsonObject(1).getJsonObject("comparison").getDouble("rate"));
    assertEquals(
        connections, new JsonArray(Json.write(nodeOverview(a.file(), b.file()).connections())));
    mallard(bridge.auditCommand()).succeeds().omits("can be slashed for it");

    bridge.transfer(a, TENTH, HOLDER);
    mallard(bridge.auditCommand())
        .succeeds(
            "0.2 C31451: worth 0.8 native tokens of chain 31452, MORE than the slashable stake",
            "at a rate of 4 (from the administrators' message prices, not a market",
            "Warning: the native token's escrow on chain 31451 is worth 0.8");
  }

  @Test
  void theUserMayGiveTheRate() throws Exception {
    bridge.transfer(a, TENTH, HOLDER);
    mallard(bridge.auditCommand("--coin-value=400", "--json"))
        .succeeds()
        .hasItem(
            "/connections",
            "/chain=31451",
            "/comparison/rate=400",
            "/comparison/rateSource='given'",
            "/comparison/escrowValue='" + tokens(40) + "'")
        .hasItem(
            "/connections",
            "/chain=31452",
            "/comparison/rate=0.0025",
            "/comparison/rateSource='given'");
    mallard(bridge.auditCommand("--coin-value=33.333333333333"))
        .succeeds(
            "worth 3.333333 native tokens of chain 31452, MORE",
            "is worth 3.333333 native tokens of chain 31452, and only 0.666666 native tokens can");
    mallard(bridge.auditCommand("--coin-value=0")).expect(2);
  }

  @Test
  void anErc20TokenIsNotCompared(@TempDir Path temp) throws Exception {
    String usdt = TokenFixtures.deploy(temp, a.client, "Tether");
    for (SetupChain turn : List.of(a, b)) {
      mallard(
              "token add",
              usdt,
              "--limit=1000",
              "--chain=" + a.path,
              "--chain=" + b.path,
              "--key=" + turn.key,
              "--yes")
          .endsTurn();
    }
    mallard(bridge.auditCommand()).succeeds("0 USDT: not compared, no exchange rate is known");
  }

  @Test
  void freeMessagesGiveNoRate(@TempDir Path temp) throws Exception {
    auditWith(temp, b.outbox().priceBounds(a.id), 1, 0, 0)
        .hasItem("/connections", "/chain=31451", "/comparison=", "/slashableStake='" + QUORUM + "'")
        .hasItem("/connections", "/chain=31452", "/comparison=");
  }

  @Test
  void slashedStakeCannotBeLostAgain(@TempDir Path temp) throws Exception {
    auditWith(temp, b.registry().slashed(), 5 * TENTH)
        .hasItem("/connections", "/remote=31452", "/slashableStake='166666666666666667'");
  }

  @Test
  void aStakingModulesStakeIsNotSlashable(@TempDir Path temp) throws Exception {
    bridge.transfer(a, 1, HOLDER);
    auditWith(temp, b.registry().stakeModule(), 0x800)
        .hasItem("/connections", "/remote=31452", "/basis='staking_module'", "/slashableStake='0'")
        .prints("no stake of chain 31452 can be slashed for the escrow on chain 31451");
  }

  @Test
  void theSetThatTheInboxTrustsCountsUntilItExpires() throws Exception {
    b.endEpoch();
    assertEquals(
        QUORUM,
        bridge.audit().getJsonArray("connections").getJsonObject(0).getString("slashableStake"));
    a.advanceTime(Duration.ofDays(31));
    EscrowCover expired = nodeOverview(a.file(), b.file()).connections().getFirst();
    assertEquals(Basis.NO_TRUSTED_SET, expired.basis());
    assertEquals(Optional.empty(), expired.slashableStake());
  }

  @Test
  void version1SlashesNothingInTheFirstEpoch(@TempDir Path temp) throws Exception {
    try (TestBridge old = new TestBridge(temp, 1)) {
      mallard(old.auditCommand("--json"))
          .succeeds()
          .has("/connections/0/basis='not_reportable'", "/connections/0/slashableStake='0'");
      old.b.endEpoch();
      old.relay(old.b);
      old.relay(old.a);
      JsonObject cover = old.audit().getJsonArray("connections").getJsonObject(0);
      assertEquals(QUORUM, cover.getString("slashableStake"), cover::encode);
    }
  }

  @Test
  void nodeDistinguishesALedgerFromAChainWithoutAFile(@TempDir Path temp) throws Exception {
    String ledger = temp.resolve("ledger").toUri().toString();
    mallard("ledger members", ledger, "--id=9", "--member=" + HOLDER + "@127.0.0.1:1").succeeds();
    Path file =
        Files.writeString(
            temp.resolve("9.toml"), mallard("ledger describe", ledger).succeeds().text());
    mallard("connect", a.path, file, "--limit=5", "--key", a.key, "--yes")
        .succeeds("warning: --limit has no effect for a ledger");

    List<EscrowCover> covers = nodeOverview(a.file()).connections();
    assertEquals(
        List.of(Basis.UNKNOWN, Basis.LEDGER), covers.stream().map(EscrowCover::basis).toList());
    assertEquals(Optional.of(BigInteger.ZERO), covers.getLast().slashableStake());
  }

  @Test
  void anUnreachableChainLeavesTheOverviewIncomplete() throws Exception {
    URI down = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    assertEquals(
        new EscrowCover.Overview(List.of(), false), nodeOverview(a.file(), b.file().withRpc(down)));
  }

  private static EscrowCover.Overview nodeOverview(ChainFile... files) {
    try (ChainGuide service = ChainGuide.open(List.of(files))) {
      return service.escrow();
    }
  }

  /**
   * Runs {@code mallard audit --json}. A proxy for chain B's RPC replaces the result of the
   * contract call {@code view} with the given ABI words.
   */
  private Result auditWith(Path folder, RemoteFunctionCall<?> view, long... words)
      throws Exception {
    StringBuilder result = new StringBuilder("0x");
    for (long word : words) {
      result.append(Numeric.toHexStringNoPrefixZeroPadded(BigInteger.valueOf(word), 64));
    }
    JsonObject response = JsonObject.of("result", result.toString());
    String data = '"' + view.encodeFunctionCall() + '"';
    try (DialectProxy proxy = new DialectProxy(b.file().rpc())) {
      proxy.setRules(List.of(call -> call.json().encode().contains(data) ? response : null));
      Path file = folder.resolve("b.toml");
      Files.writeString(file, b.file().withRpc(URI.create(proxy.url())).toToml());
      return mallard("audit --json", a.path, file).succeeds();
    }
  }
}
