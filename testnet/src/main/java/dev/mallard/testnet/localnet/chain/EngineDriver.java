package dev.mallard.testnet.localnet.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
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
public final class EngineDriver {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String ZERO = Bytes32.ZERO.toHexString();

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final EvmNode node;
  private final URI rpc;
  private final URI engine;
  private final Path secret;

  /**
   * Creates a driver without contacting geth.
   *
   * @param secret the file in which geth keeps the Engine API's JWT secret
   */
  public EngineDriver(URI rpc, URI engine, Path secret) {
    this.node = new EvmNode(rpc);
    this.rpc = rpc;
    this.engine = engine;
    this.secret = secret;
  }

  /** Returns whether the pool holds a transaction that can be executed. */
  public boolean hasPendingTransactions() throws IOException {
    return !call(rpc, "txpool_status").path("pending").asString().equals("0x0");
  }

  /**
   * Appends a block with the pool's transactions.
   *
   * @param time the block's timestamp in seconds, which is raised to follow its parent's
   */
  public void produce(long time) throws IOException {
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

  /** Finalizes the block that is {@code depth} blocks behind the newest. */
  public void finalizeAtDepth(long depth) throws IOException {
    var head = node.block("latest").orElseThrow().ref();
    String finalized =
        node.block(hex(Math.max(0, head.number() - depth))).orElseThrow().ref().hash().toHex();
    call(
        engine,
        "engine_forkchoiceUpdatedV3",
        Map.of(
            "headBlockHash", head.hash().toHex(),
            "safeBlockHash", finalized,
            "finalizedBlockHash", finalized));
  }

  private JsonNode call(URI url, String method, Object... params) throws IOException {
    JsonMapper json = JsonMapper.shared();
    String body =
        json.writeValueAsString(
            Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", Arrays.asList(params)));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body));
    if (url.equals(engine)) {
      request.header("Authorization", "Bearer " + token());
    }
    try {
      HttpResponse<String> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200 || !json.readTree(response.body()).has("result")) {
        throw new IOException(method + ": " + response.body().strip());
      }
      return json.readTree(response.body()).path("result");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(method + " was interrupted");
    }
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
