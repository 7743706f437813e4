package dev.mallard.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class MessageLifecycleTest {
  private final MessageLifecycle lifecycle = new MessageLifecycle("1-2-7");

  private void add(String node, String json) {
    lifecycle.onMessage(node, JsonMapper.shared().readTree(json));
  }

  @Test
  void textUsesTheChainsNotationAndJsonKeepsHex() {
    add(
        "a",
        """
        {"stages": [{"stage": "sent", "millis": 1}], "recipient": "0x03e9", "untakenAnswer": "2-1-3",
         "destinationFamily": "algorand", "display": {"recipient": "1001"}}
        """);
    List<String> lines = lifecycle.lines();
    assertTrue(lines.contains("  recipient: 1001"), lines::toString);
    assertTrue(lines.toString().contains("mallard retry"), lines::toString);
    assertEquals(
        "{destinationFamily=\"algorand\", display={\"recipient\":\"1001\"}, recipient=\"0x03e9\"}",
        lifecycle.summary().fields().toString());
  }

  @Test
  void anAnswerThatAlgorandKeepsIsRetriedWithTheCommand() {
    add(
        "a",
        """
        {"stages": [{"stage": "sent", "millis": 1}], "untakenAnswer": "2-1-3", "sourceFamily": "algorand"}
        """);
    String text = lifecycle.lines().toString();
    assertTrue(text.contains("retry 2-1-3 with `mallard retry 1-2-7`"), text);
  }

  @Test
  void aTransferKeepsTheAccountsThatAnyNodeKnows() {
    String report =
        """
        {"stages": [{"stage": "executed", "millis": 1}], "outcome": "executed", "display": {},
         "error": {"name": "Cancelled"}, "transfer": {"amount": "5", "token": {"homeChain": 1, "asset": "9"},
         "ticket": "0x01", "sender": "0x01", "refundTo": "0x01", "recipient": "0x02"}}
        """;
    add("a", report.replace("\"amount", "\"display\": {\"refundTo\": \"BOB\"}, \"amount"));
    add("b", report);

    assertEquals(
        "5 smallest units (asset 9 of chain 1), from ticket 0x01 to 0x02; a refund goes to BOB",
        lifecycle.field("transfer").orElseThrow());
    assertEquals("failed", lifecycle.state());
  }

  @Test
  void aTransferTakesItsUnitFromTheFirstNodeThatKnowsItsToken() {
    add(
        "a",
        """
        {"transfer": {"amount": "2000000000000000001", "sender": "0x01", "recipient": "0x02",
         "token": {"homeChain": 1, "homeToken": "0xa1"}}}
        """);
    lifecycle.nameToken(
        Stream.of(
            listing(2, "OTHER", 6),
            listing(1, "", 0),
            listing(1, "HUGE", 1_000_000),
            listing(1, "DUCK", 18)));
    assertEquals(
        "2.000000000000000001 DUCK (token 0xa1 of chain 1), from 0x01 to 0x02",
        lifecycle.field("transfer").orElseThrow());
  }

  private static JsonNode listing(int chain, String symbol, int decimals) {
    Map<String, Object> token =
        Map.of(
            "symbol",
            symbol,
            "decimals",
            decimals,
            "home",
            Map.of("chain", chain, "address", "0xA1"));
    return JsonMapper.shared().valueToTree(Map.of("tokens", List.of(token)));
  }

  @Test
  void aResultHasACaveatUntilANodeReportsItAsFinal() {
    String delivered =
        """
        {"stages": [{"stage": "executed", "millis": 1}], "outcome": "executed", "isFinal": false}
        """;
    add("a", delivered);
    String caveat = "  no node reports this result as final yet";
    assertEquals(caveat, lifecycle.lines().get(2));
    add("b", delivered.replace("false", "true"));
    assertFalse(lifecycle.lines().contains(caveat));
  }

  @Test
  void aWaitIsShownOnceAndNotAfterItHasEnded() {
    String held =
        """
        {"stages": [{"stage": "held", "millis": 1}], "wantsReceipt": true,
         "waitsOn": "bundle 3", "wait": {"kind": "submission", "bundle": 3}}
        """;
    add("a", held);
    add("b", held.replace("bundle 3", "the third bundle"));
    assertEquals(List.of("  waits: bundle 3"), waits());
    add("d", "{\"outcome\": \"failed\", \"waitsOn\": \"the receipt\"}");
    assertEquals(List.of("  waits: the receipt"), waits());
    assertEquals(3, lifecycle.summary().waitsOn().size());
  }

  private static JsonNode parse(String json) {
    return JsonMapper.shared().readTree(json.replace('\'', '"'));
  }

  @Test
  void aNodeThatDoesNotListARouteCannotCallItsTransferDelivered() {
    String executed = "'outcome': 'executed', 'stages': [{'stage': 'executed'}]";
    JsonNode unlisting = parse("{'status': 'delivered', " + executed + "}");
    JsonNode listing =
        parse(
            "{'status': 'unknown', 'unknown': {'reason': 'remote', 'detail': 'unseen'},"
                + (" 'transfer': {'route': '0xa1'}, " + executed + "}"));
    MessageLifecycle merged = MessageLifecycle.of("1-2-7", Map.of("a", unlisting, "b", listing));
    assertEquals("unknown", merged.summary().status());
  }

  @Test
  void anUnknownPayoutOfAnUnlistedContractIsNotDelivered() {
    JsonNode report =
        parse(
            "{'status': 'unknown', 'unknown': {'reason': 'remote', 'detail': 'unlisted'},"
                + " 'outcome': 'executed', 'stages': [{'stage': 'executed'}]}");
    assertEquals("unknown", MessageLifecycle.of("1-2-7", Map.of("a", report)).summary().status());
  }

  @Test
  void noOtherNodeOverridesADivergence() {
    String executed = "'outcome': 'executed', 'stages': [{'stage': 'executed'}]";
    String unknown = "{'status': 'unknown', 'unknown': {'reason': 'REASON'}, " + executed + "}";
    JsonNode diverged = parse(unknown.replace("REASON", "diverged"));
    for (JsonNode other :
        List.of(
            parse("{'status': 'delivered', " + executed + "}"),
            parse(unknown.replace("REASON", "not-read")))) {
      MessageLifecycle merged = MessageLifecycle.of("1-2-7", Map.of("a", diverged, "b", other));
      assertEquals("unknown", merged.summary().status());
      assertTrue(merged.isUnknownToNodes());
    }
  }

  @Test
  void aRoutesRefundHasTheStatusThatNodesReport() {
    String report =
        "{'status': 'refunded', 'outcome': 'failed', 'stages': [{'stage': 'receipt'}],"
            + " 'transfer': {'route': '0xa1', 'claim': 'refunded'}}";
    assertEquals(
        "refunded", MessageLifecycle.of("1-2-7", Map.of("a", parse(report))).summary().status());
  }

  @Test
  void aNodeThatKnowsTheStatusOverridesANodeWithAGap() {
    JsonNode stale =
        parse(
            """
            {'status': 'unknown', 'unknown': {'reason': 'pruned', 'detail': 'gone'}, 'outcome': 'failed',
             'transfer': {}, 'stages': [{'stage': 'receipt'}]}
            """);
    JsonNode current =
        parse(
            """
            {'status': 'refund-pending', 'outcome': 'failed', 'transfer': {}, 'stages': [{'stage': 'executed'}]}
            """);
    MessageLifecycle alone = MessageLifecycle.of("1-2-7", Map.of("a", stale));
    assertEquals("  status: unknown (gone)", alone.lines().get(1));
    assertTrue(alone.isUnknownToNodes());
    assertFalse(alone.isSettled());
    assertEquals(
        "refund-pending",
        MessageLifecycle.of("1-2-7", Map.of("a", stale, "b", current)).summary().status());
  }

  @Test
  void aRetryOverridesTheFailureThatOtherNodesStillReport() {
    JsonNode failed =
        parse("{'outcome': 'failed', 'reason': 'no', 'stages': [{'stage': 'executed'}]}");
    lifecycle.onMessage("a", failed);
    lifecycle.onMessage("b", parse("{'outcome': 'executed'}"));
    lifecycle.onMessage("c", failed);
    assertEquals("delivered", lifecycle.summary().status());
    assertEquals("{outcome=\"executed\"}", lifecycle.summary().fields().toString());
  }

  @Test
  void aMarkedBlockTimeIsPreferred() {
    lifecycle.onMessage(
        "a", parse("{'stages': [{'stage': 'executed', 'millis': 1, 'clock': 'node'}]}"));
    lifecycle.onMessage(
        "b", parse("{'stages': [{'stage': 'executed', 'millis': 2, 'clock': 'block'}]}"));
    assertEquals("b", lifecycle.summary().stages().getFirst().node());
  }

  @Test
  void structuredWaitsAreMergedWhateverTheirWording() {
    String wait = "'wait': {'kind': 'submission', 'bundle': 3, 'replicas': '2/0'";
    lifecycle.onMessage("a", parse("{'waitsOn': 'x', " + wait + "}}"));
    lifecycle.onMessage("b", parse("{'waitsOn': 'y', " + wait + "}}"));
    lifecycle.onMessage("c", parse("{'waitsOn': 'z', " + wait + ", 'error': 'no funds'}}"));
    assertEquals(List.of("  waits: a reports: x", "  waits: c reports: z"), waits());
  }

  private List<String> waits() {
    return lifecycle.lines().stream().filter(line -> line.contains("waits:")).toList();
  }

  @Test
  void aTransferReadsRefundedOnlyIfNothingHoldsTheRefund() {
    String report =
        """
        {"stages": [{"stage": "finalized"}, {"stage": "receipt", "millis": 1}],
         "outcome": "failed", "transfer": {"amount": "5"}}
        """;
    assertTrue(readsRefunded(report));
    assertTrue(readsRefunded(report.replace("failed", "expired")));
    assertFalse(readsRefunded(report.replace("failed", "executed")));
    assertFalse(readsRefunded(report.replace("receipt", "executed")));
    assertFalse(readsRefunded(report.replace("transfer", "other")));
    assertFalse(readsRefunded(report.replace("\"amount", "\"waits\": {}, \"amount")));
    for (String obstacle :
        List.of(
            "\"untakenAnswer\": \"2-1-3\"",
            "\"isReportedByClaim\": true",
            "\"error\": {\"name\": \"Cancelled\"}")) {
      assertFalse(readsRefunded(report.replace("\"outcome", obstacle + ", \"outcome")), obstacle);
    }
  }

  private static boolean readsRefunded(String report) {
    MessageLifecycle message = new MessageLifecycle("1-2-7");
    message.onMessage("a", JsonMapper.shared().readTree(report));
    return message.lines().contains("  the tokens were refunded");
  }

  @Test
  void anObservationLongAfterALaterStagesBlockIsNoDuration() {
    add(
        "a",
        """
        {"stages": [{"stage": "sent", "millis": 1000, "clock": "block"},
         {"stage": "finalized", "millis": 144100, "clock": "node"},
         {"stage": "quacked", "millis": 3400, "clock": "node"},
         {"stage": "executed", "millis": 3000, "clock": "block"},
         {"stage": "receipt", "millis": 91000, "clock": "node"}]}
        """);
    String text = lifecycle.lines().toString();
    assertFalse(text.contains("143.1 s"), text);
    assertTrue(Stream.of("seen late", "2.4 s", "2.0 s", "90.0 s").allMatch(text::contains), text);
  }

  @Test
  void heldAndQuackedAreNotExecuted() {
    add(
        "a",
        "{\"stages\":[{\"stage\":\"sent\",\"millis\":1000},{\"stage\":\"quacked\",\"millis\":3000}]}");
    assertEquals("quacked", lifecycle.state());
    assertFalse(lifecycle.isSettled());
  }

  @Test
  void stageUsesTheEarliestReportedTime() {
    add(
        "a",
        "{\"stages\":[{\"stage\":\"sent\",\"millis\":1000},{\"stage\":\"finalized\",\"millis\":3500}]}");
    add("b", "{\"stages\":[{\"stage\":\"finalized\",\"millis\":3000}]}");
    List<String> lines = lifecycle.lines();
    String finalized =
        lines.stream().filter(line -> line.startsWith("  finalized")).findFirst().orElseThrow();
    assertTrue(lines.contains("message 1-2-7: finalized"), lines::toString);
    assertTrue(finalized.contains("2.0 s") && finalized.endsWith("b"), finalized);
  }

  @Test
  void executedMessageShowsItsOutcomeAsState() {
    add(
        "a",
        "{\"outcome\":\"expired\",\"wantsReceipt\":true,\"stages\":[{\"stage\":\"executed\",\"millis\":5}]}");
    assertEquals("expired", lifecycle.state());
    assertFalse(lifecycle.isSettled());
    add("b", "{\"stages\":[{\"stage\":\"receipt\",\"millis\":9}]}");
    assertTrue(lifecycle.isSettled());
  }

  private static String transfer(String node, String more) {
    return "{\"outcome\":\"executed\",\"stages\":[{\"stage\":\""
        + node
        + "\",\"millis\":1},{\"stage\":\"executed\",\"millis\":5}],\"transfer\":{"
        + more
        + "}}";
  }

  /** The source's nodes learn of a released payout slightly later than the destination's nodes. */
  @Test
  void destinationReportOfReleaseOverridesDelayedState() {
    add("a", transfer("finalized", "\"waits\":{\"chain\":2}"));
    assertEquals("delayed", lifecycle.state());
    add("b", transfer("held", ""));
    assertEquals("executed", lifecycle.state());
  }

  private static String cancelled(String outcome) {
    return """
    {"outcome": "OUTCOME", "error": {"name": "Cancelled"}, "transfer": {},
     "stages": [{"stage": "receipt", "millis": 9}]}
    """
        .replace("OUTCOME", outcome);
  }

  @Test
  void aCancelledPayoutHasFailedThoughANodeStillShowsItsDelay() {
    add("a", cancelled("executed"));
    add("b", transfer("finalized", "\"waits\":{\"chain\":2}"));

    List<String> lines = lifecycle.lines();
    assertEquals("message 1-2-7: failed", lines.getFirst());
    assertEquals("  if it is not refunded yet, see `mallard claim 1-2-7`", lines.getLast());
    assertTrue(lifecycle.isSettled());
  }

  @Test
  void aCancelledRefundKeepsTheOutcomeAndCanWaitAgain() {
    add("a", cancelled("expired"));
    assertEquals("expired", lifecycle.state());

    add("b", "{\"outcome\":\"expired\",\"transfer\":{\"waits\":{\"chain\":1}}}");
    assertEquals("delayed", lifecycle.state());
    assertFalse(lifecycle.lines().toString().contains("mallard claim"));
  }

  @Test
  void untakenAnswerShowsRetryAdvice() {
    add("a", "{\"untakenAnswer\":\"2-1-12\",\"stages\":[{\"stage\":\"receipt\",\"millis\":9}]}");
    assertTrue(
        lifecycle.lines().stream().anyMatch(line -> line.contains("retry 2-1-12")),
        lifecycle.lines()::toString);
    assertFalse(lifecycle.isSettled());
  }

  @Test
  void anExecutedMessageIsSettledAlthoughItsCallbackReverted() {
    add(
        "a",
        """
        {"outcome": "executed", "untakenAnswer": "2-1-12", "stages": [{"stage": "receipt", "millis": 9}]}
        """);
    assertTrue(lifecycle.isSettled());
  }

  @Test
  void aClaimThatAnyNodeReportsReplacesTheAdviceToClaim() {
    String report =
        """
        {"stages": [{"stage": "executed", "millis": 1}], "outcome": "executed", "status": "cancelled",
         "error": {"name": "Cancelled"}, "transfer": {"amount": "5"}}
        """;
    String delayed = report.replace("\"amount", "\"claim\": \"delayed\", \"amount");
    add("a", delayed);
    assertEquals(
        "  it was claimed, and the refund is delayed; see `mallard release 1-2-7`",
        lifecycle.lines().getLast());

    add("b", delayed.replace("delayed", "refunded"));
    add("c", delayed);
    add("d", report);
    assertEquals("  a claim has refunded the tokens", lifecycle.lines().getLast());
    assertEquals("cancelled", lifecycle.summary().status());
    assertEquals("refunded", lifecycle.summary().fields().get("transfer").path("claim").asString());
  }

  @Test
  void aDestinationNodeThatHasMissedTheRetryDoesNotHideTheRefund() {
    String report =
        """
        {"stages": [{"stage": "receipt"}], "outcome": "failed", "status": "refunded", "transfer": {"amount": "5"}}
        """;
    String outdated =
        report
            .replace("receipt", "executed")
            .replace("refunded", "refund-needs-retry\", \"untakenAnswer\": \"2-1-3");
    JsonMapper json = JsonMapper.shared();
    MessageLifecycle merged =
        MessageLifecycle.of(
            "1-2-7", Map.of("a", json.readTree(report), "b", json.readTree(outdated)));
    assertEquals("refunded", merged.summary().status());
    assertTrue(merged.summary().untakenAnswer().isEmpty());
  }
}
