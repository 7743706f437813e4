package dev.mallard.testnet.signer;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.client.ChainClient;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A fake wallet's JSON-RPC endpoint, which approves every prompt at once. When it imitates the
 * wallet Frame, it signs only the transactions that it also broadcasts itself.
 */
public final class StandInWallet implements AutoCloseable {
  final AtomicInteger prompts = new AtomicInteger();
  volatile Credentials key;
  volatile Consumer<ObjectNode> edit = _ -> {};
  volatile boolean declines;
  volatile boolean losesResult;

  /**
   * If set, receives each signed transaction instead of the chain, as if the wallet broadcast
   * through another chain node.
   */
  volatile Consumer<String> otherNode;

  private final boolean isFrame;
  private final List<ChainClient> chains;
  private final StubHttpServer server;

  public StandInWallet(boolean isFrame, Credentials key, List<ChainClient> chains)
      throws IOException {
    this.isFrame = isFrame;
    this.key = key;
    this.chains = chains;
    this.server =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                Map<String, Object> response =
                    respond(JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes()));
                byte[] body = JsonMapper.shared().writeValueAsBytes(response);
                exchange.sendResponseHeaders(
                    isFrame && declines && response.containsKey("error") ? 401 : 200, body.length);
                exchange.getResponseBody().write(body);
              }
            });
  }

  public String options() {
    return " --wallet " + server.url() + " --account " + key.getAddress();
  }

  private Map<String, Object> respond(JsonNode request) {
    String method = request.get("method").asString();
    if (method.equals("web3_clientVersion")) {
      return Map.of("result", isFrame ? "Frame/v0.6.9" : "another");
    }
    if (!method.equals(isFrame ? "eth_sendTransaction" : "eth_signTransaction")) {
      return error(-32601, "no such method");
    }
    prompts.incrementAndGet();

    ObjectNode fields = (ObjectNode) request.at("/params/0");
    edit.accept(fields);
    if (declines) {
      return error(4001, "declined");
    }
    long id = number(fields, "chainId").longValueExact();
    String result =
        Numeric.toHexString(
            TransactionEncoder.signMessage(
                RawTransaction.createTransaction(
                    id,
                    number(fields, "nonce"),
                    number(fields, "gas"),
                    fields.path("to").asString(""),
                    number(fields, "value"),
                    fields.get("data").asString(),
                    number(fields, "maxPriorityFeePerGas"),
                    number(fields, "maxFeePerGas")),
                key));
    if (otherNode != null) {
      otherNode.accept(result);
      return Map.of("result", Hash.sha3(result));
    }
    if (isFrame) {
      ChainClient chain =
          chains.stream().filter(one -> one.chainId() == id).findFirst().orElseThrow();
      try {
        result = chain.node().ask("eth_sendRawTransaction", result);
      } catch (IOException refused) {
        return error(-32000, refused.getMessage());
      }
    }
    return Map.of("result", losesResult ? "0x00" : result);
  }

  static BigInteger number(JsonNode fields, String name) {
    return Numeric.decodeQuantity(fields.get(name).asString());
  }

  private static Map<String, Object> error(int code, String message) {
    return Map.of("jsonrpc", "2.0", "error", Map.of("code", code, "message", message));
  }

  @Override
  public void close() {
    server.close();
  }
}
