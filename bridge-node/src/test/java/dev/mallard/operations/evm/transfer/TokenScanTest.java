package dev.mallard.operations.evm.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.web3j.abi.EventEncoder;

/**
 * Tests the token scan against a mock chain on which each token's address equals the number of the
 * block that registered it.
 */
@SuppressWarnings("NullAway.Init")
final class TokenScanTest {
  private static final long DEPLOYMENT = 100;

  private final NavigableSet<Long> registered = new ConcurrentSkipListSet<>();
  private final AtomicLong oldestRequested = new AtomicLong(Long.MAX_VALUE);
  private volatile long head = 25_000;
  private volatile long oldestKept;
  private StubHttpServer node;
  private TokenScan scan;

  @BeforeEach
  void start() throws IOException {
    node = StubHttpServer.responding(this::respond);
    URI rpc = URI.create(node.url());
    BridgeAddress any = token(1);
    scan =
        new TokenScan(new ChainFile(new RsmId(5), rpc, any, any, any, any, DEPLOYMENT, List.of()));
  }

  @AfterEach
  void stop() {
    scan.close();
    node.close();
  }

  private String respond(String request) {
    return request.startsWith("[")
        ? new JsonArray(
                new JsonArray(request).stream().map(call -> respond((JsonObject) call)).toList())
            .encode()
        : respond(new JsonObject(request)).encode();
  }

  private JsonObject respond(JsonObject call) {
    JsonObject response = new JsonObject().put("jsonrpc", "2.0").put("id", call.getValue("id"));
    if (call.getString("method").equals("eth_blockNumber")) {
      return response.put("result", "0x" + Long.toHexString(head));
    }
    JsonObject filter = call.getJsonArray("params").getJsonObject(0);
    long from = Long.decode(filter.getString("fromBlock"));
    oldestRequested.accumulateAndGet(from, Math::min);
    if (from < oldestKept) {
      return response.put(
          "error", new JsonObject().put("code", 4444).put("message", "pruned history unavailable"));
    }
    JsonArray logs = new JsonArray();
    for (long block :
        registered.subSet(from, true, Long.decode(filter.getString("toBlock")), true)) {
      List<String> topics =
          List.of(
              EventEncoder.encode(TokenBridge.HOMEREGISTERED_EVENT),
              String.format(Locale.ROOT, "0x%064x", block));
      logs.add(
          new JsonObject()
              .put("blockNumber", "0x" + Long.toHexString(block))
              .put("blockHash", "0x" + "ab".repeat(32))
              .put("transactionHash", "0x" + "ab".repeat(32))
              .put("logIndex", "0x0")
              .put("address", filter.getString("address"))
              .put("data", "0x")
              .put("topics", new JsonArray(topics)));
    }
    return response.put("result", logs);
  }

  private static BridgeAddress token(long block) {
    return BridgeAddress.fromHex(String.format(Locale.ROOT, "0x%040x", block));
  }

  private void assertFinds(long... blocks) {
    assertTrue(scan.start());
    scan.await(Duration.ofMinutes(2));
    assertEquals(LongStream.of(blocks).mapToObj(TokenScanTest::token).toList(), scan.tokens());
  }

  @Test
  void historyIsReadOnceAndTheNewestBlocksAgain() {
    registered.addAll(List.of(DEPLOYMENT, 14_743L, 14_744L, head));
    assertFinds(DEPLOYMENT, 14_743, 14_744, 25_000);
    assertTrue(scan.isComplete());
    assertEquals(DEPLOYMENT, oldestRequested.getAndSet(Long.MAX_VALUE));

    // A reorg adds a token to block 24,990, which was already scanned. Block 40,000 is new.
    registered.addAll(List.of(24_990L, 40_000L));
    head = 40_000;
    assertFinds(DEPLOYMENT, 14_743, 14_744, 24_990, 25_000, 40_000);
    assertTrue(oldestRequested.get() > 24_000, oldestRequested::toString);
  }

  @Test
  void prunedHistoryDoesNotHideNewTokens() {
    oldestKept = 14_744;
    registered.addAll(List.of(DEPLOYMENT, 20_000L, head));
    assertFinds(20_000, 25_000);
    assertFalse(scan.isComplete());

    oldestKept = 0;
    assertFinds(DEPLOYMENT, 20_000, 25_000);
    assertTrue(scan.isComplete());
  }

  @Test
  void theListIsBounded() {
    head = 1_000;
    LongStream.range(DEPLOYMENT, head).forEach(registered::add);
    assertTrue(scan.start());
    scan.await(Duration.ofMinutes(2));
    assertEquals(256, scan.tokens().size());
  }
}
