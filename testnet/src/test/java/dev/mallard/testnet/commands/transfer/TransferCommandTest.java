package dev.mallard.testnet.commands.transfer;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.utils.Numeric;

/** Tests {@code mallard transfer} with unusual tokens, smart accounts and delayed payouts. */
@Tag("system")
final class TransferCommandTest extends HolderTestBase {
  private static final String HASH = "(?s).*sending transaction (0x[0-9a-f]+)";
  private static final String DELEGATED = "0x00000000000000000000000000000000000d0d0d";

  /**
   * Deploys a token on chain A, mints a large balance for the holder, registers the token on both
   * chains, and returns its address.
   */
  private String deployRegisteredToken(TestBridge bridge, String name, String holder, int decimals)
      throws Exception {
    String token = TokenFixtures.deploy(chains.folder, chains.a.client, name);
    TokenFixtures.mint(chains.a.client, token, holder, tokens(100));
    TokenBridge destination = bridge.b.bridge();
    chains.a.send(bridge.a.bridge(), bridge.a.bridge().registerHome(token));
    chains.b.send(
        destination,
        destination.registerWrapped(chains.a.id, token, name, "W", BigInteger.valueOf(decimals)));
    return token;
  }

  private static String line(TestBridge bridge, String options) {
    return "transfer " + options + " " + String.join(" ", bridge.files("--chain"));
  }

  @ParameterizedTest
  @CsvSource({"Tether, 6, true", "Uni, 18, false", "Ancient, 2, true"})
  void approvesTheExactAmountAndResetsAnAllowanceOnlyWhereNeeded(
      String name, int decimals, boolean needsReset) throws Exception {
    String token = deployRegisteredToken(v2, name, address(HOLDER), decimals);
    TestToken contract = chains.a.token(token);
    String bridge = v2.a.bridge().getContractAddress();
    String transfer = "transfer --amount 1.5 --token " + token;

    v2.run(transfer).succeeds("approve exactly ").omits("reset");
    assertEquals(BigInteger.ZERO, contract.allowance(address(HOLDER), bridge).send());
    chains.a.send(HOLDER, contract, BigInteger.ZERO, contract.approve(bridge, BigInteger.ONE));
    assertEquals(needsReset, v2.run(transfer).succeeds().text().contains("reset"));
    assertEquals(BigInteger.ZERO, contract.allowance(address(HOLDER), bridge).send());

    v2.deliver(v2.a.lastMessageId(v2.b)).succeeds();
    String wrapped = v2.b.wrapped(v2.a, token);
    BigInteger three = BigInteger.TEN.pow(decimals).multiply(BigInteger.valueOf(3));
    assertEquals(three, chains.b.balance(wrapped, HOLDER));
    String back = v2.transfer("--from 72 --amount 3 --token " + wrapped);
    v2.deliver(back).succeeds();
    assertEquals(tokens(100), chains.a.balance(token, HOLDER));
  }

  /**
   * Encodes the calls that {@code mallard transfer --sender} printed as one call of {@code
   * SmartAccount.execute}.
   */
  private static String encodeExecute(JsonArray printed) {
    List<JsonObject> calls = printed.stream().map(JsonObject.class::cast).toList();
    var to = calls.stream().map(call -> new Address(call.getString("to"))).toList();
    var value =
        calls.stream().map(call -> new Uint256(new BigInteger(call.getString("value")))).toList();
    var data =
        calls.stream()
            .map(call -> new DynamicBytes(Numeric.hexStringToByteArray(call.getString("data"))))
            .toList();
    return FunctionEncoder.encode(
        new Function(
            "execute",
            List.of(
                new DynamicArray<>(Address.class, to),
                new DynamicArray<>(Uint256.class, value),
                new DynamicArray<>(DynamicBytes.class, data)),
            List.of()));
  }

