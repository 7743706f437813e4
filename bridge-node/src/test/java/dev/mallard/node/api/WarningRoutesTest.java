package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.metrics.NodeMetrics;
import dev.mallard.node.status.CoverageStatus;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.stake.StreamId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a node with {@code api.public} reports overdue messages, halted streams, coverage and
 * the states of its RPC endpoints.
 */
final class WarningRoutesTest {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final String BEARER = "Bearer " + TOKEN;
  private static final String NATIVE_AMOUNT = "&amount=1&token=0x" + "0".repeat(40);

  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  private final FakeGuide guide = new FakeGuide();

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    Optional<Path> token = Optional.of(Files.writeString(folder.resolve("api.token"), TOKEN));
    rest =
        new RestFixture(
            ApiLimits.defaults(),
            new NodeConfig.Api("127.0.0.1", 0, token, true, List.of(), List.of()),
            guide);
  }

  @AfterEach
  void stop() throws IOException {
    rest.close();
  }

  private JsonObject status() throws Exception {
    return new JsonObject(rest.get("/v1/status", "Authorization", BEARER).body());
  }

  private static List<String> codes(JsonObject quote) {
    return quote.getJsonArray("warnings").stream()
        .map(warning -> ((JsonObject) warning).getString("code"))
        .toList();
  }

  @Test
  void theStatusAndTheMetricsGiveTheGapsOfTheIndex() throws Exception {
    List<IndexStatus.Gap> entries = List.of(new IndexStatus.Gap(1, 3, IndexStatus.Reason.PRUNED));
    List<IndexStatus.Gap> blocks = List.of(new IndexStatus.Gap(5, 9, IndexStatus.Reason.NOT_READ));
    rest.view()
        .setGaps(
            new IndexStatus.StreamIndex(FakeNodeView.OUT, OptionalLong.of(10), 0, entries, blocks));
    JsonObject expected =
        new JsonObject(
            """
            {"filling": true, "count": 10, "indexed": 7,
             "entryGaps": [{"first": 1, "last": 3, "reason": "pruned"}],
             "blockGaps": [{"first": 5, "last": 9, "reason": "not-read"}]}
            """);

    JsonObject status = new JsonObject(rest.get("/v1/status", "Authorization", BEARER).body());
    assertEquals(
        expected.put("stream", FakeNodeView.OUT.toString()),
        status.getJsonArray("index").getJsonObject(0));
    String metrics = new NodeMetrics(rest.view(), List.of(), () -> 0).scrape();
    String labels = "{reason=\"not-read\",stream=\"" + FakeNodeView.OUT + "\"}";
    assertTrue(metrics.contains("mallard_index_missing_blocks" + labels + " 5"), metrics);
  }

  @Test
  void theStatusGivesTheCoverageOrSaysWhyThereIsNone() throws Exception {
    CoverageStatus low = FakeNodeView.coverageOf(1, 3);
    assertCoverage(
        low,
        """
        {"state": "known", "source": "sonic_sfc", "share": 0.3333, "isBelowTwoThirds": true,
         "summary": "33.3 % of the chain's stake runs a bridge node",
         "readAt": "1970-01-01T00:00:01Z"}
        """);
    String text = rest.get("/v1/status", "Authorization", BEARER, "Accept", "text/plain").body();
    assertTrue(
        text.contains(
            "\ncoverage: 33.3 % of the chain's stake runs a bridge node, which is less than two"
                + " thirds\n"),
        text);
    assertCoverage(
        low.outdated("the last read failed", "timeout"),
        """
        {"state": "unknown", "source": "sonic_sfc", "isBelowTwoThirds": false,
         "summary": "the share of the chain's stake that runs a bridge node is unknown: \
        the last read failed", "readAt": "1970-01-01T00:00:01Z", "failure": "timeout"}
        """);
    assertCoverage(
        CoverageStatus.of(new StakeCoverage(StakeSource.BONDS, Optional.empty()), 1_000),
        """
        {"state": "independent", "source": "bonds", "isBelowTwoThirds": false,
         "summary": "the validators post separate bonds, so the set is independent of the \
        chain's consensus", "readAt": "1970-01-01T00:00:01Z"}
        """);
  }

  private void assertCoverage(CoverageStatus coverage, String json) throws Exception {
    rest.view().setCoverage(coverage);
    JsonObject status = status();
    assertEquals(new JsonObject(json), status.getJsonObject("coverage"));
    assertTrue(status.getBoolean("ready"));
  }

  @Test
  void operatorsSeeAnOverdueMessageWhileTheNodeStaysReady() throws Exception {
    assertEquals(new JsonArray(), status().getJsonArray("overdue"));
    rest.view().setOverdue(true);
    JsonObject late = status().getJsonArray("overdue").getJsonObject(0);
    assertEquals("1-2", late.getString("stream"));
    assertEquals(75, late.getLong("waitedSeconds"));
    assertEquals("remote_chain", late.getString("cause"));
    assertEquals(2, late.getLong("chain"));
    assertEquals("it waits for chain 2", late.getString("summary"));
    assertTrue(late.getString("detail").startsWith("http://secret.example"));
    assertTrue(status().getBoolean("ready"));
    assertEquals(200, rest.get("/health/ready").statusCode());
    assertEquals(401, rest.get("/v1/status").statusCode());
  }

  @Test
  void anOverdueMessageOnTheChainsOmitsTheDurationAndYieldsToTheNodesWarning() throws Exception {
    recordALatencySample();
    String transfer = "/v1/quote?from=1&to=2" + NATIVE_AMOUNT;
    guide.addWarning(new StreamWarning(StreamId.parse("1-2")).overdue(99, "unknown"));
    JsonObject quote = rest.json(transfer);
    assertEquals(List.of("limit", "overdue"), codes(quote));
    assertFalse(quote.containsKey("seconds"));

    rest.view().setOverdue(true);
    quote = rest.json(transfer);
    assertEquals(List.of("limit", "overdue"), codes(quote));
    assertTrue(quote.encode().contains("it waits for chain 2"));
  }

  @Test
  void theNodesWarningKeepsTheGreaterAgeThatTheChainsShow() throws Exception {
    guide.setOverdueSeconds(47 * 60);
    rest.view().setOverdue(true);
    String quote = rest.get("/v1/quote?from=1&to=2" + NATIVE_AMOUNT).body();
    assertTrue(quote.contains("overdue after 47 minutes: it waits for chain 2"), quote);
  }

  @Test
  void aRepeatedQuoteWarnsAtOnceInTheOverdueDirectionAndOmitsTheDuration() throws Exception {
    recordALatencySample();
    String transfer = "/v1/quote?from=1&to=2" + NATIVE_AMOUNT;
    assertEquals(6, rest.json(transfer).getLong("seconds"));
    assertEquals(600, rest.json(transfer).getLong("limitSeconds"));

    rest.view().setOverdue(true);
    for (String target : List.of(transfer, "/v1/quote?from=1&to=2&gas=100000")) {
      JsonObject quote = rest.json(target);
      assertEquals(List.of("limit", "overdue"), codes(quote));
      assertFalse(quote.containsKey("seconds"));
      JsonObject warning = quote.getJsonArray("warnings").getJsonObject(1);
      assertEquals(
          "A message from chain 1 to chain 2 is overdue after 75 seconds: it waits for chain 2.",
          warning.getString("text"));
      assertFalse(warning.getBoolean("isFatal"));
      assertFalse(quote.encode().contains("secret") || quote.encode().contains("operators"));
    }
    assertEquals(List.of("limit"), codes(rest.json("/v1/quote?from=2&to=1" + NATIVE_AMOUNT)));

    rest.view().setOverdue(false);
    assertEquals(List.of("limit"), codes(rest.json(transfer)));
    assertEquals(6, rest.json(transfer).getLong("seconds"));
  }

  @Test
  void aQuoteNeedsACertificateAtItsSourceAndAQuackAtItsDestination() throws Exception {
    recordALatencySample();
    String outgoing = "/v1/quote?from=1&to=2" + NATIVE_AMOUNT;
    String incoming = "/v1/quote?from=2&to=1" + NATIVE_AMOUNT;
    assertEquals(6, rest.json(outgoing).getLong("seconds"));

    rest.view().weaken(FakeNodeView.LOCAL);
    assertNoQuorum(rest.json(outgoing), 1);
    assertEquals(List.of("limit"), codes(rest.json(incoming)), "40 % can acknowledge");

    rest.view().weaken(FakeNodeView.REMOTE);
    assertNoQuorum(rest.json(outgoing), 2);
    assertNoQuorum(rest.json(incoming), 2);
  }

  /**
   * Records an outgoing message as executed, so that quotes in that direction include an estimate
   * of the delivery time.
   */
  private void recordALatencySample() throws Exception {
    rest.view()
        .index()
        .add(FakeNodeView.OUT, 1, MessageStage.EXECUTED, Optional.of(Outcome.EXECUTED));
  }

  private static void assertNoQuorum(JsonObject quote, int chain) {
    assertEquals(List.of("limit", "no-quorum"), codes(quote));
    assertTrue(quote.encode().contains("too few validators of chain " + chain), quote::encode);
    assertFalse(quote.containsKey("seconds"));
  }

  @Test
  void aReorgHaltRefusesADepositInTheOtherDirectionToo() throws Exception {
    rest.view().haltForReorg("block 9 was replaced");
    guide.quoteDeposits();

    JsonObject quote = rest.json("/v1/quote?from=2&to=1" + NATIVE_AMOUNT);
    assertEquals(List.of("limit", "stream-halted"), codes(quote));
    JsonObject halt = quote.getJsonArray("warnings").getJsonObject(1);
    assertTrue(halt.getBoolean("isFatal") && halt.getBoolean("isAcceptable"));
  }

  @Test
  void aReorgHaltIsFatalInItsDirectionAlthoughNothingIsPending() throws Exception {
    recordALatencySample();
    String transfer = "/v1/quote?from=1&to=2" + NATIVE_AMOUNT;
    rest.view().haltForReorg("block 9 was replaced at http://secret.example");
    for (String target : List.of(transfer, "/v1/quote?from=1&to=2&gas=100000")) {
      JsonObject quote = rest.json(target);
      assertEquals(List.of("limit", "stream-halted"), codes(quote));
      assertTrue(quote.getJsonArray("warnings").getJsonObject(1).getBoolean("isFatal"));
      assertFalse(quote.containsKey("seconds"));
      assertFalse(quote.encode().contains("secret"));
    }
    assertEquals(
        List.of("limit", "node-unwell"), codes(rest.json("/v1/quote?from=2&to=1" + NATIVE_AMOUNT)));

    rest.view().halt("the disk is full", "");
    assertEquals(List.of("limit", "node-unwell"), codes(rest.json(transfer)));
    assertEquals(6, rest.json(transfer).getLong("seconds"));
  }

  @Test
  void eachEndpointHasItsStateBesideItsCounters() throws Exception {
    rest.view().addFaultyEndpoint();
    assertEquals(
        new JsonArray(
            """
            [{"url": "http://127.0.0.1:8545", "active": true, "failures": 2, "lastError": "",
              "state": "healthy"},
             {"url": "http://127.0.0.1:8545", "active": false, "failures": 7,
              "lastError": "another chain id", "state": "wrong_chain", "detail": "it serves chain 9"}]
            """),
        status().getJsonObject("chain").getJsonArray("endpoints"));
  }

  @Test
  void aConnectorWithoutStatesKeepsItsCounters() throws Exception {
    rest.view().clearEndpointStates();
    assertEquals(
        new JsonArray(
            """
            [{"url": "http://127.0.0.1:8545", "active": true, "failures": 2, "lastError": ""}]
            """),
        status().getJsonObject("chain").getJsonArray("endpoints"));
  }
}
