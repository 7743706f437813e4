package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.server.FaultyAlgod;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests family detection and the input checks of {@code probe}, {@code deploy} and {@code key} on a
 * stub algod.
 */
final class AlgorandOptionsTest {
  private static final String ACCOUNT = Address.ofApplication(1_000).toString();
  private static final String EVM_ACCOUNT = "0x" + "11".repeat(20);
  private static final String TOKEN = "sesame";

  @TempDir private Path folder;
  @AutoClose private StubHttpServer algod;
  private volatile String simulationFailure = "overspend";
  private volatile long balance;

  @BeforeEach
  void start() throws IOException {
    algod = StubHttpServer.start("/", this::handle);
    Files.writeString(folder.resolve("token"), TOKEN);
    Accounts.keystore(folder, "key", 0);
  }

  private String state() {
    return """
    {"genesis-id": "stub-v1", "genesis-hash": "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
     "min-fee": 1000, "fee": 0, "last-round": 5000, "last-version": "v42", "catchup-time": 0,
     "time-since-last-round": 0, "round": 5000, "amount": BALANCE, "min-balance": 100000,
     "blockHash": "A", "build": {"major": 5, "minor": 0, "build_number": 0}}
    """
        .replace("BALANCE", String.valueOf(balance));
  }

  private void handle(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    String path = exchange.getRequestURI().getPath();
    if (path.startsWith("/v2/")
        && !TOKEN.equals(exchange.getRequestHeaders().getFirst("X-Algo-API-Token"))) {
      respond(exchange, 401, "Invalid API Token");
    } else if (path.endsWith("/simulate")) {
      MsgpackMap group =
          MsgpackMap.EMPTY
              .with("failure-message", simulationFailure)
              .withList("txn-results", List.of(MsgpackMap.EMPTY), MsgpackMap::toValue);
      FaultyAlgod.respond(
          exchange,
          200,
          MsgpackMap.EMPTY
              .withList("txn-groups", List.of(group), MsgpackMap::toValue)
              .encoded()
              .toArray());
    } else if (path.equals("/")
        || (path.endsWith("/hash") && Long.parseLong(path.split("/", -1)[3]) <= 4_000)) {
      respond(exchange, 404, "Not Found");
    } else {
      respond(exchange, 200, state());
    }
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    FaultyAlgod.respond(exchange, status, body.getBytes(StandardCharsets.UTF_8));
  }

  private String[] command(String line) {
    return (line + " --rpc " + algod.url() + " --rpc-token-file ./token")
        .replace("./", folder + "/")
        .split(" ", -1);
  }

  private String[] deploy(String options) {
    return command("deploy --out ./a.toml --key ./key.json --yes " + options);
  }

  private static void assertUsageError(String cause, String... command) {
    mallard(command).expect(2, cause);
  }

  @Test
  void probeReportsRetentionAndMissingFeatures() {
    mallard(command("probe"), "--json")
        .succeeds()
        .has("/family='algorand'", "/client='algod 5.0.0'", "/profile/blocks-kept/value='1000'");
    simulationFailure = "arguments are too long";
    mallard(command("probe"))
        .fails(
            "before round 4001",
            "MaxBlockHistoryLookback",
            "needs consensus v42",
            "cannot be bridged");
    mallard(deploy("--chain-id 7")).fails("Nothing was sent");
  }

  @Test
  void aWrongTokenIsNamedButNotShown() throws IOException {
    Files.writeString(folder.resolve("token"), "hunter2");
    mallard(command("probe")).fails("token is missing or wrong", "algod.token").omits("hunter2");
  }

