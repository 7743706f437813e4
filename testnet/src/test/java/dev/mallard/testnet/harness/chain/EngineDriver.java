package dev.mallard.testnet.harness.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stands in for a consensus client: it has a local geth build blocks, and tells it which are final.
 * Unlike {@code geth --dev}, it leaves timestamps and finality to its caller.
 */
final class EngineDriver {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int RESPONSE_BYTES_MAX = 1 << 16;
  private static final String ZERO = Bytes32.ZERO.toHexString();

  private final EvmNode node;
  private final HttpEndpoint rpc;
  private final HttpEndpoint engine;
  private final Path secret;

  EngineDriver(GethHome geth) {
    this.rpc = new HttpEndpoint(geth.rpcUrl(), TIMEOUT, RESPONSE_BYTES_MAX);
    this.node = new EvmNode(geth.rpcUrl());
    URI engineUrl = URI.create("http://" + LocalChain.LOOPBACK + geth.enginePort());
    this.engine = new HttpEndpoint(engineUrl, TIMEOUT, RESPONSE_BYTES_MAX);
    this.secret = geth.folder().resolve("jwt.hex");
  }

  /** Returns whether the pool holds a transaction that can be executed. */
  boolean hasPendingTransactions() throws IOException {
    return !call(rpc, "txpool_status").path("pending").asString().equals("0x0");
  }

  /**
   * Appends a block with the pool's transactions.
   *
   * @param time the block's timestamp in seconds, which is raised to follow its parent's
   */
  void produce(long time) throws IOException {
    var parent = node.block("latest").orElseThrow();
    Map<String, Object> attributes =
        Map.of(
            "timestamp", hex(Math.max(time, parent.timestampSeconds() + 1)),
            "prevRandao", parent.ref().hash().toHex(),
            "suggestedFeeRecipient", BridgeAddress.ZERO.toHex(),
            "withdrawals", List.of(),
            "parentBeaconBlockRoot", ZERO,
            "slotNumber", hex(parent.ref().number() + 1));
    call(rpc, "testing_commitBlockV1", attributes);
  }

  void finalizeNewest() throws IOException {
    String head = node.block("latest").orElseThrow().ref().hash().toHex();
    call(
        engine.withHeader("Authorization", "Bearer " + token()),
        "engine_forkchoiceUpdatedV3",
        Map.of(
            "headBlockHash", head,
            "safeBlockHash", head,
            "finalizedBlockHash", head));
  }

  private static JsonNode call(HttpEndpoint endpoint, String method, Object... params)
      throws IOException {
    JsonMapper json = JsonMapper.shared();
    var request = Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", List.of(params));
    JsonNode response = json.readTree(endpoint.post(json.writeValueAsBytes(request)));
    if (!response.has("result")) {
      throw new IOException(method + ": " + response);
    }
    return response.path("result");
  }

  /** Returns a JSON web token for the Engine API, which geth accepts for a minute. */
  private String token() throws IOException {
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    String claims = "{\"iat\":" + Instant.now().getEpochSecond() + "}";
    String signed =
        base64.encodeToString("{\"alg\":\"HS256\",\"typ\":\"JWT\"}".getBytes(UTF_8))
            + "."
            + base64.encodeToString(claims.getBytes(UTF_8));
    byte[] key = Bytes.fromHexString(Files.readString(secret).strip()).toArray();
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return signed + "." + base64.encodeToString(mac.doFinal(signed.getBytes(UTF_8)));
    } catch (GeneralSecurityException unavailable) {
      throw new IllegalStateException(unavailable);
    }
  }

  private static String hex(long number) {
    return "0x" + Long.toHexString(number);
  }
}
