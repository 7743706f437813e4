package dev.mallard.cli.client;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.Printable;
import dev.mallard.node.status.MessageFacts;
import dev.mallard.node.status.MessageFacts.Delay;
import dev.mallard.node.status.MessageFacts.Flag;
import dev.mallard.node.status.MessageStatus;
import dev.mallard.node.status.MessageVerdict.Claim;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageStage;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads the facts in one node's response about a message. */
record ReportedMessage(JsonNode json) {
  MessageFacts facts() {
    Set<MessageStage> stages =
        json.path("stages")
            .valueStream()
            .flatMap(stage -> constant(MessageStage.values(), stage.path("stage")).stream())
            .collect(Collectors.toSet());
    Optional<Outcome> outcome = constant(Outcome.values(), json.path("outcome"));
    boolean isExecutedAtDestination =
        outcome.equals(Optional.of(Outcome.EXECUTED)) && stages.contains(MessageStage.HELD);
    boolean mayBeUnlisted = !json.has("transfer") && outcome.equals(Optional.of(Outcome.EXECUTED));
    String claim = json.at("/transfer/claim").asString("");
    return new MessageFacts(stages, outcome, delay(isExecutedAtDestination), Set.of())
        .with(Flag.TRANSFER, json.has("transfer"))
        .with(
            Flag.PAYOUT_UNSEEN,
            (json.path("transfer").has("route") || mayBeUnlisted) && gap().isPresent())
        .with(Flag.OUTCOME_IN_DOUBT, stages.contains(MessageStage.EXECUTED) && gap().isPresent())
        .with(
            Flag.APPLICATION_FAILED,
            outcome.equals(Optional.of(Outcome.EXECUTED))
                && json.path("status").asString("").equals(MessageStatus.FAILED.word()))
        .with(Flag.EXPECTS_RECEIPT, json.path("wantsReceipt").asBoolean(false))
        .with(Flag.KEPT, json.path("isRetryable").asBoolean(false))
        .with(
            Flag.REPORTED_BY_CLAIM,
            json.path("isReportedByClaim").asBoolean(false) || json.path("transfer").has("route"))
        .with(Flag.REFUND_DELAYED, claim.equals(Claim.DELAYED.word()))
        .with(Flag.REFUND_PAID, claim.equals(Claim.REFUNDED.word()))
        .with(Flag.RESPONSE_FAILED, json.has("untakenAnswer"));
  }

  /**
   * Returns whether this node reports the transfer's payout as delayed, cancelled or released. A
   * destination node that shows no delay counts as reporting a release. That overrides other nodes'
   * reports of a delay, because destination nodes learn of a release first.
   */
  private Delay delay(boolean isExecutedAtDestination) {
    JsonNode transfer = json.path("transfer");
    if (transfer.isMissingNode()) {
      return Delay.NONE;
    }
    if (transfer.has("waits")) {
      return Delay.OPEN;
    }
    if ("Cancelled".equals(json.at("/error/name").asString(""))) {
      return Delay.CANCELLED;
    }
    // A token route refunds only after the destination has rejected the transfer, whatever the
    // receipt says. So a refund shows that the payout does not wait any more.
    boolean isRouteRefunded =
        transfer.has("route") && Claim.REFUNDED.word().equals(transfer.path("claim").asString(""));
    return isExecutedAtDestination
            || isRouteRefunded
            || transfer.path("wasDelayed").asBoolean(false)
        ? Delay.RELEASED
        : Delay.NONE;
  }

  /** Returns why the node does not know the message's status, if it does not. */
  Optional<Unknown> gap() {
    return unknownIn(json).filter(_ -> status() == MessageStatus.UNKNOWN);
  }

  private MessageStatus status() {
    return MessageStatus.parse(json.path("status").asString("")).orElse(MessageStatus.UNKNOWN);
  }

  boolean hasDiverged() {
    return gap().filter(why -> why.reason().equals(Unknown.DIVERGED_REASON)).isPresent();
  }

  /**
   * Reads the field {@code unknown} of a message or an error response, which says why the node does
   * not know the message's status.
   */
  static Optional<Unknown> unknownIn(JsonNode response) {
    return response
        .optional("unknown")
        .map(gap ->
            new Unknown(
                Printable.of(gap.path("reason").asString("")),
                Printable.of(gap.path("detail").asString(""))));
  }

  private static <T extends Enum<T>> Optional<T> constant(T[] constants, JsonNode word) {
    return Arrays.stream(constants)
        .filter(constant -> constant.name().toLowerCase(Locale.ROOT).equals(word.asString("")))
        .findAny();
  }
}