  @Test
  void aFailingEvmNodeGetsOnlyJsonRpcRequests() throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    String error =
        "{\"jsonrpc\":\"2.0\",\"id\":0,\"error\":{\"code\":-32601,\"message\":\"no method\"}}";
    try (StubHttpServer node =
        StubHttpServer.responding(request -> {
          requests.add(request);
          return error;
        })) {
      mallard("probe", "--rpc", node.url()).fails("could not probe", "no method");
    }
    assertEquals(1, requests.size(), requests::toString);
    assertContains(requests.getFirst(), "eth_chainId");
  }

  @Test
  void optionsOfAlgorandAreRefusedOnAnEvmChain() throws IOException {
    try (StubHttpServer node =
        StubHttpServer.responding(_ -> "{\"jsonrpc\":\"2.0\",\"id\":0,\"result\":\"0x7\"}")) {
      for (String option : List.of("--chain-id=7", "--window-rounds=9", "--guardian=" + ACCOUNT)) {
        assertUsageError(
            "family is evm",
            "deploy",
            "--rpc=" + node.url(),
            "--out=" + folder.resolve("a.toml"),
            option);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--dry-run|give --chain-id",
        "--chain-id 0|not between 1 and",
        "--chain-id 9007199254740992|not between 1 and",
        "--chain-id 7 --window-rounds 1551|not between 1 and 1550",
        "--chain-id 7 --bond-min 0.0000001|only 6 decimals",
        "--chain-id 7 --stake-floor 2e10|supply",
        "--chain-id 7 --stake chain|does not lock online stake",
        "--chain-id 7 --admission council|no council",
        "--chain-id 7 --test-network --epoch-seconds 604801|longest epoch",
        "--chain-id 7 --finality instant|--finality does not apply"
      })
  void anOptionThatAlgorandCannotHonourIsAUsageError(String options, String cause) {
    assertUsageError(cause, deploy(options));
  }

  @Test
  void aKeyCannotBeBothAdmittedAndLeftOut() {
    assertUsageError(
        "both name " + EVM_ACCOUNT,
        "connect",
        folder.resolve("a.toml").toString(),
        folder.resolve("b.toml").toString(),
        "--admit=" + EVM_ACCOUNT,
        "--leave-out=" + EVM_ACCOUNT);
  }

  @Test
  void aPlanDoesNotRoundTheBalanceUpToItsCost() {
    balance = 4_430_100;
    mallard(deploy("--chain-id 7")).fails("it has 4.3301 ALGO.", "has 4.3301 ALGO and needs");
  }

  @Test
  void theCostOfConnectingIncludesTheSlots() {
    // Connecting locks 6.2286 ALGO for the streams, and 2.6016 ALGO for 32 storage slots, each of
    // which can hold one delayed transfer.
    mallard(deploy("--chain-id 7")).fails("at least another 8.8302 ALGO");
  }

  @Test
  void anUnfundedAccountGetsThePlanAndNoFile() {
    mallard(deploy("--chain-id 7"))
        .fails("deploy the Outbox, which locks", "has 0 ALGO and needs about");
    assertFalse(Files.exists(folder.resolve("a.toml")));
    mallard(command("key show ./key.json")).succeeds("Algorand  ", "0 ALGO on chain stub-v1");
  }

  @Test
  void theFileOfAnotherChainIsKept() throws IOException {
    RsmId id = new RsmId(7);
    URI rpc = URI.create(algod.url());
    BridgeAddress any = BridgeAddress.fromHex(EVM_ACCOUNT);
    for (ChainDescriptor other :
        List.<ChainDescriptor>of(
            new ChainFile(id, rpc, any, any, any, any, 1, List.of()),
            new AlgorandChainFile(
                id, rpc, Bytes32.ZERO.not(), BridgeApps.of(1, 2, 3), 1, ChainListing.NONE))) {
      other.write(folder.resolve("a.toml"));
      mallard(deploy("--chain-id 7")).fails("name another file");
      assertEquals(other, Families.read(folder.resolve("a.toml")));
    }
  }

  @Test
  void keySendRefusesPaymentsThatCannotArrive() {
    String send = "key send --key ./key.json --yes --amount ";
    String mistyped = (ACCOUNT.startsWith("A") ? "B" : "A") + ACCOUNT.substring(1);
    Map.of(
            "1 " + mistyped,
            "wrong checksum",
            "1 " + ACCOUNT.substring(1),
            "58 characters",
            "1 " + Address.ZERO,
            "the zero address",
            "1 " + EVM_ACCOUNT,
            "family is algorand",
            "1 " + ACCOUNT + " " + EVM_ACCOUNT,
            "family is algorand",
            "1 " + ACCOUNT + " " + ACCOUNT.toLowerCase(Locale.ROOT),
            "named twice",
            "0.0000001 " + ACCOUNT,
            "only 6 decimals",
            "1 " + ACCOUNT + " --rpc " + algod.url(),
            "exactly one --rpc")
        .forEach((line, cause) -> assertUsageError(cause, command(send + line)));
    mallard(command(send + "0.05 " + ACCOUNT)).fails("at least 0.1 ALGO");
    mallard(command(send + "1e20 " + ACCOUNT)).fails("supply");
  }
}
