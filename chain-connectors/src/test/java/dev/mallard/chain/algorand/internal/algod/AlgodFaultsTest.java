package dev.mallard.chain.algorand.internal.algod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.AlgodException.Malformed;
import dev.mallard.chain.algorand.internal.algod.AlgodException.NotFound;
import dev.mallard.chain.algorand.internal.algod.AlgodException.Rejected;
import dev.mallard.chain.algorand.internal.algod.AlgodException.Unauthorized;
import dev.mallard.chain.algorand.internal.algod.AlgodException.Unreachable;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Gives the client responses that a healthy algod does not send. */
final class AlgodFaultsTest {
  private static final String TOKEN = "0123456789abcdef".repeat(4);
  private static final String STATUS = "/v2/status";
  private static final String SEND = "/v2/transactions";
  private static final Bytes NAME = Bytes.of(1);
  private static final Group GROUP =
      new Group(
          List.of(Transaction.pay(AlgodScenario.PAYER, Address.ZERO, 1)),
          new TransactionParams("test", Bytes32.ZERO.not(), 1_000, 0, 5, 7));
  private static final SignedGroup SIGNED = GROUP.sign();
  private static final String PENDING = "/v2/transactions/pending/" + SIGNED.ids().getFirst();

  private record Response(int status, Bytes body) {}

  /** The key is a path without its query, or is empty for all other paths. */
  private final Map<String, Response> responses = new ConcurrentHashMap<>();

  private volatile String receivedToken;
  private StubHttpServer server;
  private Algod algod;

