package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.node.store.index.MessageStage;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the routes that the web UI's message explorer uses: message details and the search by
 * account.
 */
final class MessageDetailsRoutesTest {
  private static RestFixture withMessages() throws Exception {
    RestFixture rest = new RestFixture();
    for (long index = 1; index <= FakeDetails.CHAIN_UNREACHABLE; index++) {
      rest.view()
          .index()
          .add(FakeNodeView.OUT, index, MessageStage.EXECUTED, Optional.of(Outcome.FAILED));
    }
    return rest;
  }

  private static void assertProblem(RestFixture rest, String path, int status, String kind)
      throws Exception {
    HttpResponse<String> response = rest.get(path);
    assertEquals(status, response.statusCode(), path);
    assertEquals("urn:mallard:problem:" + kind, new JsonObject(response.body()).getString("type"));
    assertFalse(response.body().contains("secret"), response.body());
  }

  @Test
  void detailsIncludePayloadGasFeeAndRetryDeadline() throws Exception {
    try (RestFixture rest = withMessages()) {
      JsonObject details = rest.json("/v1/messages/1-2-1/details");
      assertEquals(FakeMessageIndex.TRANSFER.head().toHexString(), details.getString("payload"));
      assertEquals(150_000, details.getLong("gasLimit"));
      assertEquals("7", details.getString("fee"));
      assertEquals("63000", details.getJsonObject("source").getString("gasFee"));
      assertEquals(4, details.getJsonObject("delivery").getInteger("messages"));
      assertEquals("2033-05-18T03:33:20Z", details.getJsonObject("retry").getString("untilAt"));
    }
  }

  @Test
  void detailsOfAnotherMessageAreNeverServed() throws Exception {
    try (RestFixture rest = withMessages()) {
      String path = "/v1/messages/1-2-";
      assertProblem(rest, path + FakeDetails.REORGED + "/details", 404, "no-details-yet");
      assertProblem(rest, path + FakeDetails.UNKNOWN + "/details", 404, "no-details-yet");
      assertProblem(rest, path + FakeDetails.CHAIN_UNREACHABLE + "/details", 503, "chain-away");
      assertProblem(rest, path + "99/details", 404, "no-such-message");
      assertProblem(rest, path + "x/details", 400, "bad-parameter");
    }
  }

  @Test
  void aSearchDistinguishesSenderFromRecipient() throws Exception {
    try (RestFixture rest = withMessages()) {
      String path = "/v1/messages/search?account=" + FakeMessageIndex.ACCOUNT;
      assertEquals(4, rest.json(path).getJsonArray("messages").size());
      assertEquals(4, rest.json(path + "&role=sender").getJsonArray("messages").size());
      assertTrue(rest.json(path + "&role=recipient").getJsonArray("messages").isEmpty());
      assertProblem(rest, path + "&role=payer", 400, "bad-parameter");
      assertProblem(rest, "/v1/messages/search", 400, "bad-parameter");
      String mistyped = "0xf39fd6e51aad88F6F4ce6aB8827279cffFb92266";
      assertProblem(rest, "/v1/messages/search?account=" + mistyped, 400, "bad-parameter");
    }
  }
}