  /**
   * A single transaction, like that of an ERC-4337 bundler, makes the transfers of two senders: a
   * contract account and an EIP-7702 delegated account.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void smartAccountsMakeThePrintedCallsAndAreFollowedFromTheOuterTransaction(int major)
      throws Exception {
    TestBridge bridge = version(major);
    ChainClient chain = chains.a.client;
    String account = TokenFixtures.deploy(chains.folder, chain, "SmartAccount");
    String entryPoint = TokenFixtures.deploy(chains.folder, chain, "SmartAccount");
    chains.a.rpc.order("anvil_setCode", DELEGATED, "0xef0100" + account.substring(2));
    String token = deployRegisteredToken(bridge, "Tether", account, 6);
    TokenFixtures.mint(chain, token, DELEGATED, tokens(1));
    JsonArray bundle = new JsonArray();
    for (String sender : List.of(account, DELEGATED)) {
      String command =
          line(
              bridge,
              "--token USDT --amount 2 --recipient " + address(OTHER) + " --sender " + sender);
      JsonObject unfunded = new JsonObject(mallard(command, "--json").fails().out());
      assertContains(unfunded.getJsonArray("warnings").encode(), "\"balance\"");
      assertTrue(unfunded.getJsonArray("calls").isEmpty());
      // Fund the sender with twice the bridge fee. It needs no gas, which the bundler pays.
      BigInteger reserve = new BigInteger(unfunded.getString("fee")).shiftLeft(1);
      chains.a.setBalance(sender, reserve);
      JsonArray calls =
          new JsonObject(mallard(command, "--json").succeeds().out()).getJsonArray("calls");
      mallard(command).succeeds(calls.getJsonObject(1).getString("data"));
      bundle.add(
          new JsonObject().put("to", sender).put("value", "0").put("data", encodeExecute(calls)));
    }
    String hash =
        chain
            .transact(Wallet.open(chain, OTHER), entryPoint, BigInteger.ZERO, encodeExecute(bundle))
            .getTransactionHash();

    String follow = line(bridge, "--follow " + hash);
    assertEquals(
        2,
        new JsonObject(mallard(follow, "--json").succeeds().out())
            .getJsonArray("transfers")
            .size());
    bridge.deliver(bridge.a.lastMessageId(bridge.b)).succeeds();
    JsonObject early =
        new JsonObject(mallard(follow + " --wait --timeout 1", "--json").fails().out());
    assertEquals("sent", early.getJsonArray("transfers").getJsonObject(0).getString("state"));
    chains.finalizeBlocks();
    JsonArray own =
        new JsonObject(mallard(follow + " --wait --sender " + DELEGATED, "--json").succeeds().out())
            .getJsonArray("transfers");
    assertEquals(1, own.size());
    assertEquals(bridge.a.lastMessageId(bridge.b), own.getJsonObject(0).getString("id"));
    assertEquals("arrived", own.getJsonObject(0).getString("state"));
    assertEquals(
        BigInteger.valueOf(4_000_000), chains.b.balance(bridge.b.wrapped(bridge.a, token), OTHER));
    mallard(line(version(3 - major), "--follow " + hash)).fails("sent nothing over this bridge");
  }

  @Test
  void aNativeTokenWithoutASymbolIsNamedInWords() {
    v2.run("transfer --amount 1.5 --dry-run").succeeds("send 1.5 native tokens to 0x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"release", "release ID", "claim ID"})
  void aPayoutIsReleasedEvenIfItsTokensMetadataCannotBeRead(String command) throws Exception {
    TokenBridge destination = v2.b.bridge();
    chains.b.send(destination, destination.setPaused(chains.a.id, true));
    String id = v2.transfer("--amount 2");
    v2.deliver(id).succeeds();
    chains.b.send(destination, destination.setPaused(chains.a.id, false));
    ChainFile file = v2.b.file();
    String symbol = FunctionEncoder.encode(new Function("symbol", List.of(), List.of()));
    JsonObject error = JsonObject.of("error", JsonObject.of("code", -32000, "message", "aborted"));
    try (DialectProxy proxy = new DialectProxy(file.rpc())) {
      proxy.setRules(List.of(call -> call.json().encode().contains(symbol) ? error : null));
      Path proxied = chains.folder.resolve("proxied.toml");
      Files.writeString(proxied, file.withRpc(URI.create(proxy.url())).toToml());
      chains
          .run(command.replace("ID", id), List.of("--chain=" + v2.a.path, "--chain=" + proxied))
          .succeeds(tokens(2) + " smallest units (token 0x");
    }
    assertEquals(tokens(2), wrappedBalance(v2));
  }

  @Test
  void delegatedAccountCanBeCalledButIsNotFlaggedAsAContract() throws Exception {
    String delegate = "0x" + "de".repeat(20);
    // This code accepts every call, by returning the call's selector.
    chains.b.rpc.order("anvil_setCode", delegate, "0x6004600060003760206000f3");
    chains.b.rpc.order("anvil_setCode", DELEGATED, "0xef0100" + delegate.substring(2));
    v2.run("transfer --amount 1 --dry-run --recipient " + DELEGATED)
        .succeeds()
        .omits("is a contract");
    v2.run("transfer --amount 1 --dry-run --data 0x01 --recipient " + DELEGATED).succeeds();
    v2.run("transfer --amount 1 --dry-run --data 0x01").fails("There is no contract at");
  }

  @Test
  void anOptionThatWouldHaveNoEffectIsRefused() {
    String sender = "--sender " + DELEGATED;
    String unknown = "--follow 0x" + "12".repeat(32);
    for (List<String> wrong :
        List.of(
            List.of(sender + " --amount 1", "needs --recipient"),
            List.of(sender + " --amount 1 --wait", "--follow HASH --wait"),
            List.of(sender + " --amount 1 --key k.json", "--key has no meaning"),
            List.of(unknown + " --amount 1", "--amount has no meaning"),
            List.of("--follow 0x12", "not a transaction hash"))) {
      String[] arguments = line(v2, wrong.getFirst()).split(" ", -1);
      mallard(arguments).expect(2, wrong.getLast());
    }
    mallard(line(v2, unknown)).fails("none of the known chains has mined");
  }

  private static void pause(BridgedChain side, BridgedChain other, boolean isPaused)
      throws IOException {
    side.send(side.bridge(), side.bridge().setPaused(other.id, isPaused));
  }

  private static boolean isLocked(TestBridge bridge) {
    try {
      return bridge.a.client.balance(bridge.a.bridge().getContractAddress()).signum() > 0;
    } catch (IOException unreachable) {
      throw new UncheckedIOException(unreachable);
    }
  }

  private static String state(TestBridge bridge, int exitCode, String hash) {
    return new JsonObject(
            mallard(line(bridge, "--wait --follow " + hash), "--json").expect(exitCode).out())
        .getJsonArray("transfers")
        .getJsonObject(0)
        .getString("state");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void waitingSucceedsOnlyOnceAPausedPayoutIsReleased(int major) throws Exception {
    TestBridge bridge = version(major);
    pause(bridge.b, bridge.a, true);
    Result waited;
    try (ExecutorService holder = Executors.newSingleThreadExecutor()) {
      Future<Result> running =
          holder.submit(() -> bridge.run("transfer --amount 1 --wait --timeout 120"));
      waitForProcess(
          "the transfer to lock its amount or end",
          Duration.ofMinutes(2),
          () -> running.isDone() || isLocked(bridge));
      assertFalse(running.isDone(), () -> running.resultNow().text());
      bridge.deliver(bridge.a.lastMessageId(bridge.b)).succeeds();
      chains.finalizeBlocks();
      waited = running.get();
    }
    String hash = waited.expect(1, "until the pause ends", "mallard release 71-72-").find(HASH);
    assertEquals(BigInteger.ZERO, wrappedBalance(bridge));

    pause(bridge.b, bridge.a, false);
    assertEquals("delayed", state(bridge, 1, hash));
    bridge.run(waited.find("mallard (release \\S+)")).succeeds();
    assertEquals("arrived", state(bridge, 0, hash));
    assertEquals(tokens(1), wrappedBalance(bridge));
  }

  @Test
  void waitingFailsBehindARateLimitAndAfterACancellation() throws Exception {
    TokenBridge destination = v2.b.bridge();
    chains.b.send(
        destination,
        destination.setLimit(v2.b.wrapped(v2.a, NATIVE), chains.a.id, tokens(1), BigInteger.ONE));
    String within = v2.run("transfer --amount 1").succeeds().find(HASH);
    String beyond = v2.run("transfer --amount 1").succeeds().find(HASH);
    v2.deliver(v2.a.lastMessageId(v2.b)).succeeds();
    chains.finalizeBlocks();

    assertEquals("arrived", state(v2, 0, within));
    mallard(line(v2, "--wait --follow " + beyond)).fails("for the rate limit, until 20");
    chains.b.send(destination, destination.cancel(BigInteger.ONE));
    assertEquals("cancelled", state(v2, 1, beyond));
  }

  @Test
  void showsTheChainsNamesAndLinksItsExplorer() throws Exception {
    Path a =
        Files.writeString(
            chains.folder.resolve("listed-a.toml"),
            Files.readString(v2.a.path)
                + "native-symbol = \"DUCK\"\nexplorer = \"https://scan.example/\"\n");
    Path b =
        Files.writeString(
            chains.folder.resolve("listed-b.toml"),
            Files.readString(v2.b.path) + "name = \"Lake\"\n");
    List<String> files = List.of("--chain", a.toString(), "--chain", b.toString());
    Result sent = chains.run("transfer --amount 1.5 --to lake", files);
    sent.expect(
        0,
        "send 1.5 DUCK to " + address(HOLDER) + " on Lake (chain 72)",
        "DUCK, plus about ",
        "https://scan.example/tx/" + sent.find(HASH));
    chains
        .run(
            "key send " + address(ChainPair.ADMIN) + " --amount 1200 --dry-run",
            files.subList(0, 2))
        .succeeds("It pays 1200 DUCK, plus about 0.0");
    mallard("message", sent.find("sent ([0-9-]+)"), "--chain=" + a, "--chain=" + b)
        .succeeds("transfer: 1.5 DUCK (the native token of chain 71), from ");

    String admin = Accounts.keystore(chains.folder, "administrator", ChainPair.ADMIN);
    String call = "council call --dry-run --key " + admin + " " + String.join(" ", files);
    String limit = call + " TokenBridge.setLimit native Lake " + tokens(5) + " " + tokens(1);
    mallard(limit).succeeds(" 72 5", "(5 DUCK at once, then 1 DUCK a second)");
    mallard(limit.replace("Lake", "Sea")).expect(2);
    mallard(call + " Inbox.setAdmin " + address(HOLDER))
        .succeeds("Permanent: once executed, Inbox.setAdmin cannot be undone.");
  }
}