  @BeforeEach
  void start() throws IOException {
    respond("", 404, "no such page");
    server =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                receivedToken = exchange.getRequestHeaders().getFirst("X-Algo-API-Token");
                var _ = exchange.getRequestBody().readAllBytes();
                Response response =
                    responses.getOrDefault(exchange.getRequestURI().getPath(), responses.get(""));
                exchange.sendResponseHeaders(response.status(), 0);
                exchange.getResponseBody().write(response.body().toArrayUnsafe());
              }
            });
    algod = new Algod(URI.create(server.url()), TOKEN, Duration.ofMinutes(2));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void eachStatusHasItsException() {
    Map.of(
            400,
            Rejected.class,
            401,
            Unauthorized.class,
            403,
            Unreachable.class,
            404,
            NotFound.class,
            408,
            Unreachable.class,
            500,
            Unreachable.class,
            503,
            Unreachable.class)
        .forEach((status, type) -> {
          respond("", status, error("no"));
          assertThrows(type, () -> algod.send(SIGNED));
        });
  }

  @Test
  void aGatewaysReasonForARefusalIsShown() {
    respond("", 403, "daily quota exceeded");
    String message = assertThrows(Unreachable.class, algod::status).getMessage();
    assertTrue(message.endsWith("HTTP status 403: daily quota exceeded"), message);
  }

  @Test
  void theTokenIsSentButNeverShown() {
    respond("", 500, "bad token " + TOKEN + "\n\u001b[2J" + "x".repeat(5_000) + " the reason");
    String message = assertThrows(Unreachable.class, algod::status).getMessage();
    assertEquals(TOKEN, receivedToken);
    assertFalse(message.contains(TOKEN), message);
    assertTrue(message.chars().noneMatch(Character::isISOControl), message);
    assertTrue(message.length() < 1_100 && message.endsWith("the reason"), message);
    String refusal =
        assertThrows(
                IllegalArgumentException.class,
                () -> new Algod(URI.create(server.url()), TOKEN + "\n"))
            .getMessage();
    assertFalse(refusal.contains(TOKEN), refusal);
  }

  @Test
  void aProxysNotFoundIsNoMissingBox() {
    assertThrows(NotFound.class, () -> algod.box(1, NAME));
  }

  @Test
  void anExcessiveMinimumFeeIsRefused() throws AlgodException {
    String params =
        "{\"genesis-id\": \"test\", \"genesis-hash\": \""
            + Bytes32.ZERO.not().toBase64String()
            + "\", \"fee\": 0, \"last-round\": 1, \"min-fee\": ";
    respond("", 200, params + "10000}");
    assertEquals(10_000, algod.transactionParams().minFee());
    respond("", 200, params + "10001}");
    assertMalformed("min-fee", algod::transactionParams);
  }

  @Test
  void anOversizedResponseIsRefused() {
    respond("", 200, status("1") + " ".repeat(8 << 20));
    assertMalformed("longer than", algod::status);
  }

  @Test
  void everyRequestRefusesBodiesOfTheWrongForm() {
    List<Executable> requests =
        List.of(
            algod::status,
            algod::transactionParams,
            () -> algod.account(Address.ZERO),
            () -> algod.application(1),
            () -> algod.box(1, NAME),
            () -> algod.boxNames(1, NAME, 1),
            () -> algod.block(0),
            () -> algod.pendingTransaction(SIGNED.ids().getFirst()),
            () -> algod.simulate(GROUP, Simulation.Mode.STRICT));
    List<Bytes> bodies =
        List.of(
            Bytes.EMPTY,
            utf8("{}"),
            utf8("null"),
            utf8("<html>"),
            utf8("[".repeat(10_000)),
            Bytes.of(0x80),
            Bytes.of(0xc0),
            Bytes.of(0xc1),
            Bytes.fromHexString("91".repeat(10_000)),
            Bytes.fromHexString("dfffffffff"));
    for (Bytes body : bodies) {
      responses.put("", new Response(200, body));
      requests.forEach(request -> assertThrows(Malformed.class, request, body::toShortHexString));
    }
  }

  @Test
  void aRoundMustFitALong() throws IOException {
    respond("", 200, status("7"));
    assertEquals(7, algod.status().lastRound());
    for (String round :
        List.of("-1", "1.5", "\"7\"", "9223372036854775808", "18446744073709551616")) {
      respond("", 200, status(round));
      assertMalformed("last-round", algod::status);
    }
  }

  @Test
  void anotherObjectThanTheRequestedOneIsRefused() throws IOException {
    respond("", 200, "{\"round\": 1, \"name\": \"Ag==\", \"value\": \"\"}");
    assertMalformed("another box", () -> algod.box(1, NAME));
    Recording recording = Recording.load(AlgodScenario.RECORDING);
    responses.put("", new Response(200, recording.bodies("/v2/transactions/pending/").getFirst()));
    assertMalformed("another transaction", () -> algod.pendingTransaction(SIGNED.ids().getFirst()));
    responses.put("", new Response(200, recording.bodies("/v2/blocks/0?").getFirst()));
    assertMalformed("requested block 1", () -> algod.block(1));
  }

  @Test
  void aPageOfBoxesMustMatchItsRequest() throws IOException {
    Executable page = () -> algod.boxNames(1, NAME, Bytes.of(1, 5), 2, OptionalLong.of(9));
    for (String names : List.of("0105", "0107 0106", "0106 0106", "0206", "0106 0107 0108", "")) {
      respond("", 200, boxes(9, names));
      assertThrows(Malformed.class, page, names);
    }
    respond("", 200, boxes(8, "0106"));
    assertMalformed("round 8", page);
    respond("", 200, boxes(9, "0106 01ff"));
    assertEquals(List.of(Bytes.of(1, 6), Bytes.of(1, 255)), algod.boxNames(1, NAME, 2).names());
  }

  @Test
  void aBusyPoolDoesNotRejectTheGroup() {
    for (String reason :
        List.of(
            "TransactionPool.checkPendingQueueSize: transaction pool has reached capacity",
            "TransactionPool.Remember: TransactionPool.ingest: no pending block evaluator",
            "TransactionPool.Remember: transaction pool is shutting down",
            "TransactionPool.Remember: fee {0} below threshold 250 (1 per byte * 250 bytes)",
            "TransactionPool.Remember: fee 0 below threshold 250 (1 per byte * 250 bytes)")) {
      respond(SEND, 400, error(reason));
      assertThrows(Unreachable.class, () -> algod.send(SIGNED), reason);
    }
  }

  @Test
  void aFailingApplicationCannotImitateThePool() {
    for (String text :
        List.of(
            "transaction already in ledger: " + SIGNED.ids().getFirst(),
            "TransactionPool.Remember: transaction pool is shutting down")) {
      respond(
          SEND,
          400,
          error(
              "TransactionPool.Remember: transaction A: logic eval error: "
                  + text
                  + " is not a valid Type"));
      assertThrows(Rejected.class, () -> algod.send(SIGNED), text);
    }
  }

  @Test
  void waitingEndsWhenTheGroupIsDroppedLostOrExpired() {
    respond(SEND, 200, "{}");
    respond(STATUS, 200, status("6"));
    assertThrows(NotFound.class, () -> algod.sendAndWait(SIGNED));
    respondPending("overspend");
    assertEquals(
        "overspend", assertThrows(Rejected.class, () -> algod.sendAndWait(SIGNED)).getMessage());
    respondPending("");
    respond(STATUS + "/wait-for-block-after/6", 200, status("7"));
    assertEquals(
        "the group expired after round 7",
        assertThrows(Rejected.class, () -> algod.sendAndWait(SIGNED)).getMessage());
  }

  @Test
  void aStalledAlgodDoesNotRejectTheGroup() {
    respond(SEND, 200, "{}");
    respond(STATUS, 200, status("6"));
    respondPending("");
    respond(STATUS + "/wait-for-block-after/6", 200, status("6"));
    assertThrows(Unreachable.class, () -> algod.sendAndWait(SIGNED));
    respond(STATUS + "/wait-for-block-after/6", 400, error("the next protocol is not supported"));
    assertThrows(Unreachable.class, () -> algod.sendAndWait(SIGNED));
  }

  @Test
  void aSmallResponseCannotExpandToMillionsOfTransactions() {
    MsgpackMap many =
        MsgpackMap.EMPTY.withList(
            "inner-txns", Collections.nCopies(1_000, MsgpackMap.EMPTY), MsgpackMap::toValue);
    MsgpackMap result =
        pending("").withList("inner-txns", Collections.nCopies(300, many), MsgpackMap::toValue);
    responses.put(PENDING, new Response(200, result.encoded()));
    assertMalformed(
        "too many transactions", () -> algod.pendingTransaction(SIGNED.ids().getFirst()));
  }

  private void respondPending(String poolError) {
    responses.put(PENDING, new Response(200, pending(poolError).encoded()));
  }

  private void respond(String path, int status, String body) {
    responses.put(path, new Response(status, utf8(body)));
  }

  private static MsgpackMap pending(String poolError) {
    return MsgpackMap.EMPTY.with("txn", GROUP.unsigned().getFirst()).with("pool-error", poolError);
  }

  private static void assertMalformed(String reason, Executable request) {
    String message = assertThrows(Malformed.class, request).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private static String status(String round) {
    return "{\"last-round\": "
        + round
        + ", \"last-version\": \"v\", \"time-since-last-round\": 0, \"catchup-time\": 0}";
  }

  /** Returns a page that announces another one. */
  private static String boxes(long round, String hexNames) {
    List<String> boxes =
        Arrays.stream(hexNames.split(" ", -1))
            .filter(name -> !name.isEmpty())
            .map(name -> "{\"name\": \"" + Bytes.fromHexString(name).toBase64String() + "\"}")
            .toList();
    return "{\"round\": " + round + ", \"next-token\": \"b64:\", \"boxes\": " + boxes + "}";
  }

  private static String error(String message) {
    return "{\"message\": \"" + message + "\"}";
  }

  private static Bytes utf8(String text) {
    return Bytes.wrap(text.getBytes(UTF_8));
  }

  @Test
  void aRefusalIsClassifiedBeforeTheTokenIsMasked() throws AlgodException {
    respond(SEND, 400, error("fee 1000 below threshold 2000"));
    Algod numeric = new Algod(URI.create(server.url()), "1000");
    String message = assertThrows(Unreachable.class, () -> numeric.send(SIGNED)).getMessage();
    assertTrue(message.contains("fee … below"), message);
    respond("", 404, error("box not found"));
    assertTrue(new Algod(URI.create(server.url()), "box").box(1, NAME).isEmpty());
  }
}
