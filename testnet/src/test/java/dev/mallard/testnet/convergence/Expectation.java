package dev.mallard.testnet.convergence;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The report that {@code openapi.yaml} requires for a message with the given facts. Each comparison
 * returns the differences in words.
 *
 * @param hasCurrentSource whether the source's nodes are known to be newer than release 0.3.0,
 *     whose nodes do not tell the destination about claims or unhandled responses
 */
record Expectation(Facts facts, boolean isAtSource, boolean hasCurrentSource) {
  /** The statuses on which a client stops waiting, whatever {@code isFinal} says. */
  private static final Set<String> ENDS = Set.of("delivered", "refunded", "cancelled", "expired");

  Expectation(Facts facts, boolean isAtSource) {
    this(facts, isAtSource, isAtSource);
  }

  /** Compares a response with everything that a node must know once no entry is in flight. */
  List<String> complete(JsonNode message) {
    if (!message.has("state")) {
      return List.of("the message is missing");
    }
    List<String> found = new ArrayList<>(releasedFields(message));
    boolean mayNotKnow = !isAtSource && !hasCurrentSource;
    boolean showsRetry =
        facts.untakenAnswer != null
            && (isAtSource || facts.outcome != Outcome.EXECUTED)
            && (!mayNotKnow || message.has("untakenAnswer"));
    expect(found, message, "/untakenAnswer", showsRetry ? facts.untakenAnswer : "");
    expect(
        found,
        message,
        "/status",
        showsRetry && facts.isTransfer ? "refund-needs-retry" : status());
    if (!mayNotKnow || message.path("transfer").has("claim")) {
      expect(found, message, "/transfer/claim", claim());
    }
    expect(found, message, "/unknown/reason", "");
    expectStage(found, message, "sent", "/sourceTransaction", List.of(facts.sent));
    expectStage(found, message, "executed", "/deliveryTransaction", List.of(facts.executed));
    if (message.has("receiptTransaction") || needsReceipt()) {
      expectStage(found, message, "receipt", "/receiptTransaction", facts.receipts);
    }
    return List.copyOf(found);
  }

  /** Compares the fields that nodes of 0.3.0 report too. */
  private List<String> releasedFields(JsonNode message) {
    List<String> found = new ArrayList<>();
    // A destination's node need not learn of a receipt that the sender has not asked for.
    boolean hasOptionalReceipt =
        !needsReceipt()
            && facts.untakenAnswer == null
            && !facts.receipts.isEmpty()
            && message.path("state").asString("").equals("receipt");
    expect(found, message, "/state", hasOptionalReceipt ? "receipt" : state());
    expect(found, message, "/outcome", outcome());
    expect(found, message, "/isFinal", isFinal());
    expect(found, message, "/isRetryable", facts.isRetryable() ? true : "");
    if (facts.isCancelled()) {
      expect(found, message, "/error/name", "Cancelled");
      return found;
    }
    if (message.has("error") != (facts.outcome == Outcome.FAILED)) {
      found.add("/error is " + (message.has("error") ? "present" : "absent"));
    }
    StreamId stream = facts.id.stream();
    expect(
        found,
        message,
        "/transfer/waits/chain",
        facts.payout.isDelayed()
            ? stream.destination()
            : facts.refund.isDelayed() ? stream.source() : "");
    expect(
        found,
        message,
        "/transfer/wasDelayed",
        facts.payout.isReleased() || facts.refund.isReleased() ? true : "");
    return found;
  }

  /**
   * Checks a node's response at any moment. The response may lag behind the chains, but any final
   * state that it reports must be the true one.
   */
  List<String> falseEnd(JsonNode message) {
    List<String> found = new ArrayList<>();
    boolean isFinal = message.path("isFinal").asBoolean(false);
    if (message.has("status") && (isFinal || ENDS.contains(message.path("status").asString()))) {
      expect(found, message, "/status", status());
    }
    if (message.at("/transfer/claim").asString("").equals("refunded")) {
      expect(found, message, "/transfer/claim", claim());
    }
    if (isFinal) {
      expect(found, message, "/isFinal", isFinal());
      expect(found, message, "/outcome", outcome());
      expect(found, message, "/unknown/reason", "");
      if (facts.has(OutboxEntry.RECEIPT)) {
        expect(found, message, "/state", state());
      }
    }
    return found;
  }

  /**
   * Returns whether the message has reached a final state. A cancelled payout counts as final, even
   * before its refund has been claimed.
   */
  boolean isFinal() {
    return facts.outcome != null
        && (facts.isCancelled() || !facts.isOpen())
        && !status().equals("refund-pending")
        && !(facts.has(OutboxEntry.RECEIPT) && facts.receipts.isEmpty());
  }

  private boolean needsReceipt() {
    return !facts.receipts.isEmpty()
        && (isAtSource || (facts.has(OutboxEntry.RECEIPT) && facts.untakenAnswer == null));
  }

  private String claim() {
    if (!facts.isCancelled()) {
      return "";
    }
    return switch (facts.refund.state) {
      case NONE, CANCELLED -> "";
      case DELAYED -> "delayed";
      case PAID -> "refunded";
    };
  }

  private String outcome() {
    return facts.outcome == null ? "" : facts.outcome.name().toLowerCase(Locale.ROOT);
  }

  private String state() {
    if (facts.payout.isDelayed()) {
      return "delayed";
    }
    if (facts.isCancelled()) {
      return "failed";
    }
    return needsReceipt() ? "receipt" : outcome();
  }

  private String status() {
    if (facts.outcome == null) {
      return "pending";
    }
    if (facts.outcome == Outcome.EXECUTED) {
      return switch (facts.payout.state) {
        case NONE, PAID -> "delivered";
        case DELAYED -> "payout-delayed";
        case CANCELLED -> "cancelled";
      };
    }
    return switch (facts.refund.state) {
      case NONE -> facts.isTransfer ? "refund-pending" : outcome();
      case DELAYED -> "refund-delayed";
      case PAID -> "refunded";
      case CANCELLED -> "cancelled";
    };
  }

  private static void expect(List<String> found, JsonNode message, String field, Object expected) {
    String actual = message.at(field).asString("");
    if (!actual.equals(expected.toString())) {
      found.add(field + " is '" + actual + "', not '" + expected + "'");
    }
  }

  private static void expectStage(
      List<String> found, JsonNode message, String name, String field, List<Facts.At> events) {
    String transaction = message.at(field).asString("");
    Optional<Facts.At> event =
        events.stream().filter(at -> at.transaction().equals(transaction)).findAny();
    if (event.isEmpty()) {
      found.add(field + " is " + (transaction.isEmpty() ? "absent" : "wrong"));
    } else if (message
        .path("stages")
        .valueStream()
        .noneMatch(stage ->
            stage.path("stage").asString().equals(name)
                && stage.path("clock").asString("").equals("block")
                && stage.path("millis").asLong() == event.get().millis())) {
      found.add("the stage " + name + " lacks its block's time");
    }
  }
}
