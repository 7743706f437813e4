package dev.mallard.node.api;

import static dev.mallard.node.api.FakeNodeView.IN;
import static dev.mallard.node.api.FakeNodeView.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.node.status.IndexStatus.Gap;
import dev.mallard.node.status.IndexStatus.Reason;
import dev.mallard.node.status.IndexStatus.StreamIndex;
import dev.mallard.node.status.NodeView.PeerReports;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.stake.StreamId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests what the REST API reports about messages while the node's message index lacks some entries
 * or blocks.
 */
final class UnknownAnswersTest {
  private static final List<Gap> PRUNED = List.of(new Gap(1, 3, Reason.PRUNED));

  private final RestFixture rest;

  UnknownAnswersTest() throws IOException {
    rest = new RestFixture();
  }

  @AfterEach
  void stop() throws IOException {
    rest.close();
  }

  /**
   * Sets the ranges of entries and blocks that the message index lacks, for a stream of which the
   * local chain has five entries.
   */
  private void setGaps(StreamId stream, List<Gap> entries, List<Gap> blocks) {
    rest.view()
        .setGaps(
            new StreamIndex(
                stream, OptionalLong.of(5), stream.equals(IN) ? 5 : 0, entries, blocks));
  }

  /**
   * Requests a path, and returns the response's fields {@code status} and {@code unknown.reason},
   * separated by a space. An absent field is left out.
   */
  private String answer(String path) throws Exception {
    JsonObject json = new JsonObject(rest.get("/v1/" + path).body());
    return (json.getValue("status", "")
            + " "
            + json.getJsonObject("unknown", new JsonObject()).getString("reason", ""))
        .strip();
  }

  @Test
  void aMissingMessageThatExistsHasAReason() throws Exception {
    setGaps(IN, PRUNED, List.of());
    assertEquals("404 pruned", answer("messages/2-1-3"));
    assertEquals("404 pruned", answer("messages/2-1-3/details"));
    assertEquals("404 not-read", answer("messages/2-1-5"));
    assertEquals("404", answer("messages/2-1-6"));
    NodeApi node = new NodeApi("http://127.0.0.1:" + rest.port());
    assertEquals("pruned", node.whyMissing("2-1-3").orElseThrow().reason());
  }

  @Test
  void aStreamThatTheNodeDoesNotServeIsNeverAwaited() throws Exception {
    setGaps(IN, List.of(), List.of());
    // Stream 2-3 does not involve the node's chain 1. Stream 1-3 does, but the node has no
    // [[remote]] table for chain 3.
    for (String stream : List.of("2-3", "1-3")) {
      for (String tail : List.of("", "?while=unknown", "/details")) {
        assertEquals("404 remote", answer("messages/" + stream + "-1" + tail));
      }
      assertEquals("remote", answer("messages?stream=" + stream));
    }
    assertEquals(
        "urn:mallard:problem:no-such-stream",
        new JsonObject(rest.get("/v1/messages/2-3-1").body()).getString("type"));
    assertEquals("404", answer("messages/1-2-6"));
  }

  @Test
  void aWrongBasePathIsNotTakenForAMissingMessage() {
    NodeApi node = new NodeApi("http://127.0.0.1:" + rest.port() + "/v1");
    String error = assertThrows(IOException.class, () -> node.whyMissing("2-1-3")).getMessage();
    assertTrue(error.contains("check the URL"), error);
  }

  @Test
  void theInboxCounterDecidesWhetherAMessageIsPending() throws Exception {
    rest.view().index().add(IN, 5, MessageStage.HELD, Optional.empty());
    rest.view().index().add(IN, 6, MessageStage.HELD, Optional.empty());
    setGaps(IN, List.of(), PRUNED);
    assertEquals("unknown pruned", answer("messages/2-1-5"));
    assertFalse(rest.json("/v1/messages/2-1-5").containsKey("waitsOn"));
    assertEquals("pending", answer("messages/2-1-6"));
    setGaps(IN, List.of(), List.of());
    assertEquals("unknown not-read", answer("messages/2-1-5"));
    rest.view().setGaps(StreamIndex.unread(IN));
    assertEquals("unknown not-read", answer("messages/2-1-6"));
  }

