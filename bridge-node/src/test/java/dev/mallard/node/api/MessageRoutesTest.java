package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.StreamId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MessageRoutesTest {
  @SuppressWarnings("NullAway.Init")
  private RestFixture rest;

  @BeforeEach
  void start() throws IOException {
    rest = new RestFixture();
  }

  @AfterEach
  void stop() throws IOException {
    rest.close();
  }

  private void add(long index, MessageStage last) {
    rest.view().index().add(FakeNodeView.OUT, index, last, Optional.empty());
  }

  private void addExecuted(long index, Outcome outcome) {
    rest.view().index().add(FakeNodeView.OUT, index, MessageStage.EXECUTED, Optional.of(outcome));
  }

  private String state(long index) throws IOException, InterruptedException {
    return rest.json("/v1/messages/1-2-" + index).getString("state");
  }

  @Test
  @Tag("G-7")
  void heldQuackedAndExecutedAreDifferentStates() throws Exception {
    add(1, MessageStage.HELD);
    add(2, MessageStage.QUACKED);
    addExecuted(3, Outcome.EXECUTED);
    assertEquals(List.of("held", "quacked", "executed"), List.of(state(1), state(2), state(3)));
    assertEquals(List.of("1-2-1"), ids(rest.json("/v1/messages?state=held")));
    assertEquals(List.of("1-2-2"), ids(rest.json("/v1/messages?state=quacked")));
    assertEquals(List.of("1-2-3"), ids(rest.json("/v1/messages?state=executed")));
  }

  @Test
  @Tag("G-7")
  void aStreamDistinguishesHeldAndQuackedFromExecuted() throws Exception {
    JsonObject out = rest.json("/v1/streams/1-2").getJsonObject("sourceSide");
    assertEquals(9, out.getLong("quacked"));
    assertFalse(out.containsKey("executed"));
    JsonObject in = rest.json("/v1/streams/2-1").getJsonObject("destinationSide");
    assertEquals(7, in.getLong("held"));
    assertEquals(6, in.getLong("executed"));
    assertEquals(5, in.getLong("executedFinal"));
  }

  @Test
  void eachOutcomeIsADistinctState() throws Exception {
    addExecuted(1, Outcome.EXECUTED);
    addExecuted(2, Outcome.FAILED);
    addExecuted(3, Outcome.EXPIRED);
    assertEquals(List.of("executed", "failed", "expired"), List.of(state(1), state(2), state(3)));
    assertEquals(List.of("1-2-2"), ids(rest.json("/v1/messages?state=failed")));
    rest.view().index().add(FakeNodeView.OUT, 4, MessageStage.RECEIPT, Optional.of(Outcome.FAILED));
    assertEquals("receipt", state(4));
    assertEquals(List.of("1-2-4", "1-2-2"), ids(rest.json("/v1/messages?state=failed")));
    assertEquals(List.of("1-2-4"), ids(rest.json("/v1/messages?state=receipt")));
  }

  private JsonObject addDelayedAndGet(
      StreamId stream, long index, MessageStage last, Outcome outcome, TransferDelay.State state)
      throws Exception {
    rest.view()
        .index()
        .add(
            stream,
            index,
            last,
            Optional.of(outcome),
            Optional.of(new TransferDelay(5, state, 1_700_000_000_000L)),
            Optional.empty());
    return rest.json("/v1/messages/" + stream + "-" + index);
  }

  /**
   * Source nodes and destination nodes both report a delayed payout, before and after the message's
   * receipt has reached the source chain.
   */
  @ParameterizedTest
  @EnumSource(names = {"EXECUTED", "RECEIPT"})
  void aDelayedPayoutIsReportedAsDelayed(MessageStage last) throws Exception {
    for (StreamId stream : List.of(FakeNodeView.IN, FakeNodeView.OUT)) {
      JsonObject waits =
          addDelayedAndGet(stream, 1, last, Outcome.EXECUTED, TransferDelay.State.LIMIT);
      assertEquals("delayed", waits.getString("state"));
      assertFalse(waits.getBoolean("isFinal"));
      JsonObject until = waits.getJsonObject("transfer").getJsonObject("waits");
      assertEquals("limit", until.getString("why"));
      assertEquals("5", until.getString("id"));
      assertEquals("2023-11-14T22:13:20Z", until.getString("until"));
      assertEquals(stream.destination().value(), until.getLong("chain"));
      assertEquals(
          List.of(stream + "-1"), ids(rest.json("/v1/messages?state=delayed&stream=" + stream)));
      JsonObject paid =
          addDelayedAndGet(stream, 2, last, Outcome.EXECUTED, TransferDelay.State.RELEASED);
      assertEquals(last.name().toLowerCase(Locale.ROOT), paid.getString("state"));
      assertFalse(paid.getJsonObject("transfer").containsKey("waits"));
      assertEquals(true, paid.getJsonObject("transfer").getBoolean("wasDelayed"));
      assertFalse(waits.getJsonObject("transfer").containsKey("wasDelayed"));
      JsonObject forged =
          addDelayedAndGet(stream, 3, last, Outcome.EXECUTED, TransferDelay.State.CANCELLED);
      assertEquals("failed", forged.getString("state"));
      assertEquals("Cancelled", forged.getJsonObject("error").getString("name"));
    }
  }

  @Test
  void aDelayedRefundWaitsOnTheSourceChain() throws Exception {
    JsonObject refund =
        addDelayedAndGet(
            FakeNodeView.OUT, 1, MessageStage.RECEIPT, Outcome.FAILED, TransferDelay.State.PAUSE);
    assertEquals("receipt", refund.getString("state"));
    assertEquals("failed", refund.getString("outcome"));
    assertFalse(refund.getBoolean("isFinal"));
    assertEquals(1, refund.getJsonObject("transfer").getJsonObject("waits").getLong("chain"));
  }

  @Test
  void aResponseThatTheSenderDidNotAcceptIsReported() throws Exception {
    rest.view()
        .index()
        .add(
            FakeNodeView.OUT,
            1,
            MessageStage.RECEIPT,
            Optional.of(Outcome.FAILED),
            Optional.empty(),
            MessageId.parse("2-1-12"));
    assertEquals("2-1-12", rest.json("/v1/messages/1-2-1").getString("untakenAnswer"));
    add(2, MessageStage.RECEIPT);
    assertFalse(rest.json("/v1/messages/1-2-2").containsKey("untakenAnswer"));
  }

  @Test
  void aFailureHasAnErrorNameAndAReadableText() throws Exception {
    addExecuted(1, Outcome.FAILED);
    JsonObject message = rest.json("/v1/messages/1-2-1");
    assertEquals("Error", message.getJsonObject("error").getString("name"));
    assertEquals(
        "the contract reverted with: full", message.getJsonObject("error").getString("text"));
    assertEquals("the contract reverted with: full", message.getString("reason"));
  }

  /**
   * The test's messages request a receipt, so the API marks them {@code isFinal} (no further update
   * expected) only once the receipt has arrived.
   */
  @Test
  void aMessageIsFinalOnceNothingMoreIsExpected() throws Exception {
    addExecuted(1, Outcome.EXECUTED);
    assertFalse(rest.json("/v1/messages/1-2-1").getBoolean("isFinal"), "the receipt is pending");
    add(2, MessageStage.RECEIPT);
    assertTrue(rest.json("/v1/messages/1-2-2").getBoolean("isFinal"));
  }

  @Test
  void anAccountsTransfersHaveAmountAndParties() throws Exception {
    add(1, MessageStage.SENT);
    JsonObject page = rest.json("/v1/transfers?account=" + FakeMessageIndex.ACCOUNT);
    JsonObject transfer = page.getJsonArray("transfers").getJsonObject(0).getJsonObject("transfer");
    assertEquals("42", transfer.getString("amount"));
    assertEquals(FakeMessageIndex.ACCOUNT.toHex(), transfer.getString("sender"));
    assertEquals(1, transfer.getJsonObject("token").getLong("homeChain"));
    JsonObject emptyPage = rest.json("/v1/transfers?account=0x" + "77".repeat(20));
    assertEquals(0, emptyPage.getJsonArray("transfers").size());
  }

  @Test
  void aMessageReportsStageTimesAndWhatItWaitsOn() throws Exception {
    add(7, MessageStage.CROSSED);
    JsonObject message = rest.json("/v1/messages/1-2-7");
    JsonArray stages = message.getJsonArray("stages");
    assertEquals(4, stages.size());
    assertEquals("sent", stages.getJsonObject(0).getString("stage"));
    assertEquals("2023-11-14T22:13:20Z", stages.getJsonObject(0).getString("at"));
    assertEquals(1_700_000_000_000L, stages.getJsonObject(0).getLong("millis"));
    assertEquals("block", stages.getJsonObject(0).getString("clock"));
    assertEquals("node", stages.getJsonObject(1).getString("clock"));
    assertEquals(
        "bundle 10 is waiting for acks from 2/0 (127.0.0.1:7000); here: 0x12 has 5 wei",
        message.getString("waitsOn"));
    add(8, MessageStage.RECEIPT);
    assertFalse(rest.json("/v1/messages/1-2-8").containsKey("waitsOn"));
  }

  @Test
  void aHandledResponseProvesTheRefundDespiteAGap() throws Exception {
    Map<MessageStage, Long> times = Map.of(MessageStage.RECEIPT, 2_000L);
    MessageOutcome handled =
        new MessageOutcome(
            Optional.empty(),
            Optional.empty(),
            Optional.of(Outcome.FAILED),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            times,
            times.keySet(),
            Map.of(MessageStage.RECEIPT, 2_700L),
            /* isResponseHandled= */ true,
            MessageOutcome.Finality.FINALIZED,
            Refund.NONE);
    rest.view()
        .index()
        .insert(
            new MessageRecord(
                FakeNodeView.OUT,
                1,
                1,
                1,
                FakeMessageIndex.SENDER,
                FakeMessageIndex.SENDER,
                OutboxEntry.RECEIPT,
                0,
                100,
                Optional.of(FakeMessageIndex.TRANSFER),
                Optional.empty(),
                handled,
                TransferAccounts.NONE));
    rest.view().setGaps(IndexStatus.StreamIndex.unread(FakeNodeView.OUT));
    JsonObject message = rest.json("/v1/messages/1-2-1");
    assertEquals("refunded", message.getString("status"));
    assertEquals(2_700, message.getJsonArray("stages").getJsonObject(0).getLong("observedMillis"));
  }

  @Test
  void aClaimShowsBesideTheReleasedFieldsOfACancelledPayout() throws Exception {
    Map<MessageStage, Long> times = Map.of(MessageStage.EXECUTED, 2_000L);
    MessageOutcome claimed =
        new MessageOutcome(
            Optional.empty(),
            Optional.empty(),
            Optional.of(Outcome.EXECUTED),
            Optional.empty(),
            Optional.of(new TransferDelay(1, TransferDelay.State.CANCELLED, 0)),
            Optional.empty(),
            times,
            times.keySet(),
            times,
            /* isResponseHandled= */ false,
            MessageOutcome.Finality.FINALIZED,
            Refund.PAID);
    rest.view()
        .index()
        .insert(
            new MessageRecord(
                FakeNodeView.OUT,
                1,
                1,
                1,
                FakeMessageIndex.SENDER,
                FakeMessageIndex.SENDER,
                OutboxEntry.REFUND,
                0,
                100,
                Optional.of(FakeMessageIndex.TRANSFER),
                Optional.empty(),
                claimed,
                TransferAccounts.NONE));
    JsonObject message = rest.json("/v1/messages/1-2-1");
    assertEquals("refunded", message.getJsonObject("transfer").getString("claim"));
    assertEquals("cancelled", message.getString("status"));
    assertEquals("failed", message.getString("state"));
    assertEquals("Cancelled", message.getJsonObject("error").getString("name"));
    assertEquals(true, message.getBoolean("isFinal"));
  }

  @Test
  void paginationReturnsAllMessagesNewestFirst() throws Exception {
    for (int index = 1; index <= 5; index++) {
      add(index, MessageStage.SENT);
    }
    List<String> seen = new ArrayList<>();
    String target = "/v1/messages?stream=1-2&limit=2";
    Optional<String> next = Optional.of("");
    while (next.isPresent()) {
      JsonObject page = rest.json(target + (next.get().isEmpty() ? "" : "&before=" + next.get()));
      assertTrue(page.getJsonArray("messages").size() <= 2);
      seen.addAll(ids(page));
      next = Optional.ofNullable(page.getString("next"));
    }
    assertEquals(List.of("1-2-5", "1-2-4", "1-2-3", "1-2-2", "1-2-1"), seen);
  }

  @Test
  void aMessageMustMatchAllFilters() throws Exception {
    add(1, MessageStage.SENT);
    String sender = FakeMessageIndex.SENDER.toHexString();
    String tx = FakeMessageIndex.TRANSACTION.toHex();
    assertEquals(1, ids(rest.json("/v1/messages?tx=" + tx + "&sender=" + sender)).size());
    assertEquals(0, ids(rest.json("/v1/messages?tx=" + tx + "&stream=2-1")).size());
    assertEquals(0, ids(rest.json("/v1/messages?sender=0xbb")).size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/messages/1-2",
        "/v1/messages/1-2-0",
        "/v1/messages/1-1-1",
        "/v1/messages/1-2-9999999999999999999",
        "/v1/messages/01-2-3",
        "/v1/messages/x",
        "/v1/messages/-1--2--3",
        "/v1/messages/%00",
        "/v1/streams/1",
        "/v1/streams/1-1",
        "/v1/streams/a-b",
        "/v1/messages?limit=0",
        "/v1/messages?limit=201",
        "/v1/messages?limit=1e9",
        "/v1/messages?limit=",
        "/v1/messages?state=SENT",
        "/v1/messages?state=quack",
        "/v1/messages?tx=0x12",
        "/v1/messages?sender=12",
        "/v1/messages?sender=0x123",
        "/v1/messages?before=%2e%2e%2f",
        "/v1/messages?before=nonsense",
        "/v1/messages?nonsense=1",
        "/v1/messages?limit=1&limit=2",
        "/v1/status?x=1",
        "/v1/messages?stream=1",
        "/v1/transfers",
        "/v1/transfers?account=0x12",
        "/v1/transfers?sender=0x2222222222222222222222222222222222222222"
      })
  void aMalformedParameterReturnsBadRequestWithARemedy(String target) throws Exception {
    HttpResponse<String> response = rest.get(target);
    assertEquals(400, response.statusCode(), response.body());
    assertEquals(
        "application/problem+json", response.headers().firstValue("Content-Type").orElseThrow());
    JsonObject problem = new JsonObject(response.body());
    assertEquals("urn:mallard:problem:bad-parameter", problem.getString("type"));
    assertFalse(problem.getString("remedy").isBlank());
  }

  @Test
  void allBadParametersAreReportedAtOnce() throws Exception {
    HttpResponse<String> response = rest.get("/v1/messages?limit=0&state=x&tx=1&nonsense=2");
    JsonArray errors = new JsonObject(response.body()).getJsonArray("errors");
    assertEquals(4, errors.size(), response.body());
  }

  @Test
  void anUnknownMessageOrStreamReturnsNotFoundWithARemedy() throws Exception {
    assertEquals(404, rest.get("/v1/messages/1-2-5").statusCode());
    HttpResponse<String> stream = rest.get("/v1/streams/5-6");
    assertEquals(404, stream.statusCode());
    assertTrue(stream.body().contains("1-2, 2-1"), stream.body());
  }

  @Test
  void anUnreadableIndexReturnsAServerErrorWithoutInternalDetails() throws Exception {
    rest.view().index().failReads();
    HttpResponse<String> response = rest.get("/v1/messages");
    assertEquals(500, response.statusCode());
    assertFalse(response.body().contains("secret"), response.body());
  }

  private static List<String> ids(JsonObject page) {
    return page.getJsonArray("messages").stream()
        .map(row -> ((JsonObject) row).getString("id"))
        .toList();
  }
}
