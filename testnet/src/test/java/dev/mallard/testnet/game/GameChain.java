package dev.mallard.testnet.game;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One anvil chain of the game. The game's own transactions impersonate their senders, which saves
 * the time for signatures and estimates. Its clock advances only with blocks, by a second each.
 */
final class GameChain implements AutoCloseable {
  private static final String GAS = Numeric.encodeQuantity(BigInteger.valueOf(16_000_000));

  /** The number of blocks that make all earlier ones final. */
  private static final int FINALITY = 3;

  final ChainFile file;
  final BigInteger id;
  final ChainClient client;
  final Outbox outbox;
  final Inbox inbox;
  final StakeRegistry registry;
  final TokenBridge bridge;
  final Council council;
  private final HttpEndpoint http;

  GameChain(Path chainFile) throws Exception {
    file = ChainFile.read(chainFile);
    id = BigInteger.valueOf(file.id().value());
    client = ChainClient.connect(file);
    http = new HttpEndpoint(file.rpc(), Duration.ofMinutes(1), 1 << 26);
    outbox = client.load(Outbox::load, file.outbox().toHex());
    inbox = client.load(Inbox::load, file.inbox().toHex());
    registry = client.load(StakeRegistry::load, file.registry().toHex());
    bridge = client.load(TokenBridge::load, file.bridge().toHex());
    council = client.load(Council::load, outbox.admin().send());
    rpc("anvil_autoImpersonateAccount", true);
    rpc("anvil_setBlockTimestampInterval", 1);
  }

  TestToken token(String address) {
    return client.load(TestToken::load, address);
  }

  /** Calls a JSON-RPC method that must succeed. */
  JsonNode rpc(String method, Object... params) throws IOException {
    JsonNode response = post(method, params);
    assertFalse(response.has("error"), () -> method + ": " + response);
    return response.get("result");
  }

  private JsonNode post(String method, Object... params) throws IOException {
    var request = Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", List.of(params));
    return JsonMapper.shared().readTree(http.post(JsonMapper.shared().writeValueAsBytes(request)));
  }

  void fund(String account) throws IOException {
    rpc("anvil_setBalance", account, Numeric.encodeQuantity(Asset.tokens(1_000_000)));
  }

  /** Sends a transaction that must succeed. */
  void send(String from, Contract to, RemoteFunctionCall<?> call) throws IOException {
    send(from, to, BigInteger.ZERO, call);
  }

  void send(String from, Contract to, BigInteger wei, RemoteFunctionCall<?> call)
      throws IOException {
    var transaction = transaction(from, to, wei, call);
    if (!mine(transaction)) {
      throw new AssertionError("the game's own call failed: " + post("eth_call", transaction));
    }
  }

  /** Sends a transaction unless it would revert, and returns whether it was sent. */
  boolean attempt(String from, Contract to, RemoteFunctionCall<?> call) throws IOException {
    return attempt(from, to, BigInteger.ZERO, call);
  }

  boolean attempt(String from, Contract to, BigInteger wei, RemoteFunctionCall<?> call)
      throws IOException {
    var transaction = transaction(from, to, wei, call);
    return !post("eth_call", transaction).has("error") && mine(transaction);
  }

  private boolean mine(Map<String, String> transaction) throws IOException {
    return rpc("eth_sendTransactionSync", transaction).get("status").asString().equals("0x1");
  }

  private static Map<String, String> transaction(
      String from, Contract to, BigInteger wei, RemoteFunctionCall<?> call) {
    return Map.of(
        "from", from,
        "to", to.getContractAddress(),
        "value", Numeric.encodeQuantity(wei),
        "gas", GAS,
        "data", call.encodeFunctionCall());
  }

  /** Returns the time of the newest block. */
  Instant now() throws IOException {
    String seconds = rpc("eth_getBlockByNumber", "latest", false).get("timestamp").asString();
    return Instant.ofEpochSecond(Numeric.decodeQuantity(seconds).longValueExact());
  }

  /** Mines a block with the given time, and finalizes it. */
  void mineAt(Instant time) throws IOException {
    rpc("evm_setNextBlockTimestamp", time.getEpochSecond());
    rpc("anvil_mine", FINALITY);
  }

  String snapshot() throws IOException {
    return rpc("evm_snapshot").asString();
  }

  void revert(String snapshot) throws IOException {
    assertTrue(rpc("evm_revert", snapshot).asBoolean());
  }

  @Override
  public void close() {
    client.close();
  }
}