  @Test
  void prunedBlocksHideNothingAboutAnUnfinalizedDelivery() throws Exception {
    Optional<TransferDelay> delay =
        Optional.of(new TransferDelay(1, TransferDelay.State.LIMIT, 9_000));
    for (long index : List.of(5, 6)) {
      rest.view()
          .index()
          .add(
              IN,
              index,
              MessageStage.EXECUTED,
              Optional.of(Outcome.EXECUTED),
              delay,
              Optional.empty());
    }
    setGaps(IN, List.of(), PRUNED);
    assertEquals("unknown pruned", answer("messages/2-1-5"));
    assertEquals("payout-delayed", answer("messages/2-1-6"));
  }

  @Test
  void prunedBlocksDoNotEndTheWaitForAnAcceptedEntry() throws Exception {
    rest.view().index().add(IN, 5, MessageStage.HELD, Optional.empty());
    rest.view().setGaps(new StreamIndex(IN, OptionalLong.of(5), 4, List.of(), PRUNED));
    assertEquals("unknown not-read", answer("messages/2-1-5"));
    rest.view().setGaps(new StreamIndex(IN, OptionalLong.of(5), 4, List.of(), List.of()));
    assertEquals("pending", answer("messages/2-1-5"));
  }

  @Test
  void aRefundIsPendingOnlyIfNoGapCanHideIt() throws Exception {
    rest.view().index().add(OUT, 1, MessageStage.EXECUTED, Optional.of(Outcome.FAILED));
    setGaps(OUT, List.of(), List.of(new Gap(1, 3, Reason.PRUNED, 1_000)));
    assertEquals("refund-pending", answer("messages/1-2-1"), "the gap precedes the message");
    setGaps(OUT, List.of(), PRUNED);
    assertEquals("unknown pruned", answer("messages/1-2-1"));
    rest.view().setPeerReports(new PeerReports(false, true, false));
    assertEquals("refund-pending", answer("messages/1-2-1"));
  }

  @Test
  void aReceiptDoesNotProveARefundWhileItsResponseIsUnread() throws Exception {
    rest.view().index().add(OUT, 1, MessageStage.RECEIPT, Optional.of(Outcome.FAILED));
    setGaps(OUT, List.of(), List.of(new Gap(1, 3, Reason.NOT_READ)));
    assertEquals("unknown not-read", answer("messages/1-2-1"));
    assertFalse(rest.json("/v1/messages/1-2-1").getBoolean("isFinal"));
  }

  @Test
  void silentRemoteNodesMatterOnlyIfTheLocalChainWillNotTell() throws Exception {
    rest.view().index().add(OUT, 1, MessageStage.QUACKED, Optional.empty());
    rest.view().index().add(IN, 1, MessageStage.EXECUTED, Optional.of(Outcome.FAILED));
    rest.view().setPeerReports(new PeerReports(true, false, false));
    assertEquals("pending", answer("messages/1-2-1"));
    assertEquals("unknown remote", answer("messages/2-1-1"));
    assertFalse(rest.json("/v1/messages/2-1-1").getBoolean("isFinal"), "although it is years old");
  }

  /**
   * Clients up to release 0.3.0 stop waiting only when {@code isFinal} is set. A delivered message
   * must therefore become final even if no node reports its receipt.
   */
  @Test
  void anOldDeliveryEndsWithoutAReceiptThatNoNodeReports() throws Exception {
    rest.view().index().add(IN, 1, MessageStage.EXECUTED, Optional.of(Outcome.EXECUTED));
    assertFalse(rest.json("/v1/messages/2-1-1").getBoolean("isFinal"), "they may still report it");
    rest.view().setPeerReports(new PeerReports(true, false, false));
    assertTrue(rest.json("/v1/messages/2-1-1").getBoolean("isFinal"));
    assertEquals("delivered", answer("messages/2-1-1"));
  }

  @Test
  void aPageNamesOnlyTheGapsThatAffectIt() throws Exception {
    rest.view().index().add(OUT, 4, MessageStage.SENT, Optional.empty());
    rest.view().index().add(OUT, 5, MessageStage.SENT, Optional.empty());
    setGaps(OUT, List.of(new Gap(1, 3, Reason.NOT_KEPT)), PRUNED);
    assertEquals("", answer("messages?limit=1"));
    assertEquals("", answer("messages?stream=2-1"));
    assertEquals("not-kept", answer("messages"));
    assertEquals("not-kept", answer("transfers?account=" + FakeMessageIndex.ACCOUNT));
    assertEquals("pruned", answer("messages?state=failed"));
  }
}
