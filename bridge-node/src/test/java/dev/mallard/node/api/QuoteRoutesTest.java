package dev.mallard.node.api;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.InternalErrorLog;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.picsou.internal.net.LogLines;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuoteRoutesTest {
  private static final String NATIVE_QUOTE =
      "/v1/quote?from=1&to=2&token=0x0000000000000000000000000000000000000000&amount=1000";

  private final FakeGuide guide = new FakeGuide();

  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  @BeforeEach
  void start() throws IOException {
    rest =
        new RestFixture(
            ApiLimits.defaults(), new NodeConfig.Api("127.0.0.1", 0, Optional.empty()), guide);
  }

  @AfterEach
  void stop() throws IOException {
    rest.close();
  }

  @Test
  void aQuoteSaysWhetherTheNodeCanTrackTheRoute() throws Exception {
    FakeGuide three = new FakeGuide();
    three.addChain(new RsmId(3));
    try (RestFixture hub =
        new RestFixture(
            ApiLimits.defaults(), new NodeConfig.Api("127.0.0.1", 0, Optional.empty()), three)) {
      String warnings = hub.json(NATIVE_QUOTE).getJsonArray("warnings").encode();
      assertFalse(warnings.contains("route-untracked"), warnings);
      JsonObject foreign = hub.json(NATIVE_QUOTE.replace("from=1", "from=3"));
      JsonObject last = foreign.getJsonArray("warnings").getJsonObject(1);
      assertEquals("route-untracked", last.getString("code"));
      assertEquals("Use a node of chain 3 or chain 2.", last.getString("remedy"));
      assertFalse(last.getBoolean("isFatal"));
      three.quoteDeposits();
      JsonObject deposit = hub.json(NATIVE_QUOTE.replace("from=1", "from=3"));
      assertTrue(deposit.getJsonArray("warnings").getJsonObject(1).getBoolean("isFatal"));
      assertEquals(1, hub.json("/v1/deployment").getLong("nodeChain"));
    }
  }

  @Test
  void aQuoteReportsPriceDurationAndWarnings() throws Exception {
    rest.view()
        .index()
        .add(FakeNodeView.OUT, 1, MessageStage.EXECUTED, Optional.of(Outcome.EXECUTED));
    JsonObject quote = rest.json(NATIVE_QUOTE);
    assertEquals("7", quote.getString("fee"));
    assertEquals("1014", quote.getString("value"));
    assertEquals(6, quote.getLong("seconds"), "the last message's time from sent to executed");
    assertEquals(2, quote.getJsonObject("arrives").getLong("chain"));
    assertFalse(quote.containsKey("allowance"));
    assertEquals("limit", quote.getJsonArray("warnings").getJsonObject(0).getString("code"));
    assertEquals(1, quote.getJsonArray("warnings").size());
    rest.view().becomeUnhealthy();
    JsonObject warning = rest.json(NATIVE_QUOTE).getJsonArray("warnings").getJsonObject(1);
    assertEquals("node-unwell", warning.getString("code"));
    assertFalse(warning.getString("text").contains("90 s old"), "no health details are revealed");
  }

  @Test
  void aPurchaseIsQuotedByItsAmount() throws Exception {
    for (String query : new String[] {"to=1&amount=0", "to=1", "to=2&amount=1"}) {
      assertEquals(400, rest.get("/v1/gas?from=2&" + query).statusCode(), query);
    }
    rest.json("/v1/gas?from=2&to=1&amount=10");
    assertEquals(
        new QuoteRequest.OfPurchase(
            FakeNodeView.REMOTE, FakeNodeView.LOCAL, BigInteger.TEN, Optional.empty()),
        guide.quoteRequests().getFirst());
    rest.json("/v1/gas?from=2&to=1&amount=10&recipient=" + FakeGuide.CONTRACT.toHex());
    assertEquals(
        Optional.of(FakeGuide.CONTRACT),
        ((QuoteRequest.OfPurchase) guide.quoteRequests().getLast()).recipient());
  }

  @Test
  void aCallsDataIsKnownOnlyIfItIsGiven() throws Exception {
    String call = NATIVE_QUOTE + "&callGas=50000&";
    for (String query : new String[] {"data=0x1", "data=01", "data=0x01&dataBytes=1"}) {
      assertEquals(400, rest.get(call + query).statusCode(), query);
    }
    rest.json(call + "data=0x01ff");
    TransferRequest known = (TransferRequest) guide.quoteRequests().getLast();
    assertEquals("0x01ff", known.data().toHexString());
    assertTrue(known.isDataKnown());
    rest.json(call + "dataBytes=2");
    assertFalse(((TransferRequest) guide.quoteRequests().getLast()).isDataKnown());
  }

  @Test
  void aMessageIsQuotedByItsGas() throws Exception {
    rest.json(
        "/v1/quote?from=2&to=1&gas=100000&flags=4&payloadBytes=32&recipient="
            + FakeGuide.CONTRACT.toHex());
    assertEquals(
        new QuoteRequest.OfMessage(
            FakeNodeView.REMOTE,
            FakeNodeView.LOCAL,
            100_000,
            4,
            32,
            Optional.empty(),
            Optional.of(FakeGuide.CONTRACT)),
        guide.quoteRequests().getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "from=1&to=1&gas=10000, to",
    "from=1&to=3&gas=10000, to",
    "to=2&gas=10000, from",
    "from=1&to=2, token",
    "from=1&to=2&gas=10000&amount=5, amount",
    "from=1&to=2&gas=9999, gas",
    "from=1&to=2&gas=10000&flags=17, flags",
    "from=1&to=2&gas=10000&payloadBytes=8193, payloadBytes",
    "from=1&to=2&token=0x0000000000000000000000000000000000000000&amount=-1, amount",
    "from=1&to=2&token=0x0000000000000000000000000000000000000000&amount=1.5, amount",
    "from=1&to=2&token=0x12&amount=1, token"
  })
  void anInvalidParameterIsNamedInTheError(String query, String parameter) throws Exception {
    HttpResponse<String> response = rest.get("/v1/quote?" + query);
    assertEquals(400, response.statusCode(), response.body());
    assertTrue(response.body().contains("\"parameter\":\"" + parameter + "\""), response.body());
    assertEquals(0, guide.quoteRequests().size());
  }

  /**
   * A fee quote for a new recipient cannot be served from a cache and costs several RPC calls, so
   * the rate limit must refuse excess requests before the chains are queried.
   */
  @Test
  @Tag("G-4")
  void aFloodOfDistinctQuotesIsRateLimitedBeforeTheChains() throws Exception {
    int refused = 0;
    for (int i = 1; i <= 1_000; i++) {
      String recipient = String.format(Locale.ROOT, "&recipient=0x%040x", i);
      refused += rest.get(NATIVE_QUOTE + recipient).statusCode() == 429 ? 1 : 0;
    }
    assertTrue(refused > 500, refused + " refused");
    assertEquals(1_000 - refused, guide.quoteRequests().size());
    assertEquals(200, rest.get("/health/live").statusCode());
  }

  @Test
  @Tag("G-4")
  void aSlowChainDelaysOnlyItsOwnQuotes() throws Exception {
    guide.blockLocalQuotes();
    try (ExecutorService clients = Executors.newFixedThreadPool(4)) {
      List<Future<Integer>> slow = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        slow.add(clients.submit(() -> rest.get(NATIVE_QUOTE).statusCode()));
      }
      waitFor("two quote requests have arrived", () -> guide.quoteRequests().size() >= 2);
      rest.json("/v1/quote?from=2&to=1&gas=100000");
      assertTrue(slow.stream().noneMatch(Future::isDone));
      guide.releaseQuotes();
      for (Future<Integer> response : slow) {
        assertEquals(200, response.get());
      }
    }
  }

  @Test
  void anUnreachableChainIsReportedWithoutItsUrl() throws Exception {
    guide.becomeUnreachable();
    try (LogLines log = new LogLines(InternalErrorLog.class)) {
      HttpResponse<String> response = rest.get(NATIVE_QUOTE);
      assertEquals(503, response.statusCode());
      assertFalse(response.body().contains("secret"), response.body());

      // Only the operator learns the cause, and repeated requests do not flood the log.
      assertEquals(503, rest.get(NATIVE_QUOTE).statusCode());
      assertEquals(1, log.written().size(), log.written().toString());
      assertTrue(log.written().getFirst().contains("http://secret:8545 is away"));
    }
  }

  @Test
  void aFailedQuoteMentionsTheOverdueMessageOfItsDirection() throws Exception {
    guide.becomeUnreachable();
    rest.view().setOverdue(true);
    String transfer = "&amount=1&token=0x" + "0".repeat(40);
    HttpResponse<String> response = rest.get("/v1/quote?from=1&to=2" + transfer);
    assertEquals(503, response.statusCode());
    assertEquals("5", response.headers().firstValue("Retry-After").orElseThrow());
    JsonObject problem = new JsonObject(response.body());
    assertEquals("urn:mallard:problem:chain-away", problem.getString("type"));
    assertEquals(
        "The RPC endpoint of one of the two chains failed or timed out. A message from chain 1 to"
            + " chain 2 is overdue after 75 seconds: it waits for chain 2.",
        problem.getString("detail"));
    assertFalse(response.body().contains("secret"), response.body());
    assertFalse(rest.get("/v1/quote?from=2&to=1" + transfer).body().contains("overdue"));
  }

  @Test
  void theDeploymentSaysThatTokensMayBeMissing() throws Exception {
    guide.becomeUnreachable();
    assertEquals(false, rest.json("/v1/deployment").getBoolean("isComplete"));
  }

  @Test
  void theDeploymentIsCachedAcrossRequests() throws Exception {
    JsonObject first = rest.json("/v1/deployment");
    assertEquals(true, first.getBoolean("isComplete"));
    assertEquals(2, first.getJsonArray("chains").size());
    assertEquals("C1", first.getJsonArray("tokens").getJsonObject(0).getString("symbol"));
    assertEquals(1, first.getJsonObject("abi").getJsonArray("bridge").size());
    for (int i = 0; i < 100; i++) {
      assertEquals(first, rest.json("/v1/deployment"));
    }
    assertEquals(1, guide.deployments());
  }

  @Test
  void aChainHasANameANativeTokenAndAnOptionalExplorer() throws Exception {
    JsonArray chains = rest.json("/v1/deployment").getJsonArray("chains");
    assertFalse(chains.getJsonObject(0).containsKey("explorer"));
    JsonObject listed = chains.getJsonObject(1);
    assertEquals("Lake", listed.getString("name"));
    assertEquals("https://scan.example", listed.getString("explorer"));
    assertEquals(
        JsonObject.of("symbol", "DUCK", "name", "Duck Coin", "decimals", 18),
        listed.getJsonObject("nativeToken"));
  }

  @Test
  void aNodeWithoutChainFilesExplainsHowToConfigureThem() throws Exception {
    try (RestFixture bare =
        new RestFixture(
            ApiLimits.defaults(),
            new NodeConfig.Api("127.0.0.1", 0, Optional.empty()),
            ChainGuide.open(List.of()))) {
      for (String path : new String[] {"/v1/deployment", "/v1/escrow", NATIVE_QUOTE}) {
        HttpResponse<String> response = bare.get(path);
        assertEquals(404, response.statusCode());
        assertTrue(response.body().contains("api.chain-files"), response.body());
      }
    }
  }
}
