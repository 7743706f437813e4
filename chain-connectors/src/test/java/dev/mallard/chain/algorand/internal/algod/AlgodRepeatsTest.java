package dev.mallard.chain.algorand.internal.algod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks which requests a command's client repeats after one wrong response. */
final class AlgodRepeatsTest {
  private static final Bytes NAME = Bytes.of(1);
  private static final Response NO_BOX = new Response(404, "{\"message\": \"box not found\"}");
  private static final Response FAILURE = new Response(500, "{\"message\": \"no ledger\"}");

  private record Response(int status, String body) {}

  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
  private StubHttpServer server;
  private Algod command;

  @BeforeEach
  void start() throws IOException {
    server =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                var _ = exchange.getRequestBody().readAllBytes();
                Response response = responses.remove();
                exchange.sendResponseHeaders(response.status(), 0);
                exchange.getResponseBody().write(response.body().getBytes(UTF_8));
              }
            });
    command = new Algod(URI.create(server.url()), "");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void oneWrongResponseDoesNotChangeABox() throws AlgodException {
    for (Response wrong : List.of(NO_BOX, FAILURE, new Response(200, "{\"round\": 7, \"na"))) {
      responses.addAll(List.of(wrong, box(7, 2)));
      assertEquals(Optional.of(Bytes.of(2)), command.box(1, NAME).map(Box::value), wrong.body());
    }
  }

  @Test
  void aResponseFromAnEarlierRoundIsRequestedOnceMore() throws AlgodException {
    responses.addAll(List.of(box(7, 2), box(6, 1), box(7, 2), box(6, 1), box(6, 1)));
    assertEquals(Optional.of(Bytes.of(2)), command.box(1, NAME).map(Box::value));
    assertEquals(Optional.of(Bytes.of(2)), command.box(1, NAME).map(Box::value));
    assertEquals(Optional.of(Bytes.of(1)), command.box(1, NAME).map(Box::value));
    assertEquals(0, responses.size());
  }

  @Test
  void theSecondResponseIsFinal() throws AlgodException {
    responses.addAll(List.of(NO_BOX, NO_BOX, FAILURE, FAILURE, box(7, 2)));
    assertEquals(Optional.empty(), command.box(1, NAME));
    assertThrows(AlgodException.Unreachable.class, () -> command.box(1, NAME));
    assertEquals(1, responses.size());
  }

  @Test
  void aStaleResponseOrAnErrorDoesNotBringBackADeletedBox() throws AlgodException {
    responses.addAll(List.of(box(7, 2), NO_BOX, box(6, 1), NO_BOX, FAILURE));
    assertEquals(Optional.of(Bytes.of(2)), command.box(1, NAME).map(Box::value));
    assertEquals(Optional.empty(), command.box(1, NAME));
    assertEquals(Optional.empty(), command.box(1, NAME));
  }

  @Test
  void aFalseRoundIsForgotten() throws AlgodException {
    responses.addAll(List.of(box(1_000_000, 1), box(7, 2), box(7, 2), box(8, 3)));
    for (int value = 1; value <= 3; value++) {
      assertEquals(Optional.of(Bytes.of(value)), command.box(1, NAME).map(Box::value));
    }
  }

  @Test
  void aSpentQuotaIsNotAskedAgain() {
    responses.addAll(List.of(new Response(403, "daily quota exceeded"), box(7, 2)));
    assertThrows(AlgodException.Unreachable.class, () -> command.box(1, NAME));
  }

  @Test
  void aGroupIsSentOnce() {
    responses.addAll(List.of(FAILURE, new Response(200, "{}")));
    Group group =
        new Group(
            List.of(Transaction.pay(AlgodScenario.PAYER, Address.ZERO, 1)),
            new TransactionParams("test", Bytes32.ZERO.not(), 1_000, 0, 5, 7));
    assertThrows(AlgodException.Unreachable.class, () -> command.send(group.sign()));
    assertEquals(1, responses.size());
  }

  @Test
  void aNodesClientLeavesRepeatsToItsPool() throws AlgodException {
    responses.addAll(List.of(NO_BOX, box(7, 2)));
    Algod node = new Algod(URI.create(server.url()), "", Duration.ofMinutes(2));
    assertEquals(Optional.empty(), node.box(1, NAME));
    assertEquals(1, responses.size());
  }

  private static Response box(long round, int value) {
    return new Response(
        200,
        "{\"round\": "
            + round
            + ", \"name\": \"AQ==\", \"value\": \""
            + Bytes.of(value).toBase64String()
            + "\"}");
  }
}
