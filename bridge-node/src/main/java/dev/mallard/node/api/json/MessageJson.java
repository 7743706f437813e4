package dev.mallard.node.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.status.MessageFacts;
import dev.mallard.node.status.MessageReport;
import dev.mallard.node.status.MessageVerdict;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/** A message, as the OpenAPI schema {@code Message} defines it. */
public record MessageJson(
    String id,
    String stream,
    long index,
    String state,
    String status,
    Optional<Unknown> unknown,
    boolean isFinal,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean awaitsOnlyReceipt,
    Optional<String> outcome,
    Optional<String> reason,
    Optional<Failure> error,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String waitsOn,
    @JsonProperty("wait") Optional<Waiting> waiting,
    List<Stage> stages,
    long bundle,
    long epoch,
    Bytes sender,
    Bytes recipient,
    boolean wantsReceipt,
    boolean isSystem,
    Optional<String> deadlineAt,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isRetryable,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isReportedByClaim,
    long payloadBytes,
    Optional<TransferJson> transfer,
    Optional<Hash32> sourceTransaction,
    Optional<Hash32> deliveryTransaction,
    Optional<Hash32> receiptTransaction,
    Optional<String> untakenAnswer,
    Optional<String> sourceFamily,
    Optional<String> destinationFamily,
    Optional<MessageDisplayJson> display) {

  private static final Failure CANCELLED =
      new Failure(
          "Cancelled",
          "the delayed payout was cancelled, as happens when a forgery is suspected",
          Optional.empty());

  private static final Failure CANCELLED_BY_ROUTE =
      new Failure(
          CANCELLED.name(),
          "the delayed payout was cancelled, as happens when a forgery is suspected or the token refuses it",
          Optional.empty());

  record Failure(String name, String text, Optional<Bytes> data) {}

  record Stage(String stage, String at, long millis, String clock, Optional<Long> observedMillis) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Waiting(String kind, Optional<Long> bundle, String replicas, String error) {
    static Optional<Waiting> of(Wait wait) {
      return wait.kind() == Wait.Kind.NONE
          ? Optional.empty()
          : Optional.of(
              new Waiting(
                  wait.kind().word(),
                  Json.unlessZero(wait.bundle()),
                  wait.replicas().toString(),
                  wait.error()));
    }
  }

  /**
   * Converts the node's report of a message to its JSON form, using {@code guide} to decode revert
   * data.
   */
  public static MessageJson of(MessageReport report, BridgeTraits traits, BridgeGuide guide) {
    MessageRecord message = report.message();
    MessageVerdict verdict = report.verdict();
    ChainTraits source = traits.of(message.stream().source());
    ChainTraits destination = traits.of(message.stream().destination());
    var outcome = message.status();
    Optional<Failure> error = error(report, guide);
    Optional<TransferJson> transfer =
        message
            .transfer()
            .map(sent ->
                TransferJson.of(sent, message.accounts(), message.stream(), traits)
                    .withProgress(
                        message, verdict.claim().map(MessageVerdict.Claim::word), traits));
    return new MessageJson(
        message.id(),
        message.stream().toString(),
        message.index(),
        verdict.state().word(),
        verdict.status().word(),
        verdict.unknown(),
        verdict.isFinal(),
        verdict.awaitsOnlyReceipt(),
        outcome.outcome().map(Json::word),
        error.map(Failure::text),
        error,
        report.waiting().text(),
        Waiting.of(report.waiting()),
        stages(outcome),
        message.sequence(),
        message.epoch(),
        message.sender(),
        message.recipient(),
        message.has(OutboxEntry.RECEIPT),
        message.has(OutboxEntry.SYSTEM),
        Json.unlessZero(message.deadlineSeconds()).map(Json::timeOfSeconds),
        verdict.facts().isRetryable(),
        verdict.facts().has(MessageFacts.Flag.REPORTED_BY_CLAIM),
        message.payloadBytes(),
        transfer,
        message.sourceTransaction(),
        outcome.deliveryTransaction(),
        outcome.receiptTransaction(),
        outcome.untakenAnswer().map(Object::toString),
        source.family(),
        destination.family(),
        MessageDisplayJson.of(message, source.notation(), destination.notation()));
  }

  /**
   * Returns whether the account is the message's sender, or the sender, recipient or refund address
   * of its token transfer.
   */
  public boolean involves(BridgeAddress account) {
    return sender.equals(Bytes.wrap(account.toBytes()))
        || transfer.filter(t -> t.involves(account)).isPresent();
  }

  private static Optional<Failure> error(MessageReport report, BridgeGuide guide) {
    MessageRecord message = report.message();
    if (report.verdict().facts().delay() == MessageFacts.Delay.CANCELLED) {
      return Optional.of(message.isOfListedRoute() ? CANCELLED_BY_ROUTE : CANCELLED);
    }
    return report
        .failure()
        .map(data -> {
          BridgeGuide.Revert revert = guide.explain(message.stream().destination(), data);
          return new Failure(revert.name(), revert.text(), Optional.of(data));
        });
  }

  private static List<Stage> stages(MessageOutcome progress) {
    List<Stage> rows = new ArrayList<>();
    new TreeMap<>(progress.times())
        .forEach((stage, at) ->
            rows.add(
                new Stage(
                    Json.word(stage),
                    Json.timeOfMillis(at),
                    at,
                    progress.isBlockTime(stage) ? "block" : "node",
                    Optional.ofNullable(progress.observed().get(stage))
                        .filter(seen -> !seen.equals(at)))));
    return rows;
  }
}
