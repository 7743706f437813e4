package dev.mallard.operations.algorand.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * Tests reading an Algorand chain's state as of a single round (block), against a scripted algod.
 */
final class AlgorandChainTest {
  private static final RsmId CHAIN = new RsmId(9);
  private static final String TOO_OLD = "{'message': 'the round is too old'}";
  private static final String FIRST_PAGE =
      "{'round': 7, 'boxes': [{'name': 'awE=', 'value': 'Ag=='}], 'next-token': 'b64:awE='}";
  private static final String LAST_PAGE = "{'round': 7, 'boxes': [{'name': 'awM='}]}";

  private final List<String> queries = new CopyOnWriteArrayList<>();

  @Test
  void aScanBeginsAgainIfItsRoundIsDropped() throws IOException {
    assertEquals(
        List.of("0x01=0x02", "0x03=0x"), read(FIRST_PAGE, TOO_OLD, TOO_OLD, FIRST_PAGE, LAST_PAGE));
    assertTrue(
        queries.getLast().endsWith("&round=7&prefix=b64:aw==&next=b64:awE="), queries::toString);
  }

  @Test
  void aPageThatFailsHalfwayIsRequestedAgainAndCountsOnce() throws IOException {
    String both = "{'round': 7, 'boxes': [{'name': 'awE='}, {'name': 'awM=', 'value': 'Ag=='}]}";
    assertEquals(List.of("0x01=0x", "0x03=0x02"), read(both.replace("Ag==", "!"), both));
  }

  @Test
  void attemptsAreBounded() {
    IOException failure = assertThrows(IOException.class, () -> read(TOO_OLD));

    assertTrue(failure.toString().contains("raise its MaxAcctLookback"), failure::toString);
    assertTrue(failure.toString().contains("algod at http://127.0.0.1:"), failure::toString);
    assertEquals(5 * 2, queries.size(), "each attempt confirms its refusal");
  }

  @Test
  void aPageOfAnotherRoundIsRefused() {
    assertThrows(
        AlgodException.Malformed.class, () -> read(FIRST_PAGE, LAST_PAGE.replace('7', '8')));
  }

  private List<String> read(String... responses) throws IOException {
    try (StubHttpServer server =
        StubHttpServer.start(
            "/",
            exchange -> {
              String response = responses[queries.size() % responses.length];
              queries.add(exchange.getRequestURI().getQuery());
              try (exchange) {
                exchange.sendResponseHeaders(
                    response.equals(TOO_OLD) ? 400 : 200, response.length());
                exchange
                    .getResponseBody()
                    .write(response.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
              }
            })) {
      URI url = URI.create(server.url());
      var file =
          new AlgorandChainFile(
              CHAIN, url, Bytes32.ZERO, BridgeApps.of(1001, 1002, 1003), 1, ChainListing.NONE);
      AlgorandChain chain = new AlgorandChain(file, new Algod(url, ""));
      return chain.inOneRound(
          () -> chain.at(7).scan().read(1001, Bytes.of('k'), 7, (key, value) -> key + "=" + value));
    }
  }
}
